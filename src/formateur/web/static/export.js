"use strict";
/* What goes with a figure that leaves its page, and the page as an embed. The formats and their form are in saving.js.
   A figure is a <figure id> whose rows carry JSON in data-row. The body says where and when: data-place, data-dated,
   and data-hash, the address of what is shown. A page that changes its figures fires "shown" on the document. */
const Export = (() => {
  const LICENCE = "https://creativecommons.org/licenses/by/4.0/";
  const $ = query => document.querySelector(query), all = (query, root = document) => [...root.querySelectorAll(query)];
  const page = document.body.dataset, isSite = !!document.currentScript.src, isServed = /^http/.test(location.protocol);
  const isPublic = isSite && isServed && !["localhost", "127.0.0.1"].includes(location.hostname);
  const { caveat, provenance = "record" } = $("main").dataset;  // of the whole page: a scenario, or the user's own facts
  // The public site has no typed scenario, and none of the user's facts; the seats of a poll are in its address.
  const hasPublicTwin = provenance === "record" || $(".poll");
  const canonical = hasPublicTwin ? $("link[rel=canonical]")?.href : "";
  const home = isPublic ? location.origin + location.pathname : canonical ?? "";

  function address(figure, fields = {}) {
    const sentences = caveat ? [...new URLSearchParams(location.search)].filter(([key]) => key === "if") : [];
    const query = new URLSearchParams([...Object.entries(fields), ...sentences]);
    const isUnchanged = $("#builder") && !figure?.matches("[data-portable]");  // by what the builder is set to
    return home && home + (query.size ? `?${query}` : "") + (isUnchanged ? "" : page.hash ?? "");
  }

  const today = () => new Date().toLocaleDateString("en-GB", { dateStyle: "long" });
  const joined = (by, ...parts) => parts.filter(Boolean).join(by);
  const create = (tag, fields, ...children) => {
    const element = Object.assign(document.createElement(tag), fields);
    element.append(...children.filter(Boolean));
    return element;
  };

  // --- what goes with a figure ---------------------------------------------------------------------------------------

  // The words of an element without its links and buttons.
  const textOf = (element, without = "a, button, .s") => [...element?.childNodes ?? []]
    .filter(node => !node.matches?.(without)).map(node => node.textContent).join("").trim();
  const headline = $("h1");
  // Of others' data, such as polls, the source line names the licence. A user's file is theirs.
  const hasOwnLicence = figure => "source" in figure.dataset || provenance === "file";

  function metadata(figure) {
    const heading = figure.id === "seats" ? null : figure.closest("section")?.querySelector(":scope > h2");
    const key = textOf(heading ? heading.parentNode.querySelector(":scope > h2 + p") ?? headline : $(".standfirst"));
    const own = figure.dataset.assumption ?? "";
    return {
      title: figure.dataset.title ?? textOf(heading ?? headline),
      key: figure.dataset.key ?? key,
      dateline: joined(", ", page.place, page.dated || `retrieved ${today()}`),
      assumption: caveat && own.startsWith(caveat) ? own : joined(" ", caveat, own),
      source: figure.querySelector(":scope > figcaption.source")?.cloneNode(true),
    };
  }

  function sourceLine(figure, without = ".control") {
    const line = metadata(figure).source;
    const hidden = figure.matches(".counting") ? ".of-brief" : "#ballot-source";
    for (const part of line?.querySelectorAll(`${without}, ${hidden}`) ?? []) part.remove();
    return line?.textContent.replace(/\s+/g, " ").trim() ?? "Source: Formateur.";
  }

  function framing(figure, title = metadata(figure).title) {
    const { key, dateline, assumption, source } = metadata(figure);
    const line = (className, text) => text && create("p", { className }, text);
    const link = (href, text) => create("a", { href, target: "_blank" }, text);
    return [
      create("div", { className: "framing" },
        line("dateline", dateline), title && create("h1", {}, title), line("assumption", assumption), line("lede", key)),
      create("p", { className: "framing credit" },
        !source && `${sourceLine(figure)} `, link(address(figure), joined(" · ", "Formateur", home.replace(/^.*?\/\//, ""))),
        ...hasOwnLicence(figure) ? [] : [" · Data: ", link(LICENCE, "CC BY 4.0")]),
    ];
  }

  // --- tables --------------------------------------------------------------------------------------------------------

  function cell(value) {
    const text = typeof value === "string" ? value.replace(/^(\s*[=+\-@]|[\t\r])/, "'$&") : String(value ?? "");  // no formula
    return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  }

  function csvOf(lines) {
    return new Blob(["\ufeff", ...lines.map(line => `${line.map(cell).join(",")}\r\n`)], { type: "text/csv" });
  }

  // --- the line under a figure ---------------------------------------------------------------------------------------

  function download(blob, name) {
    const href = URL.createObjectURL(blob);
    create("a", { href, download: name }).click();
    setTimeout(URL.revokeObjectURL, 60_000, href);
  }

  function load(src) {
    return new Promise((onload, onerror) => document.head.append(create("script", { src, async: false, onload, onerror })));
  }

  // A page of a site fetches what it takes to save a figure only when a reader wants to.
  let loading = isSite ? null : Promise.resolve();

  function addExportMenu(figure) {
    const menu = create("details", { className: "export" }, create("summary", {}, "Save, copy or cite"));
    menu.ontoggle = async () => {
      if (!menu.open) return;
      await (loading ??= Promise.all(["trace.js", "chart.js", "saving.js"].map(load)));
      Saving.open(figure, menu);
    };
    figure.after(menu);
  }

  function addExportMenus() {
    all("figure[id]").filter(figure => !figure.nextElementSibling?.matches(".export")).forEach(addExportMenu);
  }

  // --- the page as an embed: one figure, and all else hidden; embed.js is the other side -----------------------------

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
    for (let details = figure.closest("details"); details; details = details.parentNode.closest("details")) details.open = true;
    const [head, foot] = framing(figure), notice = $("#notice")?.textContent.trim();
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
      if (rule.media?.mediaText.includes("dark")) darkRules.add(rule);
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

  const embeddedId = isSite && new URLSearchParams(location.search).get("embed"), update = embeddedId ? showAlone : addExportMenus;
  if (embeddedId) joinHost();
  document.addEventListener("shown", update);
  update();
  return {
    LICENCE, isSite, isServed, home, caveat, address, metadata, sourceLine, framing, hasOwnLicence,
    csvOf, download, create, joined, textOf, today,
  };
})();
