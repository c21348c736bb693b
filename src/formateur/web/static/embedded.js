"use strict";
/* A page of a site as an embed: one figure, and all else hidden. embed.js is the other side. */
(() => {
  const $ = query => document.querySelector(query);
  const all = (query, root = document) => [...root.querySelectorAll(query)];
  const { LICENCE, embeddedId, home, address, metadata, sourceLine, hasOwnLicence, create, joined } = Export;

  /** Return what stands above a figure, and what stands below it. */
  function framing(figure) {
    const { title, key, dateline, assumption, note, source } = metadata(figure);
    const line = (className, text) => text && create("p", { className }, text);
    const link = (href, text) => create("a", { href, target: "_blank" }, text);
    return [
      create(
        "div",
        { className: "framing" },
        line("dateline", dateline),
        title && create("h1", {}, title),
        line("assumption", assumption),
        line("lede", key),
      ),
      create(
        "p",
        { className: "framing credit" },
        note && `${note} `,
        !source && `${sourceLine(figure)} `,
        link(address(figure), joined(" · ", "Formateur", home.replace(/^.*?\/\//, ""))),
        ...(hasOwnLicence(figure) ? [] : [" · Data: ", link(LICENCE, "CC BY 4.0")]),
      ),
    ];
  }

  function showAlone() {
    for (const old of all(".framing")) old.remove();
    $(".exported")?.classList.remove("exported");
    document.body.classList.remove("embedded");
    const figure = all("figure").find(candidate => candidate.id === embeddedId && !candidate.hidden);
    document.body.classList.add("embedded");
    if (!figure) {
      const link = create("a", { href: address(figure), target: "_blank" }, "See the page at Formateur");
      $("main").prepend(create("p", { className: "framing" }, "The record no longer has this figure. ", link));
      return;
    }
    for (let details = figure.closest("details"); details; details = details.parentNode.closest("details"))
      details.open = true;
    const [head, foot] = framing(figure);
    const notice = $("#notice")?.textContent.trim();
    if (notice) head.append(create("p", { className: "assumption" }, notice));
    figure.classList.add("exported");
    figure.before(head);
    figure.after(foot);
    for (const link of all("a", figure)) {
      link.setAttribute("target", "_blank");
      if (link.getAttribute("href")?.startsWith("#")) link.href = location.origin + location.pathname + link.hash;
    }
  }

  const darkRules = new Set();

  // Light or dark is the choice of the page around, not of the reader's system.
  function applyTheme({ family, ink, paper, isDark }) {
    for (const rule of [...document.styleSheets].flatMap(sheet => [...sheet.cssRules])) {
      if (rule instanceof CSSMediaRule && rule.media.mediaText.includes("dark")) darkRules.add(rule);
    }
    for (const rule of darkRules) rule.media.mediaText = isDark ? "all" : "not all";
    const mix = share => `color-mix(in srgb, ${ink} ${share}%, ${paper})`;
    const tokens = { text: family, ink, paper, soft: mix(78), faint: mix(50), line: mix(17), wash: mix(6) };
    for (const [name, value] of Object.entries(tokens)) document.documentElement.style.setProperty(`--${name}`, value);
  }

  function joinHost() {
    const postHeight = () => parent.postMessage({ formateur: "height", height: document.body.offsetHeight + 1 }, "*");
    new ResizeObserver(postHeight).observe(document.body);
    addEventListener("message", ({ source, data }) => {
      if (source !== parent) return;
      if (data?.formateur === "hello") postHeight();
      if (data?.formateur === "look") applyTheme(data);
      if (data?.formateur === "font") document.fonts.add(new FontFace(data.family, data.bytes, data.cut));
    });
  }

  joinHost();
  document.addEventListener("shown", showAlone);
  showAlone();
})();
