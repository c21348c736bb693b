"use strict";
/* The file that a chart of seats is saved as: the hemicycle of hemicycle.js, between a title, a legend and its notes.
   It has live text, a named group for each sector and party, and no CSS, so that a desk can edit it. */
const Chart = (() => {
  const FONT = "Arial, Helvetica, sans-serif";
  const INK = "#15171b";
  const SOFT = "#45484f";
  const RED = "#c8350c";
  const POINTS_PER_MM = 72 / 25.4;
  const MAX_NAMED = 8; // parties of one sector in the legend
  const MAX_TEXT = 27; // in the units of the hemicycle: a larger caption would touch the seats
  const SMALL_SHARE = 0.02; // of the seats
  const { FRAME, seatsIn } = Hemicycle;
  const ruler = document.createElement("canvas").getContext("2d");
  const { tag, escapeXml } = Trace;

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

  class Drawing {
    /** @param {ChartView} view */
    constructor(view, options) {
      this.view = view;
      this.options = options;
      this.size = options.size;
      this.parts = [];
      this.ids = new Set();
      this.margin = this.size.mm ? 1 : 12;
      this.room = this.size.width - 2 * this.margin;
      this.y = this.margin;
    }

    idOf(name) {
      const words = name.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
      let id = words.join("-").replace(/^(?=\d|$)/, "_");
      while (this.ids.has(id)) id += "_";
      this.ids.add(id);
      return id;
    }

    group(name, fields, parts) {
      return tag("g", { id: this.idOf(name), ...fields }, parts.join(""));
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
    colorOf(sector, slice) {
      if (!this.options.isGrey) return slice.color[0];
      const neighbours = this.view.isPlain ? this.view.sectors.flatMap(other => other.slices) : sector.slices;
      // A few seats would not keep two large parties of one grey apart, so they take no turn.
      const large = neighbours.filter(other => other.seats >= SMALL_SHARE * this.view.members);
      if (!large.includes(slice)) return "#555555";
      return large.indexOf(slice) % 2 ? "#949494" : "#000000";
    }

    /** Return the attributes that take the place of the page's style sheet, for text of a size. */
    styleOf(size) {
      const words = (fill, weight) => ({ fill, "font-size": size, "font-weight": weight, "text-anchor": "middle" });
      const parts = {
        big: { ...words(INK, 700), "font-size": 88 },
        mid: words(SOFT, 400),
        margin: words(SOFT, 700),
        "margin short": words(this.options.isGrey ? INK : RED, 700),
        needed: words(INK, 700),
        name: words(SOFT, 400),
        "name counted": words(INK, 700),
        rim: { fill: "none", stroke: "#8b8e94", "stroke-width": 2 },
        "rim counted": { fill: "none", stroke: INK, "stroke-width": 6 },
        line: { stroke: INK, "stroke-width": 3 },
        tip: { fill: INK },
      };
      return {
        letter: size * 0.56,
        part: name => parts[name] ?? { id: this.idOf(name) },
        link: id => ({ "xlink:href": `#${id}` }), // drawing programs know no other
        sector: ({ label }) => ({ id: this.idOf(label) }),
        slice: (sector, slice) => ({
          id: this.idOf(`${slice.name} ${sector.label}`),
          fill: this.colorOf(sector, slice),
        }),
      };
    }

    seats() {
      const { view, size } = this;
      const scale = Math.min(this.room, size.text * 44) / FRAME.width;
      const top = view.line === null ? 0 : FRAME.top; // which is room for the label of the line
      const x = (size.width - FRAME.width * scale) / 2 - FRAME.left * scale;
      const transform = `translate(${x.toFixed(2)} ${(this.y - top * scale).toFixed(2)}) scale(${scale.toFixed(4)})`;
      this.parts.push(
        this.group("chart", { transform }, [Hemicycle.draw(view, this.styleOf(Math.min(size.text / scale, MAX_TEXT)))]),
      );
      this.y += (FRAME.top + FRAME.height - top) * scale;
    }

    /** Return the entries of the legend for some sectors; the smallest of many parties are named together. */
    entriesOf(sectors, most) {
      const entries = sectors.flatMap(sector =>
        sector.slices.map(slice => {
          const words = `${slice.name} ${slice.seats}${slice.change ? ` (${slice.change})` : ""}`;
          return { words, seats: slice.seats, side: sector.side, color: this.colorOf(sector, slice) };
        }),
      );
      if (entries.length <= most + 1) return entries;
      const rest = [...entries].sort((a, b) => b.seats - a.seats).slice(most);
      const words = Counts.fill(Counts.data.text.smaller, { number: rest.length, seats: seatsIn(rest) });
      return [...entries.filter(entry => !rest.includes(entry)), { words }];
    }

    /** Return the lines of the legend, each as its entries: a sector with its parties, or all parties of a result. */
    legendLines() {
      const { sectors, isPlain } = this.view;
      if (isPlain) return [this.entriesOf(sectors, 2 * MAX_NAMED)];
      return sectors.map(sector => {
        const parties = this.entriesOf([sector], MAX_NAMED);
        const heading = { words: `${sector.label} ${seatsIn(sector.slices)}`, weight: 700 };
        return sector.slices[0].name === sector.label ? [{ ...parties[0], ...heading }] : [heading, ...parties];
      });
    }

    legendOf(entries) {
      const size = this.size.text;
      const indent = this.margin + (this.view.isPlain ? 0 : size);
      const parts = [];
      let x = this.margin;
      this.y += size * 1.55;
      for (const { words, side, color, weight = 400 } of entries) {
        const offset = color ? size : 0;
        for (const [index, line] of wrap(words, this.room - 2 * size, size, weight).entries()) {
          const width = offset + measure(line, size, weight);
          if (x > indent && x + width > this.margin + this.room) {
            x = indent;
            this.y += size * 1.25;
          }
          const center = `${(x + size * 0.38).toFixed(2)} ${(this.y - size * 0.36).toFixed(2)}`;
          const transform = `translate(${center}) scale(${(size * 0.036).toFixed(3)})`;
          if (color && !index) parts.push(tag("path", { d: Hemicycle.outlineOf(side), fill: color, transform }));
          parts.push(text(line, x + offset, this.y, size, { "font-weight": weight }));
          x += width + size * 0.8;
        }
      }
      return parts;
    }

    draw() {
      const { options, size } = this;
      this.paragraph("title", options.title, size.title, 700);
      this.paragraph("subtitle", options.subtitle, size.text, 400, SOFT);
      this.seats();
      if (options.hasLegend) {
        const lines = this.legendLines().flatMap(entries => this.legendOf(entries));
        this.parts.push(this.group("legend", { fill: INK }, lines));
      }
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
        "xmlns:xlink": "http://www.w3.org/1999/xlink",
        ...box,
        viewBox: `0 0 ${width.toFixed(2)} ${height}`,
        role: "img",
        "font-family": FONT,
      };
      return tag("svg", fields, head + tag("rect", { id: "paper", width, height, fill: "#fff" }) + this.parts.join(""));
    }
  }

  /** Return the text of an SVG. The options are size, title, subtitle, alt, note, sources, hasLegend and isGrey. */
  const draw = (view, options) => new Drawing(view, options).draw();

  /** Return alt text, from the count.
   * @param {ChartView} view */
  function describe(view, subtitle) {
    const sides = view.sectors.map(({ label, slices }) => `${label} ${seatsIn(slices)}`);
    const count = Counts.joined("; ", `${view.total} ${view.caption}`, view.lineLabel, view.margin);
    return Counts.fill(Counts.data.text.alt, { subtitle, count, sides: sides.join("; ") });
  }

  /** Return a row for each slice, in the order of seating. No two have the same name, as charting tools require.
   * @param {ChartView} view */
  function rows({ sectors, isPlain }) {
    const slices = sectors.flatMap(({ label, slices }) =>
      slices.map(slice => ({ ...slice, position: isPlain ? "" : label })),
    );
    return slices.map(({ name, seats, position, color, change, basis, isAssumed }) => ({
      name: slices.filter(other => other.name === name).length > 1 ? `${name} (${position})` : name,
      seats,
      position,
      colour: color[0],
      ...(change && { change: Number(change.replace("−", "-").replace("±", "")) }),
      ...(basis && { basis }),
      ...(isAssumed !== undefined && { "is assumed": isAssumed }),
    }));
  }

  return { draw, describe, rows };
})();
