"use strict";
/* "My countries" on the home page: the reader's own choice, or that in an address such as #mine=france,spain.
   A choice from an address stays there, also when it is changed, until the reader asks to keep it. */
const MyCountries = (() => {
  const $ = query => document.querySelector(query);
  const panel = $("#mine");
  const menu = $("#mine select");
  const reports = JSON.parse(panel.dataset.reports ?? "{}"); // only a server has them
  const names = new Map();
  let ids = [];
  let isInAddress = false;
  let rows;

  function create(tag, fields, ...children) {
    const element = Object.assign(document.createElement(tag), fields);
    element.append(...children.filter(Boolean));
    return element;
  }

  // --- the choice ----------------------------------------------------------------------------------------------------

  const address = () => `#mine=${ids.join(",")}`;
  const say = text => ($("#mine-status").textContent = text);

  function readChoice() {
    const linked = new URLSearchParams(location.hash.slice(1)).get("mine");
    const own = Stars.read();
    const asked = linked ? Stars.parse(linked) : (own ?? ids);
    const unknown = asked.filter(id => !names.has(id));
    ids = asked.filter(id => names.has(id));
    isInAddress = Boolean(linked) && String(ids) !== String(own);
    say(unknown.length ? `Ignored, as not on record: ${unknown.map(id => `“${id}”`).join(", ")}.` : "");
    if (asked.length || linked !== null) panel.open = true;
    draw();
  }

  function choose(chosen, sentence) {
    const isKept = !isInAddress && Stars.save(chosen);
    ids = chosen;
    isInAddress = !isKept;
    history.replaceState(null, "", isKept ? location.pathname : address());
    say(isKept || Stars.read() ? sentence : `${sentence} This browser keeps nothing, so bookmark this address.`);
    draw();
  }

  function leaveLink(added, sentence) {
    isInAddress = false;
    choose(
      [...new Set([...Stars.read(), ...added])].filter(id => names.has(id)),
      sentence,
    );
    $("#mine summary").focus();
  }

  function remove(id) {
    choose(
      ids.filter(other => other !== id),
      `${names.get(id)} was removed.`,
    );
    $("#mine summary").focus({ preventScroll: true });
  }

  async function copyLink() {
    const link = new URL(address(), location.href).href;
    try {
      await navigator.clipboard.writeText(link);
      say(`Copied: ${link}`);
    } catch {
      say(`Copy this link: ${link}`);
    }
  }

  // --- the table -----------------------------------------------------------------------------------------------------

  const small = (...children) => create("small", {}, ...children);
  const ownMark = ({ isAssumed }) => isAssumed && create("em", {}, " From your own events.");
  const dated = (item, note) => create("p", {}, small(item.when, note), item.text, ownMark(item));
  const links = hrefs =>
    create("ul", {}, ...Object.entries(hrefs).map(([text, href]) => create("li", {}, create("a", { href }, text))));

  function due({ dates }) {
    const passed = dates.find(item => Clock.hasPassed(item.day));
    const next = dates.find(item => !Clock.hasPassed(item.day));
    const note = create("b", { className: "passed" }, " has passed; outcome not on record");
    return dates.length ? [passed && dated(passed, note), next && dated(next)] : [small("No date is on record.")];
  }

  function newerReports(id) {
    const text = reports[id] === 1 ? "One newer report" : `${reports[id]} newer reports`;
    return (
      reports[id] &&
      create("p", { className: "reported" }, create("a", { href: "inbox.html" }, text), ", not yet checked")
    );
  }

  function line(id) {
    const row = rows[id];
    const heads = panel.querySelectorAll("thead th");
    const cells = [
      [row.leader ?? "Not on record", small(row.standing, ownMark(row))],
      [row.lastEvent ? dated(row.lastEvent) : small("No event is on record."), newerReports(id)],
      due(row),
      [Object.keys(row.votes).length ? links(row.votes) : small("No rule is on record.")],
    ].map(children => create("td", {}, ...children));
    // A phone shows no heads above.
    for (const [index, cell] of cells.entries()) cell.dataset.head = heads[index + 1].textContent;
    return create(
      "tr",
      {},
      create(
        "th",
        { scope: "row" },
        create("a", { href: `${id}.html` }, row.name),
        create("button", { ariaLabel: `Remove ${row.name}`, title: "Remove", onclick: () => remove(id) }, "×"),
        small(`${row.asOf.when} ${Clock.age(row.asOf.day)}`),
        links(row.feeds),
      ),
      ...cells,
    );
  }

  function draw() {
    const isEmpty = !ids.length;
    $("#mine-linked").hidden = !(isInAddress && Stars.read());
    $("#mine-empty").hidden = !isEmpty;
    $("#mine-copy").hidden = isEmpty;
    $("#mine table").hidden = isEmpty || !rows;
    for (const link of panel.querySelectorAll("#mine-update, #mine-briefing")) {
      Object.assign(link, { hidden: isEmpty, search: ids.map(id => `place=${id}`).join("&") });
    }
    if (rows) $("#mine tbody").replaceChildren(...ids.map(line));
    else if (!isEmpty) loadRows();
  }

  function loadRows() {
    const src = "country-rows.js";
    const onerror = () => say("The table could not be loaded. Reload the page.");
    if (!$(`script[src="${src}"]`)) document.head.append(create("script", { src, onerror }));
  }

  /** Take the rows from their script. */
  function add(loaded) {
    rows = loaded;
    draw();
  }

  // The page lists every polity already, so the menu needs no data.
  for (const link of document.querySelectorAll(".place > a, .roll a")) {
    names.set(link.getAttribute("href").replace(".html", ""), link.textContent);
  }
  for (const [id, name] of [...names].sort((a, b) => a[1].localeCompare(b[1], "en"))) menu.add(new Option(name, id));
  menu.form.onsubmit = event => {
    event.preventDefault();
    choose([...new Set([...ids, menu.value])], `${names.get(menu.value)} was added.`);
    menu.value = "";
  };
  $("#mine-keep").onclick = () => leaveLink(ids, "They were added to your countries.");
  $("#mine-back").onclick = () => leaveLink([], "");
  $("#mine-copy").onclick = copyLink;
  addEventListener("hashchange", readChoice);
  Stars.watch(readChoice);
  panel.hidden = false;
  return { add };
})();
