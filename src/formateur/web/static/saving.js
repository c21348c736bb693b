"use strict";
/* The form under a figure, and its formats: a picture, a table, an embed or a citation. The chart of seats is drawn
   from its data (chart.js), and any other figure is traced from the page (trace.js). A typed title is only ever text. */
const Saving = (() => {
  const { LICENCE, isSite, isServed, home, caveat, address, metadata, sourceLine, framing, hasOwnLicence } = Export;
  const { csvOf, download, create, joined, textOf, today } = Export;
  const $ = query => document.querySelector(query);
  const all = (query, root) => [...root.querySelectorAll(query)];
  const page = document.body.dataset;
  const DOTS_PER_METRE = 11811; // 300 dpi
  const isChart = figure => figure.matches("figure.count:has(~ #builder)");

  // --- pictures ------------------------------------------------------------------------------------------------------

  async function font() {
    if (!isSite) return $("style").textContent.match(/data:font[^)]+/)[0];
    const response = isServed && (await fetch("libre-franklin.woff2").catch(() => null));
    if (!response?.ok) return null;
    return `data:font/woff2;base64,${btoa(String.fromCharCode(...new Uint8Array(await response.arrayBuffer())))}`;
  }

  // Only text can be traced, not the words that a style adds.
  function spellOut(sheet) {
    for (const node of all("details:not([open]) > :not(summary)", sheet)) node.remove();
    for (const node of all("b", sheet)) {
      const { content, display } = getComputedStyle(node, "::before");
      if (content.startsWith('"')) node.prepend(create(display === "block" ? "div" : "span", {}, content.slice(1, -1)));
    }
    sheet.classList.add("spelled-out");
  }

  async function traced(figure, { title }) {
    const [face] = await Promise.all([font(), document.fonts.ready]);
    const [head, foot] = framing(figure, title);
    const sheet = create("div", { className: "sheet exported" }, head, figure.cloneNode(true), foot);
    figure.after(sheet);
    try {
      spellOut(sheet);
      return Trace.page(sheet, title || metadata(figure).title, face);
    } finally {
      sheet.remove();
    }
  }

  // No option takes away the line that names a scenario, a presumption or a doubt.
  const noteOf = figure => joined(" ", metadata(figure).assumption, isChart(figure) && Builder.view().doubts);

  function sourcesOf(figure) {
    if (!isChart(figure)) return [sourceLine(figure, ".control, .further-sources")];
    const licence = hasOwnLicence(figure) ? "" : " CC BY 4.0.";
    const publishers = $(".poll") ? [] : Builder.view().publishers; // the seats of a poll are the reader's
    return Counts.sourceLines({ publishers }).flatMap(line => [`${line}.${licence}`, `${line}.`]);
  }

  const drawn = (figure, options) =>
    Chart.draw(Builder.view(), { ...options, note: noteOf(figure), sources: sourcesOf(figure) });

  async function svg(figure, options) {
    return new Blob([await (isChart(figure) ? drawn : traced)(figure, options)], { type: "image/svg+xml" });
  }

  async function png(figure, options) {
    const image = create("img", { src: URL.createObjectURL(await svg(figure, options)) });
    await image.decode();
    const mm = isChart(figure) && Chart.SIZES[options.size].mm;
    const width = mm ? Math.round((mm * DOTS_PER_METRE) / 1000) : 2 * image.width;
    const canvas = create("canvas", { width, height: Math.round((width * image.height) / image.width) });
    const context = canvas.getContext("2d");
    if (isChart(figure)) Object.assign(context, { fillStyle: "#fff" }).fillRect(0, 0, canvas.width, canvas.height);
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    URL.revokeObjectURL(image.src);
    const file = await new Promise(done => canvas.toBlob(done));
    return mm ? withResolution(file) : file;
  }

  // A layout program takes the size on paper from the chunk pHYs, which no browser writes. This one says 300 dpi.
  function withResolution(file) {
    const HEADER_BYTES = 33;
    const chunk = "00000009" + "70485973" + "00002e23" + "00002e23" + "01" + "78a53f76";
    const bytes = Uint8Array.from(chunk.match(/../g), pair => parseInt(pair, 16));
    return new Blob([file.slice(0, HEADER_BYTES), bytes, file.slice(HEADER_BYTES)], { type: file.type });
  }

  // --- text ----------------------------------------------------------------------------------------------------------

  // The rows of a drawing carry their data; those of a table are read as they stand.
  function rowsOf(figure) {
    if (isChart(figure)) return Chart.rows(Builder.view());
    const marked = all("[data-row]", figure.closest(figure.dataset.rowsIn ?? "figure"));
    if (marked.length) return marked.filter(row => !row.closest("[hidden]")).map(row => JSON.parse(row.dataset.row));
    const heads = all("thead th", figure).map(head => textOf(head));
    const fields = row => [...row.cells].map((cell, index) => [heads[index], textOf(cell, ".s")]);
    return all("tbody tr", figure).map(row => Object.fromEntries(fields(row)));
  }

  function csv(figure, { title }) {
    const assumption = noteOf(figure);
    const [source] = sourcesOf(figure);
    const dated = isChart(figure) && { date: Counts.data.day };
    const rows = rowsOf(figure).map(row => ({
      ...row,
      ...dated,
      ...(title && { "chart title": title }),
      ...(assumption && { assumption }),
      source,
    }));
    const columns = [...new Set(rows.flatMap(Object.keys))];
    return csvOf([columns, ...rows.map(row => columns.map(column => row[column]))]);
  }

  function citation(figure) {
    const { title, dateline, assumption } = metadata(figure);
    const what = `Formateur: “${title.replace(/(?<![.?])$/, ".")}”`;
    const record = `Record of ${$("[data-record-date]").dataset.recordDate}.`;
    const retrieved = page.dated && `Retrieved ${today()}.`;
    const licence = !hasOwnLicence(figure) && "Data: CC BY 4.0.";
    return joined(
      " ",
      what,
      `${dateline}.`,
      assumption,
      sourceLine(figure),
      record,
      retrieved,
      licence,
      address(figure),
    );
  }

  function embed(figure) {
    const frame = create("iframe", {
      src: address(figure, { embed: figure.id }),
      title: metadata(figure).title,
      height: 600,
    });
    frame.style = "width: 100%; min-width: 320px; max-width: 600px; border: 0";
    return frame.outerHTML + create("script", { async: true, src: new URL("embed.js", home) }).outerHTML;
  }

  // --- the form ------------------------------------------------------------------------------------------------------

  async function save(figure, format, options) {
    const vote = figure.matches(".counting") && $("#vote").value;
    const name = joined(" ", page.place, page.dated, vote || figure.id, metadata(figure).assumption && "assumed");
    const file = `${name.toLowerCase().replace(/[^\p{L}\d]+/gu, "-")}.${format.name}`;
    download(await format(figure, options), file);
    return [`Saved as ${file}`];
  }

  async function copyPicture(figure, options) {
    try {
      await navigator.clipboard.write([new ClipboardItem({ "image/png": png(figure, options) })]);
      return ["The picture is copied."];
    } catch {
      return ["This browser does not let the page copy a picture. Save it as PNG."];
    }
  }

  async function copy(text) {
    const isCopied = await navigator.clipboard?.writeText(text).then(
      () => true,
      () => false,
    );
    return [isCopied ? "Copied:" : "Copy this:", create("samp", {}, text)];
  }

  function createFields(figure) {
    const field = (label, tag, fields, ...children) => create("label", {}, label, create(tag, fields, ...children));
    const box = (label, fields) =>
      create("label", { className: "box" }, create("input", { type: "checkbox", ...fields }), label);
    const title = field("Title", "input", { name: "title", maxLength: 300, autocomplete: "off" });
    if (!isChart(figure)) return [title];
    return [
      title,
      field("Subtitle", "input", { name: "subtitle", maxLength: 300, autocomplete: "off" }),
      field(
        "Size",
        "select",
        { name: "size" },
        ...Object.entries(Chart.SIZES).map(([key, { label }]) => new Option(label, key)),
      ),
      box("Legend", { name: "hasLegend", checked: true }),
      box("Black and white", { name: "isGrey" }),
      field("Alt text", "textarea", { name: "alt", rows: 4 }),
    ];
  }

  function createActions(figure, options, status) {
    const failed = () => ["This browser could not make it."];
    const button = (text, act) =>
      create(
        "button",
        {
          onclick: async () => status.replaceChildren(...(await act().catch(failed))),
        },
        text,
      );
    return create(
      "div",
      { className: "formats" },
      ...[png, svg, csv].map(format => button(format.name.toUpperCase(), () => save(figure, format, options()))),
      button("Copy the picture", () => copyPicture(figure, options())),
      home && (!caveat || ($(".poll") && "portable" in figure.dataset)) && button("Embed", () => copy(embed(figure))),
      "portable" in figure.dataset && button("Link", () => copy(address(figure) || location.href)),
      button("Cite", () => copy(citation(figure))),
      hasOwnLicence(figure)
        ? create("span", {}, "Free to use with its source line.")
        : create("span", {}, "Free to use with credit. Data: ", create("a", { href: LICENCE }, "CC BY 4.0")),
    );
  }

  /** Return what the fields say until a reader types in them. */
  function defaultsOf(figure) {
    const { title } = metadata(figure);
    if (!isChart(figure)) return { title };
    const view = Builder.view();
    const subtitle = `${page.place}, ${page.dated}. ${view.subtitle}`;
    return { title, subtitle, alt: joined(" ", Chart.describe(view, subtitle), noteOf(figure)) };
  }

  function showPreview(image, drawing) {
    image.onload = ({ target }) => URL.revokeObjectURL(target.src);
    image.src = URL.createObjectURL(new Blob([drawing], { type: "image/svg+xml" }));
  }

  function createForm(figure, menu) {
    const status = create("p", { ariaLive: "polite" });
    const preview = isChart(figure) && create("img", { alt: "Preview of the chart" });
    const form = create("div", { className: "options" }, ...createFields(figure));
    const fields = all("[name]", form);
    const typed = new Set();
    const options = () =>
      Object.fromEntries(fields.map(field => [field.name, field.type === "checkbox" ? field.checked : field.value]));
    function refresh() {
      if (!menu.open) return;
      const defaults = defaultsOf(figure);
      for (const field of fields.filter(({ name }) => name in defaults && !typed.has(name)))
        field.value = defaults[field.name];
      if (preview) showPreview(preview, drawn(figure, options()));
    }
    form.oninput = ({ target }) => {
      typed.add(target.name);
      refresh();
    };
    document.addEventListener("shown", () => {
      status.replaceChildren(); // it was of another day or scenario
      refresh();
    });
    form.append(createActions(figure, options, status), status);
    menu.append(create("div", { className: "saving" }, form, preview));
    return refresh;
  }

  const refreshers = new Map();

  /** Fill in the form of a menu that has been opened, ready for a title to be typed. */
  function open(figure, menu) {
    if (!refreshers.has(menu)) refreshers.set(menu, createForm(figure, menu));
    refreshers.get(menu)();
    if (matchMedia("(pointer: coarse)").matches) return; // a phone's keyboard would hide the picture
    menu.querySelector("input").focus();
    menu.querySelector("input").select();
  }

  return { open };
})();
