"use strict";
/* Runs in the page around an embedded figure: gives the frame its height, and tells it the font and the colours. */
(() => {
  const site = new URL(".", /** @type {HTMLScriptElement} */ (document.currentScript).src).href;
  const greeted = new WeakSet();
  const frames = () => [...document.querySelectorAll("iframe")].filter(frame => frame.src.startsWith(site));
  const post = (frame, formateur, more) => frame.contentWindow.postMessage({ formateur, ...more }, "*");
  const ancestors = node => (node ? [...ancestors(node.parentElement), node] : []);
  const unquoted = name => name.replace(/["']/g, "").trim();

  // Red, green and blue of colours that lie over each other.
  function blend(...colors) {
    const context = document.createElement("canvas").getContext("2d");
    for (const color of colors) {
      context.fillStyle = color;
      context.fillRect(0, 0, 1, 1);
    }
    return context.getImageData(0, 0, 1, 1).data.slice(0, 3);
  }

  function sendTheme(frame) {
    const { color: ink, fontFamily: family } = getComputedStyle(frame);
    const [red, green, blue] = blend(ink);
    const isDark = 0.3 * red + 0.6 * green + 0.1 * blue > 140;
    const backgrounds = ancestors(frame).map(node => getComputedStyle(node).backgroundColor);
    post(frame, "look", { family, ink, isDark, paper: `rgb(${blend(isDark ? "#121212" : "#fff", ...backgrounds)})` });
  }

  // A frame cannot see the web fonts of the page: it is handed those of the style sheets that may be read.
  async function sendFonts(frame, sheet) {
    const family = unquoted(getComputedStyle(frame).fontFamily.split(",")[0]);
    for (const face of [...sheet.cssRules].filter(rule => rule instanceof CSSFontFaceRule)) {
      const get = name => face.style.getPropertyValue(name) || undefined;
      const file = get("src")?.match(/url\("(.+?)"\)/)?.[1];
      if (!file || unquoted(get("font-family")) !== family || get("font-style") === "italic") continue;
      const response = await fetch(new URL(file, sheet.href ?? document.baseURI));
      const cut = { weight: get("font-weight"), unicodeRange: get("unicode-range") };
      post(frame, "font", { family, cut, bytes: await response.arrayBuffer() });
    }
  }

  addEventListener("message", ({ source, data }) => {
    const frame = frames().find(candidate => candidate.contentWindow === source);
    if (!frame || data?.formateur !== "height") return;
    frame.style.height = `${+data.height}px`;
    sendTheme(frame);
    if (!greeted.has(frame)) Promise.allSettled([...document.styleSheets].map(sheet => sendFonts(frame, sheet)));
    greeted.add(frame);
  });

  function greet() {
    for (const frame of frames()) post(frame, "hello");
  }

  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", greet);
  for (const node of ancestors(document.body)) new MutationObserver(greet).observe(node, { attributes: true });
  greet();
})();
