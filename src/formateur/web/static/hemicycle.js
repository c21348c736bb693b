"use strict";
/* Paint a view as hemicycle.py does, for the page and for a saved file. The marks and the layouts come from there. */
const Hemicycle = (() => {
  // As in hemicycle.py.
  const X = 380;
  const Y = 392;
  const INNER = 150;
  const FRAME = { left: -16, top: -48, width: 792, height: Y + 88 };
  const LETTER = 14.5;
  const MARK_RADIUS = 10;
  const { marks, layouts } = Counts.data;
  let drawings = 0;

  const seatsIn = slices => slices.reduce((seats, slice) => seats + slice.seats, 0);
  const clamp = (value, least, most) => Math.min(Math.max(value, least), most);
  // XML has no way to write most control characters.
  const escapeXml = text => `${text}`.replace(/\p{Cc}/gu, " ").replace(/[&<>"]/g, one => `&#${one.charCodeAt(0)};`);

  function tag(name, fields, inside = "") {
    const attributes = Object.entries(fields).map(([key, value]) => ` ${key}="${escapeXml(value)}"`);
    return `<${name}${attributes.join("")}>${inside}</${name}>`;
  }

  /** On the page, the style sheet gives each part its look.
   * @type {{letter: number} & Record<"part" | "link" | "sector" | "slice", (...of: any[]) => object>} */
  const PAGE = {
    letter: LETTER,
    part: name => ({ class: name }),
    link: id => ({ href: `#${id}` }),
    sector: () => ({}),
    slice: (_sector, { color }) => ({ class: "p", style: `--c:${color[0]};--d:${color[1]}` }),
  };

  // --- geometry ------------------------------------------------------------------------------------------------------

  /** Return the angle in degrees and the radius of each seat, from the left.
   * @param {Layout} layout */
  function seatPositions({ rows }) {
    const seats = [];
    for (const [radius, number] of rows) {
      const isInset = rows.length === 1 || number === 1;
      for (let seat = 0; seat < number; seat++) {
        seats.push({ angle: 180 * (isInset ? (seat + 0.5) / number : seat / (number - 1)), radius });
      }
    }
    return seats.sort((a, b) => Math.round((a.angle - b.angle) * 1e7) || b.radius - a.radius);
  }

  /** Return the angle that has a number of seats on its left. */
  function boundary(seats, number) {
    if (number <= 0) return 0;
    return number >= seats.length ? 180 : (seats[number - 1].angle + seats[number].angle) / 2;
  }

  function point(angle, radius) {
    const radians = (angle * Math.PI) / 180;
    return { x: X - radius * Math.cos(radians), y: Y - radius * Math.sin(radians) };
  }

  function arc(start, end, radius) {
    const [from, to] = [point(start, radius), point(end, radius)].map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`);
    return `M${from}A${radius} ${radius} 0 0 1 ${to}`;
  }

  // --- parts ---------------------------------------------------------------------------------------------------------

  const outlineOf = side => `M0 0${marks.shapes[marks.ofSide[side]]}`;
  const text = (style, name, x, y, words) => tag("text", { ...style.part(name), x, y }, escapeXml(words));

  /** Return a group for each sector, with one for each of its parties, and in that a path for each seat. */
  function drawSeats(view, seats, dot, style) {
    const free = [...seats];
    const scale = MARK_RADIUS / dot;
    const sectors = view.sectors.map(sector => {
      const mark = marks.ofSide[sector.side];
      const slices = sector.slices.map(slice => {
        const paths = free.splice(0, slice.seats).map(({ angle, radius }) => {
          const { x, y } = point(angle, radius);
          return tag("path", { d: `M${Math.round(x * scale)} ${Math.round(y * scale)}${marks.shapes[mark]}` });
        });
        const title = tag("title", {}, escapeXml(`${slice.name}: ${slice.seats}`));
        return tag("g", { "data-mark": mark, ...style.slice(sector, slice) }, title + paths.join(""));
      });
      return tag("g", style.sector(sector), slices.join(""));
    });
    return tag("g", { ...style.part("seats"), transform: `scale(${(1 / scale).toFixed(4)})` }, sectors.join(""));
  }

  function drawRim(view, seats, radius, style) {
    const id = `rim-${++drawings}`;
    const parts = [tag("path", { id, d: arc(0, 180, radius + 13), fill: "none" })];
    const isResult = !view.sectors.some(sector => sector.isCounted);
    let first = 0;
    for (const { label, slices, isCounted } of view.sectors) {
      const number = seatsIn(slices);
      const start = boundary(seats, first);
      const end = boundary(seats, first + number);
      const weight = isCounted ? " counted" : "";
      first += number;
      if (end - start > 1.5) {
        parts.push(tag("path", { ...style.part(`rim${weight}`), d: arc(start + 0.6, end - 0.6, radius) }));
      }
      const room = ((end - start) * Math.PI * (radius + 13)) / 180 - 16;
      const wordings = [`${label} ${number}`, label, ...(isResult ? [] : [`${number}`])];
      const words = wordings.find(wording => wording.length * style.letter < room);
      const along = { ...style.link(id), startOffset: `${((start + end) / 3.6).toFixed(1)}%` };
      if (words) parts.push(tag("text", style.part(`name${weight}`), tag("textPath", along, escapeXml(words))));
    }
    return parts.join("");
  }

  function drawThreshold(view, seats, rim, style) {
    if (view.line === null) return "";
    const angle = boundary(seats, view.line);
    const { x, y } = point(angle, rim + 44);
    const half = (view.lineLabel.length * style.letter) / 2;
    const leaning = x + half * clamp((angle - 90) / 30, -1, 1);
    const middle = clamp(leaning, FRAME.left + half, FRAME.left + FRAME.width - half);
    const line = tag("path", { ...style.part("line"), d: `M${X} ${Y - INNER + 12}V${Y - rim - 7}` });
    const tip = tag("path", { ...style.part("tip"), d: `M${X} ${Y - rim - 38}l-7-12h14z` });
    const turned = tag("g", { transform: `rotate(${(angle - 90).toFixed(1)} ${X} ${Y})` }, line + tip);
    const label = text(style, "needed", Math.round(middle), Math.round(y - 15), view.lineLabel);
    return tag("g", style.part("threshold"), turned + label);
  }

  /** Return the content of an SVG whose box is the FRAME. The style gives the attributes of each part.
   * @param {ChartView} view */
  function draw(view, style = PAGE, layout = layouts[view.members]) {
    const seats = seatPositions(layout);
    const rim = Math.round(layout.rows.at(-1)[0] + layout.dot + 9);
    return [
      drawThreshold(view, seats, rim, style),
      drawSeats(view, seats, layout.dot, style),
      drawRim(view, seats, rim, style),
      text(style, "big", X, Y - 38, view.total),
      text(style, "mid", X, Y - 5, view.caption),
      text(style, view.isShort ? "margin short" : "margin", X, Y + 28, view.margin),
    ].join("\n");
  }

  return { FRAME, draw, outlineOf, seatsIn };
})();
