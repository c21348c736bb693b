"use strict";
/* Trace what the browser has laid out as a plain SVG: boxes, lines of text, and the drawings within.
   It knows no kind of figure, and writes only what drawing programs read: no classes, no variables, no HTML. */
const Trace = (() => {
  const FONT = "Arial, Helvetica, sans-serif";
  const GAMMA = 2.2;
  const SVG = "http://www.w3.org/2000/svg";
  const SHAPE = /^(id|d|[xy][12]?|c[xy]|r|width|height|pattern\w+)$/;
  // XML has no way to write most control characters.
  const escapeXml = text =>
    String(text)
      // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what it looks for
      .replace(/[\0-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]/g, " ")
      .replace(/[&<>"]/g, letter => `&#${letter.charCodeAt(0)};`);
  const formatValue = value => (typeof value === "number" ? +value.toFixed(2) : escapeXml(value));
  const place = ({ x, y, width, height }) => ({ x, y, width, height });
  const context = document.createElement("canvas").getContext("2d", { willReadFrequently: true });

  let pageWidth;

  function tag(name, fields, inside = "") {
    const given = Object.entries(fields).filter(([, value]) => value != null);
    return `<${name}${given.map(([key, value]) => ` ${key}="${formatValue(value)}"`).join("")}>${inside}</${name}>\n`;
  }

  // Any colour of CSS as #rrggbb.
  function paint(color) {
    if (/^(url|none)/.test(color)) return color.replace(/".*(#.*)"/, "$1");
    context.clearRect(0, 0, 1, 1);
    context.fillStyle = color;
    context.fillRect(0, 0, 1, 1);
    const [red, green, blue, alpha] = context.getImageData(0, 0, 1, 1).data;
    return alpha ? `#${((red << 16) | (green << 8) | blue).toString(16).padStart(6, "0")}` : "none";
  }

  /** Return the grey that is as bright as a colour #rrggbb, so that every contrast stays. */
  function greyOf(color) {
    const [red, green, blue] = color.match(/\w\w/g).map(part => (parseInt(part, 16) / 255) ** GAMMA);
    const level = Math.round(255 * (0.2126 * red + 0.7152 * green + 0.0722 * blue) ** (1 / GAMMA));
    return `#${level.toString(16).padStart(2, "0").repeat(3)}`;
  }

  const fontFields = style => ({
    "font-size": parseFloat(style.fontSize),
    "font-weight": style.fontWeight > 500 ? 700 : 400,
    "letter-spacing": parseFloat(style.letterSpacing) || null,
  });

  // --- boxes and text ------------------------------------------------------------------------------------------------

  function rect(bounds, color) {
    const fill = paint(color);
    return bounds.width && bounds.height && fill !== "none" ? tag("rect", { ...bounds, fill }) : "";
  }

  function box(bounds, style) {
    const edge = side => parseFloat(style[`border${side}Width`]);
    const sides = {
      Top: { height: edge("Top") },
      Left: { width: edge("Left") },
      Bottom: { y: bounds.y + bounds.height - edge("Bottom"), height: edge("Bottom") },
      Right: { x: bounds.x + bounds.width - edge("Right"), width: edge("Right") },
    };
    const bar = style.backgroundImage.match(/^linear-gradient\((.+?\))/)?.[1]; // one colour, over a share of the width
    return [
      rect(bounds, style.backgroundColor),
      bar && rect({ ...bounds, width: (bounds.width * parseFloat(style.backgroundSize)) / 100 }, bar),
      ...Object.entries(sides).map(([side, own]) => rect({ ...bounds, ...own }, style[`border${side}Color`])),
    ].join("");
  }

  function dot({ x, y, width }, style) {
    const stroke = paint(style.borderTopColor);
    const edge = stroke === "none" ? 0 : parseFloat(style.borderTopWidth);
    const circle = { cx: x + width / 2, cy: y + width / 2, r: (width - edge) / 2 };
    const dashes = style.borderTopStyle === "dotted" ? edge : null;
    return tag("circle", {
      ...circle,
      fill: paint(style.backgroundColor),
      stroke,
      "stroke-width": edge,
      "stroke-dasharray": dashes,
    });
  }

  function lines(node) {
    const ranges = [];
    for (const { 0: letter, index } of node.data.matchAll(/\S/gu)) {
      const range = node.ownerDocument.createRange();
      range.setStart(node, index);
      range.setEnd(node, index + letter.length);
      const top = [...range.getClientRects()].at(-1)?.top;
      if (Math.abs(top - ranges.at(-1)?.top) < 2) ranges.at(-1).range.setEnd(node, range.endOffset);
      else if (top != null) ranges.push({ top, range });
    }
    return ranges.map(line => line.range);
  }

  // A line keeps its length in a program that lacks the font.
  function text(line, style, floor) {
    const { left, y, width, bottom } = line.getBoundingClientRect();
    const x = Math.max(0, Math.min(left, pageWidth - width)); // the first and last label of an axis may jut out
    if (bottom > floor) return "";
    context.font = `${style.fontSize} ${style.fontFamily}`;
    const bounds = { x, y: y + context.measureText("").fontBoundingBoxAscent };
    const length = { textLength: width, lengthAdjust: "spacingAndGlyphs", "letter-spacing": null };
    return tag("text", { ...bounds, ...fontFields(style), ...length, fill: paint(style.color) }, escapeXml(line));
  }

  // The nodes are in a frame, whose classes are not those of this window.
  const isText = node => node.nodeType === Node.TEXT_NODE;
  const layer = node => (!isText(node) && +getComputedStyle(node).zIndex) || 0;
  const children = node => [...node.childNodes].sort((a, b) => layer(a) - layer(b));

  // What lies below the floor is cut off on the page.
  function element(node, floor = Infinity) {
    const style = getComputedStyle(node);
    const bounds = place(node.getBoundingClientRect());
    if (style.display === "none" || style.visibility === "hidden" || style.opacity === "0") return "";
    if (bounds.y >= floor) return "";
    if (style.overflow === "hidden") floor = bounds.y + bounds.height;
    const child = item =>
      isText(item)
        ? lines(item)
            .map(line => text(line, style, floor))
            .join("")
        : element(item, floor);
    const background = (style.borderRadius === "50%" ? dot : box)(bounds, style);
    const inside = node.namespaceURI === SVG ? drawing(node, bounds, style) : children(node).map(child).join("");
    return +style.opacity < 1 ? tag("g", { opacity: style.opacity }, background + inside) : background + inside;
  }

  // --- drawings ------------------------------------------------------------------------------------------------------

  const shapes = node => [...node.children].map(shape).join("");
  const drawing = (node, bounds, { overflow }) =>
    tag(
      "svg",
      {
        ...bounds,
        viewBox: node.getAttribute("viewBox"),
        preserveAspectRatio: node.getAttribute("preserveAspectRatio"),
        overflow,
      },
      shapes(node),
    );

  function shape(node) {
    const style = getComputedStyle(node);
    const name = node.localName;
    if (name === "title" || style.display === "none") return "";
    if (name === "a") return shapes(node);
    const own = [...node.attributes].filter(item => SHAPE.test(item.name)).map(item => [item.name, item.value]);
    if (name === "pattern") return tag("defs", {}, tag(name, Object.fromEntries(own), shapes(node)));
    const fields = {
      ...Object.fromEntries(own),
      fill: paint(style.fill),
      "fill-opacity": style.fillOpacity,
      opacity: +style.opacity < 1 ? style.opacity : null,
      "stroke-dasharray": style.strokeDasharray === "none" ? null : style.strokeDasharray.replaceAll("px", ""),
      stroke: paint(style.stroke),
      "stroke-linecap": style.strokeLinecap === "butt" ? null : style.strokeLinecap,
      "stroke-width": parseFloat(style.strokeWidth) / (style.vectorEffect === "none" ? 1 : node.getCTM().a),
      transform: node.getAttribute("transform") ?? (style.transform === "none" ? null : style.transform),
    };
    if (name !== "text") return tag(name, fields, shapes(node));
    return tag(name, { ...fields, ...fontFields(style), "text-anchor": style.textAnchor }, wordsOf(node));
  }

  function wordsOf(node) {
    const words = escapeXml(node.textContent);
    const curve = node.querySelector("textPath");
    if (!curve) return words;
    return tag("textPath", { href: curve.getAttribute("href"), startOffset: curve.getAttribute("startOffset") }, words);
  }

  /** Return the text of an SVG of an element at the top left of its window. The options are those of Sheet.draw. */
  function page(root, { size, title, subtitle, alt, isGrey }) {
    const width = root.offsetWidth;
    const height = root.offsetHeight;
    const onPaper = size.mm && { width: `${size.mm}mm`, height: `${((size.mm * height) / width).toFixed(2)}mm` };
    const fields = { xmlns: SVG, width, height, ...onPaper, viewBox: `0 0 ${width} ${height}`, role: "img" };
    const head = tag("title", {}, escapeXml(title || subtitle)) + tag("desc", {}, escapeXml(alt));
    pageWidth = width;
    let picture = element(root);
    if (isGrey) picture = picture.replace(/(?<=(?:fill|stroke)=")#\w{6}/g, greyOf);
    return tag("svg", { ...fields, "font-family": FONT }, head + picture);
  }

  return { page, greyOf, tag, escapeXml };
})();
