"use strict";
/* A figure of the page as a picture of a chosen size. A copy is laid out under its title in a hidden frame, and then
   traced (trace.js). The frame is as wide as the picture, so the picture is the same on every screen. */
const Sheet = (() => {
  const { create } = Export;
  const all = (query, root) => [...root.querySelectorAll(query)];
  const DESKTOP_WIDTH = 1000; // at which the style sheets set things side by side
  const WIDE_SHEET = 700; // a narrower one is laid out as on a phone
  const LARGEST_TYPE = 1.12; // within a figure, in sizes of the subtitle
  const DARKEST_GREY = 15; // per cent of white
  const LIGHTEST_GREY = 75;
  const LEGEND = ".legend, .key";
  let loading;

  // Not every browser takes a frame's theme from its own color-scheme.
  function switchOffDarkRules(frame) {
    if (location.protocol === "file:" && document.querySelector("link[rel=stylesheet]")) return; // they cannot be read
    for (const { cssRules } of frame.contentDocument.styleSheets) {
      for (const rule of cssRules) {
        if (rule.media?.mediaText.includes("dark")) rule.media.mediaText = "not all";
      }
    }
  }

  /** Return the frame, once it has the page's styles. */
  async function openFrame() {
    const styles = all("style, link[rel=stylesheet]", document).map(node => node.outerHTML);
    const frame = create("iframe", { className: "sheet-frame", inert: true, srcdoc: styles.join("") });
    document.body.append(frame);
    await new Promise(done => frame.addEventListener("load", done));
    switchOffDarkRules(frame);
    return frame;
  }

  /** Put a sheet into empty copies of the elements around its figure, since styles may rest on them. */
  function surround(sheet, figure) {
    let outermost = sheet;
    for (let parent = figure.parentElement; parent !== document.body; parent = parent.parentElement) {
      const tag = parent.matches("details") ? "div" : parent.localName; // a fold may be closed
      outermost = create(tag, { id: parent.id, className: parent.className }, outermost);
      outermost.classList.remove("other-view", "shortened", "only-js");
    }
    return outermost;
  }

  function createSheet(figure, { size, title, subtitle, note, sources, hasLegend }) {
    const scale = size.layout / size.width;
    const copy = figure.cloneNode(true);
    const unwanted = all(":scope > figcaption, details:not([open])", copy);
    if (!hasLegend) unwanted.push(...all(LEGEND, copy));
    for (const node of unwanted) node.remove();

    function paragraph(className, words, fontSize) {
      const element = create("p", { className }, words);
      element.style.fontSize = `${fontSize * scale}px`;
      return words.trim() && element;
    }
    const sheet = create(
      "div",
      { className: "sheet exported" },
      paragraph("sheet-title", title, size.title),
      paragraph("sheet-subtitle", subtitle, size.text),
      copy,
      paragraph("sheet-note", note, size.small),
      paragraph("sheet-source", sources[0], size.small),
    );
    sheet.style.width = `${size.layout}px`;
    sheet.style.padding = size.mm ? "2px" : "12px";
    return sheet;
  }

  /** Keep the type of a figure legible, and smaller than the title. */
  function fitType(sheet, size) {
    const scale = size.layout / size.width;
    const elements = all(":scope > figure, figure :not(svg *)", sheet);
    const sizes = elements.map(element => parseFloat(getComputedStyle(element).fontSize));
    elements.forEach((element, index) => {
      const legible = Math.max(sizes[index], size.small * scale);
      element.style.fontSize = `${Math.min(legible, size.text * scale * LARGEST_TYPE)}px`;
    });
    for (const text of all("svg text", sheet)) {
      const { a, b } = text.getScreenCTM() ?? { a: 1, b: 0 };
      const smallest = (size.small * scale) / Math.hypot(a, b); // in the units of its drawing
      if (parseFloat(getComputedStyle(text).fontSize) < smallest) text.style.fontSize = `${smallest}px`;
    }
  }

  /** Give the parties greys that are evenly apart, in the order of their brightness. A red and a blue may have the same. */
  function spreadGreys(sheet) {
    const painted = all('[style*="--c:"]', sheet);
    const colors = painted.map(element => element.style.getPropertyValue("--c"));
    const ranked = [...new Set(colors)].sort((a, b) => Trace.greyOf(a).localeCompare(Trace.greyOf(b)));
    const step = (LIGHTEST_GREY - DARKEST_GREY) / Math.max(ranked.length - 1, 1);
    painted.forEach((element, index) => {
      const lightness = DARKEST_GREY + step * ranked.indexOf(colors[index]);
      element.style.setProperty("--c", `hsl(0 0% ${lightness}%)`);
    });
  }

  /** Return an element that looks like the ::before or ::after of another; null if there is none. */
  function standIn(element, pseudo) {
    const style = getComputedStyle(element, pseudo);
    const words = style.content.match(/^"(.*?)"/)?.[1];
    if (words === undefined) return null;
    const copy = create("stand-in", {}, words);
    for (const name of style) copy.style.setProperty(name, style.getPropertyValue(name));
    return copy;
  }

  // Only elements can be traced, not the words and marks that a style adds.
  function spellOut(sheet) {
    const elements = all("figure :not(svg *)", sheet);
    const additions = elements.map(element => [standIn(element, "::before"), standIn(element, "::after")]);
    elements.forEach((element, index) => {
      const [before, after] = additions[index];
      if (before) element.prepend(before);
      if (after) element.append(after);
    });
    sheet.classList.add("spelled-out");
  }

  /** Return the text of an SVG. The options are size, title, subtitle, alt, note, sources, hasLegend and isGrey. */
  async function draw(figure, options) {
    loading ??= openFrame();
    const frame = await loading;
    const { size } = options;
    const sheet = createSheet(figure, options);
    frame.width = size.layout < WIDE_SHEET ? size.layout : DESKTOP_WIDTH;
    frame.contentDocument.body.replaceChildren(surround(sheet, figure));
    if (options.isGrey) spreadGreys(sheet);
    fitType(sheet, size);
    spellOut(sheet);
    return Trace.page(sheet, options);
  }

  const hasLegend = figure => Boolean(figure.querySelector(LEGEND));

  return { draw, hasLegend };
})();
