"use strict";
/* The chart of seats for print, drawn anew from a view (hemicycle.js) for each size. It has live text, a named group for
   each side and party, and no CSS, so that a desk can edit it. Each side has a shape of its own, which a copier keeps. */
const Chart = (() => {
  const FONT = "Arial, Helvetica, sans-serif";
  const INK = "#15171b";
  const SOFT = "#45484f";
  const POINTS_PER_MM = 72 / 25.4;
  const OUTER = 330;
  const INNER = 150; // the radii of a layout, as in hemicycle.py
  const MAX_NAMED = 8; // parties of one side in the legend
  // Lengths are in pixels, and for print in points.
  const SIZES = {
    desktop: { label: "Screen, 600 px", width: 600, title: 22, text: 14, small: 12 },
    phone: { label: "Screen, 360 px", width: 360, title: 18, text: 13, small: 11 },
    column: { label: "Print, 85 mm", mm: 85, width: 85 * POINTS_PER_MM, title: 11.5, text: 7.5, small: 7.1 },
    page: { label: "Print, 175 mm", mm: 175, width: 175 * POINTS_PER_MM, title: 15, text: 9, small: 7.5 },
  };
  const ruler = document.createElement("canvas").getContext("2d");
  const { tag, escapeXml } = Trace;
  const seatsIn = slices => slices.reduce((seats, slice) => seats + slice.seats, 0);

  function measure(words, size, weight = 400) {
    ruler.font = `${weight} 100px ${FONT}`;
    return (ruler.measureText(words).width * size) / 100;
  }

  const text = (words, x, y, size, more) => tag("text", { x, y, "font-size": size, ...more }, escapeXml(words));

  function wrap(words, width, size, weight) {
    const lines = [""];
    const fits = line => measure(line, size, weight) <= width;
    for (const word of words.trim().split(/[ \t\n]+/)) {
      // A word that is longer than a line is broken between any two letters.
      const pieces = fits(word) ? [word] : [...word];
      pieces.forEach((piece, index) => {
        const longer = lines.at(-1) + (lines.at(-1) && !index ? " " : "") + piece;
        if (fits(longer)) lines[lines.length - 1] = longer;
        else lines.push(piece);
      });
    }
    return lines;
  }

  /** Return the mark of one seat, without its paint. */
  function shape(style, x, y, radius) {
    if (style === "opposed")
      return tag("rect", { x: x - radius * 0.78, y: y - radius * 0.78, width: radius * 1.56, height: radius * 1.56 });
    const scale = { absent: 0.36, hollow: 0.84, open: 0.92, dashed: 0.92, faded: 0.92, remaining: 0.45 }[style] ?? 1;
    return tag("circle", { cx: x, cy: y, r: radius * scale });
  }

  function paintOf(style, color, radius) {
    const ring = (stroke, width, fill = "#fff") => ({ fill, stroke, "stroke-width": radius * width });
    const undeclared = ring("#a9acb2", 0.16, "#e2e3e6");
    const paints = {
      hollow: ring(color, 0.32),
      faded: ring(color, 0.16, tint(color)),
      open: undeclared,
      dashed: undeclared,
      remaining: { fill: "#c4c6ca" },
    };
    return paints[style] ?? { fill: color };
  }

  function tint(color) {
    const mixed = color.match(/\w\w/g).map(part => Math.round(parseInt(part, 16) * 0.45 + 255 * 0.55));
    return `#${mixed.map(part => part.toString(16)).join("")}`;
  }

  class Drawing {
    constructor(view, layout, options) {
      this.view = view;
      this.layout = layout;
      this.options = options;
      this.size = SIZES[options.size];
      this.parts = [];
      this.ids = new Set();
      this.margin = this.size.mm ? 1 : 12;
      this.room = this.size.width - 2 * this.margin;
      this.y = this.margin;
      const rest = view.members - seatsIn(view.sides.flatMap(side => side.slices));
      const others = {
        label: Counts.data.text.rest,
        style: "remaining",
        slices: rest > 0 ? [{ name: "", seats: rest }] : [],
      };
      this.sides = [...view.sides, others].filter(side => side.slices.length);
    }

    group(name, fields, parts) {
      let id = name
        .toLowerCase()
        .replace(/[^\p{L}\d]+/gu, "-")
        .replace(/^-|-$/g, "")
        .replace(/^(?=\d|$)/, "_");
      while (this.ids.has(id)) id += "_";
      this.ids.add(id);
      return tag("g", { id, ...fields }, parts.join(""));
    }

    paragraph(name, words, size, weight = 400, fill = INK) {
      if (!words.trim()) return;
      const lines = wrap(words, this.room, size, weight).map(line => {
        this.y += size * 1.22;
        return text(line, this.margin, this.y - size * 0.25, size);
      });
      this.parts.push(this.group(name, { fill, "font-weight": weight }, lines));
      this.y += size * 0.35;
    }

    // Without colours, neighbours differ by two greys in turn, and the legend has them in the same order.
    colorOf(side, slice) {
      const turn = side.slices.indexOf(slice) % 2;
      if (side.style === "opposed") return ["#6b6e75", "#aeb1b7"][turn];
      if (this.options.isGrey) return ["#000000", "#686868"][turn];
      return slice.color?.[0] ?? INK;
    }

    seats() {
      const { view, size, layout } = this;
      const free = Hemicycle.spots(layout);
      const line = Hemicycle.boundary(free, view.line);
      const scale = Math.min(this.room, size.text * 44) / 2 / (OUTER + Math.max(layout.dot, 10));
      const dot = layout.dot * scale;
      const top = this.y + size.text * (view.line ? 2.3 : 0.6);
      const x = size.width / 2;
      const floor = top + OUTER * scale + dot;
      const at = (angle, radius) => [x - Math.cos(angle) * radius * scale, floor - Math.sin(angle) * radius * scale];
      const marks = (style, number) =>
        free.splice(0, number).map(({ angle, radius }) => shape(style, ...at(angle, radius), dot));
      for (const side of this.sides) {
        const party = slice =>
          this.group(
            `${slice.name} ${side.label}`,
            paintOf(side.style, this.colorOf(side, slice), dot),
            marks(side.style, slice.seats),
          );
        this.parts.push(this.group(side.label || "seats", {}, side.slices.map(party)));
      }
      if (view.line) this.threshold(at(line, INNER - 12), at(line, OUTER + 22));
      const middle = [
        text(view.total, x, floor - size.text * 1.2, 80 * scale, { "font-weight": 700 }),
        text(view.caption, x, floor + size.text * 0.15, size.text),
        view.margin && text(view.margin, x, floor + size.text * 1.4, size.text, { "font-weight": 700 }),
      ];
      this.parts.push(this.group("total", { "text-anchor": "middle", fill: INK }, middle.filter(Boolean)));
      this.y = floor + Math.max(dot, size.text * 1.55) + size.text * 0.4;
    }

    // The label stands beyond the end of the line, and leans outwards so that it clears the seats.
    threshold(from, to) {
      const [x1, y1] = from;
      const [x2, y2] = to;
      const { view, size } = this;
      const half = measure(view.lineLabel, size.text, 700) / 2;
      const lean = Math.max(-1, Math.min((x2 - size.width / 2) / (size.width / 6), 1)) * half;
      const x = Math.max(this.margin + half, Math.min(x2 + lean, size.width - this.margin - half));
      this.parts.push(
        this.group("threshold", {}, [
          tag("line", { x1, y1, x2, y2, stroke: INK, "stroke-width": size.text / 8 }),
          text(view.lineLabel, x, y2 - size.text * 0.4, size.text, {
            "font-weight": 700,
            "text-anchor": "middle",
            fill: INK,
          }),
        ]),
      );
    }

    /** Return the entries of a side in the legend; the smallest of many are named together. */
    entriesOf(side) {
      const bySize = [...side.slices].sort((a, b) => b.seats - a.seats);
      const most = side.label ? MAX_NAMED : 2 * MAX_NAMED;
      const rest = bySize.length > most + 1 ? bySize.slice(most) : [];
      const named = side.slices.filter(slice => !rest.includes(slice));
      const entries = named.map(slice => ({ words: `${slice.name} ${slice.seats}`, color: this.colorOf(side, slice) }));
      return rest.length
        ? [...entries, { words: Counts.fill(Counts.data.text.smaller, { number: rest.length, seats: seatsIn(rest) }) }]
        : entries;
    }

    legendOf(side) {
      const size = this.size.text;
      const radius = size * 0.36;
      const indent = this.margin + (side.label ? size : 0);
      const parts = [];
      const hasColors = !["open", "dashed"].includes(side.style);
      let x = this.margin;
      const add = (words, color, weight) => {
        const offset = color ? size : 0;
        const fits = offset + measure(words, size, weight) <= this.room - size;
        for (const line of fits ? [words] : wrap(words, this.room - 2 * size, size, weight)) {
          const width = offset + measure(line, size, weight);
          if (x > indent && x + width > this.margin + this.room) [x, this.y] = [indent, this.y + size * 1.25];
          if (color && words.startsWith(line))
            parts.push(
              tag("g", paintOf(side.style, color, radius), shape(side.style, x + radius, this.y - radius, radius)),
            );
          parts.push(text(line, x + offset, this.y, size, { "font-weight": weight }));
          x += width + size * 0.8;
        }
      };
      this.y += size * 1.55;
      if (side.label)
        add(`${side.label} ${seatsIn(side.slices)}`, side.style === "opposed" ? "#6b6e75" : "#000000", 700);
      for (const { words, color } of ["recorded", "remaining"].includes(side.style) ? [] : this.entriesOf(side))
        add(words, hasColors && color);
      return parts;
    }

    draw() {
      const { options, size } = this;
      this.paragraph("title", options.title, size.title, 700);
      this.paragraph("subtitle", options.subtitle, size.text, 400, SOFT);
      this.seats();
      if (options.hasLegend)
        this.parts.push(
          this.group(
            "legend",
            { fill: INK },
            this.sides.flatMap(side => this.legendOf(side)),
          ),
        );
      this.y += size.text * 0.8;
      this.paragraph("note", options.note, size.small);
      const source = options.sources.find(line => measure(line, size.small) <= this.room) ?? options.sources.at(-1);
      this.paragraph("source", source, size.small, 400, SOFT);
      const { width, mm } = size;
      const height = Math.ceil(this.y + this.margin);
      const box = mm ? { width: `${mm}mm`, height: `${(height / POINTS_PER_MM).toFixed(2)}mm` } : { width, height };
      const head =
        tag("title", {}, escapeXml(options.title || options.subtitle)) + tag("desc", {}, escapeXml(options.alt));
      const fields = {
        xmlns: "http://www.w3.org/2000/svg",
        ...box,
        viewBox: `0 0 ${width.toFixed(2)} ${height}`,
        role: "img",
        "font-family": FONT,
      };
      return tag("svg", fields, head + tag("rect", { id: "paper", width, height, fill: "#fff" }) + this.parts.join(""));
    }
  }

  /** Return the text of an SVG. The options are size, title, subtitle, alt, note, sources, hasLegend and isGrey. */
  const draw = (view, options) => new Drawing(view, Counts.data.layouts[view.members], options).draw();

  /** Return alt text, from the count. */
  function describe(view, subtitle) {
    const list = slices => slices.map(slice => `${slice.name} ${slice.seats}`).join(", ");
    const sides = view.sides
      .filter(side => side.slices.length)
      .map(({ label, slices }) => (label ? `${label} ${seatsIn(slices)}` : list(slices)));
    const count = Counts.joined("; ", `${view.total} ${view.caption}`, view.line && view.lineLabel, view.margin);
    return Counts.fill(Counts.data.text.alt, { subtitle, count, sides: sides.join("; ") });
  }

  /** Return a row for each slice, in the order of seating. No two have the same name, as charting tools require. */
  function rows(view) {
    const slices = view.sides.flatMap(side => side.slices.map(slice => ({ position: side.label, ...slice })));
    return slices.map(({ name, seats, position, color, basis, isAssumed }) => ({
      name: slices.filter(other => other.name === name).length > 1 ? `${name} (${position})` : name,
      seats,
      position,
      colour: color?.[0],
      ...(basis && { basis }),
      ...(isAssumed !== undefined && { "is assumed": isAssumed }),
    }));
  }

  return { SIZES, draw, describe, rows };
})();
