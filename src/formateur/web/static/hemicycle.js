"use strict";
/* Repaint the picture that hemicycle.py has drawn. A view has the chamber's `members`; its `sides` in the order of
   seating, each with a label, a style and slices of one party; the `line`; and the words in the middle. */
const Hemicycle = (() => {
  const X = 380;
  const Y = 392;
  const OUTLINE = 2.2; // as in hemicycle.py
  const ABSENT_SIZE = 0.4;

  /** Return the angle and the radius of each seat of a layout, from the left. */
  function spots({ rows }) {
    const seats = rows.flatMap(([radius, number]) =>
      Array.from({ length: number }, (_, seat) => {
        const isInset = rows.length === 1 || number === 1;
        return { angle: Math.PI * (isInset ? (seat + 0.5) / number : seat / (number - 1)), radius };
      }),
    );
    return seats.sort((a, b) => Math.round((a.angle - b.angle) * 1e9) || b.radius - a.radius);
  }

  /** Return the angle that has a number of seats on its left. */
  function boundary(seats, number) {
    if (number <= 0) return 0;
    return number >= seats.length ? Math.PI : (seats[number - 1].angle + seats[number].angle) / 2;
  }

  function paintSeats(svg, view, seats, dot) {
    const free = [...seats];
    const paths = [];
    const outline = Math.min(OUTLINE, dot / 2);
    function add(style, { name = "", seats: number, color = null }) {
      const size = +((style === "absent" ? dot * ABSENT_SIZE : dot) - outline / 2).toFixed(1);
      const circle = ({ angle, radius }) => {
        const x = X - radius * Math.cos(angle);
        const top = Y - radius * Math.sin(angle) - size;
        return `M${x.toFixed(1)} ${top.toFixed(1)}a${size} ${size} 0 1 0 .1 0z`;
      };
      const path = document.createElementNS(svg.namespaceURI, "path");
      path.setAttribute("class", color ? `p ${style}` : style);
      if (color) path.style.cssText = `--c:${color[0]};--d:${color[1]}`;
      path.setAttribute("d", free.splice(0, number).map(circle).join(""));
      if (name) path.appendChild(document.createElementNS(svg.namespaceURI, "title")).append(`${name}: ${number}`);
      paths.push(path);
    }
    for (const { style, slices } of view.sides) for (const slice of slices) add(style, slice);
    if (free.length) add("remaining", { seats: free.length });
    svg.querySelector(".seats").setAttribute("stroke-width", outline.toFixed(1));
    svg.querySelector(".seats").replaceChildren(...paths);
  }

  function paintLine(svg, view, seats) {
    const part = query => svg.querySelector(query);
    const degrees = number => (boundary(seats, number) * 180) / Math.PI;
    const [low, high] = [degrees(view.line ?? 0), degrees(view.total)].sort((a, b) => a - b);
    const length = +part(".rim").getAttribute("stroke-dasharray").split(" ").pop();
    const dashes = (from, to) => [0, (from * length) / 180, ((to - from) * length) / 180, length].join(" ");
    part(".threshold").setAttribute("display", view.line ? "inline" : "none");
    part(".rim").setAttribute("stroke-dasharray", dashes(0, low));
    part(".gap").setAttribute("stroke-dasharray", dashes(low, high));
    part(".gap").setAttribute("class", `gap ${view.tone}`);
    part(".line").setAttribute("transform", `rotate(${(degrees(view.line ?? 0) - 90).toFixed(1)} ${X} ${Y})`);
    part(".needed").textContent = view.lineLabel;
    part(".big").textContent = view.total;
    part(".mid").textContent = view.caption;
    part(".margin").textContent = view.margin;
    part(".margin").setAttribute("class", `margin ${view.tone}`);
  }

  function paint(svg, view, layout) {
    const seats = spots(layout);
    paintSeats(svg, view, seats, layout.dot);
    paintLine(svg, view, seats);
  }

  return { spots, boundary, paint };
})();
