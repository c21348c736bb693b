"use strict";
/* The coalition builder. Every control only writes the address, and the page shows what the address says: so Back
   undoes, and a link holds everything. The model, its wording and the angles of the picture come from builder_data.py.

   #set=shas:for,likud:against:3 & drop=a-pledge & beside=shas:for & seats=spd:120,volt:40:Volt
   A link also says on which day it was made, about which vote, and what the count was: on=… & about=… & was=… */
(() => {
  const $ = id => document.getElementById(id), all = (query, root) => [...root.querySelectorAll(query)];
  if (!$("builder")) return;
  const model = JSON.parse($("builder").textContent), { text } = model;
  const figure = $("seats"), picture = figure.querySelector(".hemicycle");
  const record = { drawing: picture.innerHTML, label: picture.ariaLabel, title: figure.dataset.title };
  const dots = all(".seats path", picture).flatMap(path => path.getAttribute("d").match(/M[^M]+/g));
  const rows = new Map(all("[data-group]", figure).map(row => [row.dataset.group, row]));
  const pledges = new Map(all("[data-pledge]", figure).map(item => [item.dataset.pledge, item]));
  const groups = new Map(model.groups.map(group => [group.id, group]));
  let scenario, notices;

  const fill = (template, values) => template.replace(/\[(\w+)\]/g, (_, name) => values[name]);
  // Anybody can write an address, so little of it is repeated: it must not pass for what the page says.
  const clip = value => `${value}`.replace(/^(.{30}).+/su, "$1…");
  const clipAll = values => Object.fromEntries(Object.entries(values).map(([key, value]) => [key, clip(value)]));
  const notify = (kind, values = {}) => notices.push(fill(text.notices[kind], clipAll(values)));
  const longDate = day => new Date(day).toLocaleDateString("en-GB", { dateStyle: "long", timeZone: "UTC" });
  const create = (tag, fields) => Object.assign(document.createElement(tag), fields);
  const seatsOf = group => group.units.reduce((seats, unit) => seats + model.units[unit].seats, 0);
  const settingOf = group => scenario.settings.get(group.id) ?? { choice: group.start, rebels: 0 };

  // One tap asks for the same outcome several times.
  let latest = {};
  function outcomeOf(settings) {
    const key = JSON.stringify([[...settings], model.spare && model.units]);
    if (latest.key !== key) latest = { key, outcome: Formulas.outcome(model, settings) };
    return { ...latest.outcome };
  }

  // --- the address ---------------------------------------------------------------------------------------------------

  const items = list => (list ?? "").split(",").filter(Boolean).map(item => item.split(":"));

  function readSettings(list) {
    const settings = new Map();
    for (const [id, choice, number = 0] of items(list)) {
      const group = groups.get(id), name = group?.name ?? id;
      let rebels = Number(number);
      if (!group || !seatsOf(group)) notify("party", { name });
      else if (![...model.offered, group.start].includes(choice)) notify("choice", { name: choice });
      else if (choice === group.start && !number) notify("same", { name });
      else {
        if (!Number.isInteger(rebels) || rebels < 0 || rebels > seatsOf(group)) {
          notify("rebels", { name, rebels: number });
          rebels = 0;
        }
        if (choice !== group.start || rebels) settings.set(id, { choice, rebels });
      }
    }
    return settings;
  }

  const writeSettings = settings => [...settings]
    .map(([id, { choice, rebels }]) => [id, choice, rebels].filter(Boolean).join(":")).join(",");

  function rename(group, name) {
    const row = rows.get(group.id);
    row.querySelector(".party b").textContent = group.name = name;
    for (const control of all(":scope > button, select", row)) control.ariaLabel = name;
    [...$("rebel-group").options].find(option => option.value === group.id).text = name;
  }

  // A party's seats go to those who act as one, not to its dissenters.
  function unitOf(id) {
    const units = model.units.filter(({ party }) => party === id);
    return units.find(unit => !unit.isIndividual) ?? units[0];
  }

  // On the page of a poll, the seats are the address's too. Return whether they fit the chamber.
  function readSeats(list) {
    const parties = items(list), spare = [...model.spare];
    const total = parties.reduce((sum, [, seats]) => sum + (/^\d+$/.test(seats) ? +seats : NaN), 0);
    for (const unit of model.units) unit.seats = 0;
    for (const [id, seats, name] of total === dots.length ? parties : []) {
      let unit = unitOf(id);
      if (!unit && spare.length) {
        const group = groups.get(spare.shift());
        unit = model.units[group.units[0]];
        rename(group, clip(name ?? id));
      }
      (unit ?? unitOf(model.rest)).seats += +seats;
    }
    if (parties.length && total !== dots.length) notify("seats", { then: total || "no number", now: dots.length });
    return total === dots.length;
  }

  function readAddress() {
    const address = new URLSearchParams(location.hash.slice(1));
    const isOtherVote = address.has("about") && address.get("about") !== model.subject;
    const day = address.get("on");
    notices = [];
    if (day && day !== model.day && Date.parse(day)) notify("older", { then: longDate(day), now: longDate(model.day) });
    if (isOtherVote) notify("subject");
    const seats = model.spare && (model.seats ?? address.get("seats"));  // the server has counted them itself
    const hasSeats = !model.spare || readSeats(seats);
    const read = key => readSettings(isOtherVote || !hasSeats ? "" : address.get(key));
    const dropped = items(address.get("drop")).map(([id]) => id);
    if (!isOtherVote && !dropped.every(id => pledges.has(id))) notify("pledge");
    scenario = {
      seats,
      hasSeats,
      settings: read("set"),
      beside: read("beside"),
      dropped: new Set(dropped.filter(id => pledges.has(id))),
    };
    const { total } = outcomeOf(scenario.settings), then = address.get("was");
    if (/^\d+$/.test(then) && !isOtherVote && hasSeats && +then !== total) notify("count", { then, now: total });
  }

  function writeAddress({ seats, settings, beside, dropped }) {
    const fields = { seats, set: writeSettings(settings), drop: [...dropped].join(), beside: writeSettings(beside) };
    if (settings.size || beside.size) {
      Object.assign(fields, { on: model.day, about: model.subject, was: outcomeOf(settings).total });
    }
    const address = new URLSearchParams(Object.entries(fields).filter(([, value]) => value));
    return `${address}`.replaceAll("%3A", ":").replaceAll("%2C", ",").replace(/^./, "#$&");
  }

  function go(changes) {
    history.pushState(null, "", location.href.split("#")[0] + writeAddress({ ...scenario, ...changes }));
    show();
  }

  function set(group, change) {
    const settings = new Map(scenario.settings), setting = { ...settingOf(group), ...change };
    if (setting.choice === group.start && !setting.rebels) settings.delete(group.id);
    else settings.set(group.id, setting);
    const { broken, atRisk } = outcomeOf(settings);
    go({ settings, dropped: new Set([...broken, ...atRisk].filter(id => scenario.dropped.has(id))) });
  }

  // --- the picture ---------------------------------------------------------------------------------------------------

  function paintSeats(svg, { assignment }) {
    const free = [...dots], paths = [];
    const path = (className, style, seats, name) => {
      const element = document.createElementNS(svg.namespaceURI, "path");
      const fields = { class: className, style, d: free.splice(0, seats).join("") };
      for (const [key, value] of Object.entries(fields)) element.setAttribute(key, value);
      if (name) element.appendChild(document.createElementNS(svg.namespaceURI, "title")).append(`${name}: ${seats}`);
      if (seats) paths.push(element);
    };
    model.styles.forEach((style, side) => {
      for (const group of model.groups) {
        const here = group.units.flatMap(unit => Object.entries(assignment[unit]))
          .filter(([choice]) => model.choices[choice].side === side);
        path(`p ${style}`, group.style, here.reduce((sum, [, seats]) => sum + seats, 0), group.name);
      }
    });
    path("remaining", "", free.length);
    svg.querySelector(".seats").replaceChildren(...paths);
  }

  function paintLine(svg, outcome) {
    const part = query => svg.querySelector(query), angle = seats => model.angles[Math.min(seats, dots.length)];
    const [low, high] = [angle(outcome.line ?? 0), angle(outcome.total)].sort((a, b) => a - b);
    const length = +part(".rim").getAttribute("stroke-dasharray").split(" ").pop();
    const dashes = (from, to) => [0, from * length / 180, (to - from) * length / 180, length].join(" ");
    const tone = { passes: "go", open: "calm", later: "calm" }[outcome.verdict] ?? "stop";
    part(".threshold").setAttribute("display", outcome.line ? "inline" : "none");
    part(".rim").setAttribute("stroke-dasharray", dashes(0, low));
    part(".gap").setAttribute("stroke-dasharray", dashes(low, high));
    part(".gap").setAttribute("class", `gap ${tone}`);
    const turned = part(".line").getAttribute("transform").replace(/\(\S+/, `(${angle(outcome.line ?? 0) - 90}`);
    part(".line").setAttribute("transform", turned);
    part(".needed").textContent = model.line?.label ?? fill(model.lineLabel, outcome);
    part(".big").textContent = outcome.total;
    part(".mid").textContent = text.caption;
    part(".margin").textContent = fill(text.labels[outcome.verdict], outcome);
    part(".margin").setAttribute("class", `margin ${tone}`);
  }

  // --- the text ------------------------------------------------------------------------------------------------------

  function evaluate(settings, dropped = new Set()) {
    const outcome = outcomeOf(settings);
    const violated = [...outcome.broken, ...outcome.atRisk].filter(id => !dropped.has(id));
    const certain = violated.filter(id => outcome.broken.includes(id) && !model.inferred.includes(id));
    const [ifFailing, ifPassing] = certain.length ? text.breaks[certain.length] : text.mayBreak[violated.length];
    const breaks = outcome.verdict === "passes" ? ifPassing : ifFailing;
    const sentence = `${outcome.total} ${text.counted}: ${text.verdicts[outcome.verdict]}${breaks}.`;
    outcome.gap = Math.abs(outcome.line - outcome.total);
    return { ...outcome, violations: violated.length, sentence: fill(sentence, outcome) };
  }

  function describe(settings, dropped = []) {
    const choices = [...settings].flatMap(([id, { choice, rebels }]) => {
      const { name, start } = groups.get(id);
      const move = choice !== start && `${name}: ${model.choices[choice].label}.`;
      return [move, rebels && fill(text.rebels, { name, rebels })];
    });
    const wordingOf = id => pledges.get(id).querySelector("span").textContent.trim();
    const givenUp = [...dropped].map(id => fill(text.dropped, { pledge: wordingOf(id) }));
    return [...choices, ...givenUp].filter(Boolean).join(" ");
  }

  const describeOthers = ({ tally }) => Object.entries(model.choices)
    .filter(([choice, { isCounted }]) => tally[choice] && !isCounted)
    .map(([choice, { label }]) => `${label}\u00a0${tally[choice]}`).join(" · ");

  function showRow(group) {
    const row = rows.get(group.id), { choice, rebels } = settingOf(group);
    const { label, helps, side } = model.choices[choice];
    const isMoved = choice !== group.start, isChanged = scenario.settings.size > 0;
    const position = isMoved || (isChanged && !group.position) ? label : group.position;
    const state = [choice, rebels, seatsOf(group), isChanged, group.name].join();
    if (group.shown === state) return;  // touching a row makes the browser lay it out again
    group.shown = state;
    row.hidden = !seatsOf(group);
    row.classList.toggle("assumed", scenario.settings.has(group.id));
    row.querySelector(".dot").className = isChanged ? `p dot ${model.styles[side]}` : group.dotClass;
    row.querySelector(".n").textContent = seatsOf(group) + (rebels ? ` − ${rebels}` : "");
    row.querySelector(".state").textContent = position;
    row.querySelector("button").ariaPressed = helps;
    row.querySelector("select").value = choice;
    const assumed = isChanged ? { rebels, "is assumed": scenario.settings.has(group.id) } : {};
    row.dataset.row = JSON.stringify({ name: group.name, seats: seatsOf(group), position, ...assumed });
  }

  function showPledges({ broken, undecided, atRisk }) {
    for (const [id, item] of pledges) {
      let list = undecided.includes(id) ? $("undecided").lastChild : $("unaffected");
      if (atRisk.includes(id)) list = $("at-risk").lastChild;
      if (broken.includes(id)) list = $("broken");
      if (item.parentNode !== list) list.append(item);  // moving it would take the focus off its switch
      item.querySelector("input").checked = scenario.dropped.has(id);
    }
    $("at-risk").hidden = !atRisk.length;
    $("undecided").hidden = undecided.length === atRisk.length;
    $("undecided").querySelector("span").textContent = undecided.length - atRisk.length;
  }

  function showBeside() {
    $("scenarios").hidden = !scenario.beside.size;
    if (!scenario.beside.size) return;
    [[scenario.beside, new Set()], [scenario.settings, scenario.dropped]].forEach(([settings, dropped], index) => {
      const card = $("scenarios").children[index], outcome = evaluate(settings, dropped), svg = picture.cloneNode(true);
      const assuming = describe(settings, dropped) || text.unchanged;
      paintSeats(svg, outcome);
      paintLine(svg, outcome);
      svg.ariaLabel = outcome.sentence;
      card.querySelector("svg")?.remove();
      card.append(svg);
      card.querySelector("p").textContent = assuming;
      card.querySelector("h2").textContent = outcome.sentence;
      const { sentence: answer, total: number, line: needed } = outcome;
      card.dataset.row = JSON.stringify({ assuming, answer, number, needed });
    });
    $("scenarios").dataset.assumption = text.assumption;
  }

  function showPoll(outcome) {
    const sorted = model.groups.filter(seatsOf).sort((a, b) => seatsOf(b) - seatsOf(a));
    const seats = sorted.map(group => `${group.name} ${seatsOf(group)}`).join(", ");
    // Only the server has checked that the poll gives these seats; here it is shown if it is nothing but shares.
    const poll = new URLSearchParams(location.search).get("if");
    const isShares = poll?.split(/, ?/).every(share => /^[^.:!?]{1,30} [\d.]+ ?%$/.test(share));
    figure.querySelector(".key").append(...sorted.map(group => rows.get(group.id)));
    figure.classList.toggle("ready", scenario.hasSeats);
    if (scenario.hasSeats && !model.seats) $("poll").textContent = isShares ? poll : seats;
    if (scenario.settings.size) return;
    const seated = model.units.map(({ seats }) => ({ [model.offered[0]]: seats }));
    paintSeats(picture, { ...outcome, assignment: seated });
  }

  function show() {
    readAddress();
    const { settings, dropped } = scenario, outcome = evaluate(settings, dropped), isChanged = settings.size > 0;
    if (isChanged) {
      paintSeats(picture, outcome);
      paintLine(picture, outcome);
    } else {
      picture.innerHTML = record.drawing;
    }
    picture.ariaLabel = isChanged ? outcome.sentence : record.label;
    model.groups.forEach(showRow);
    showPledges(outcome);
    showBeside();
    showStepper();
    if (model.spare) showPoll(outcome);
    $("outcome").hidden = $("pledges").hidden = !isChanged;
    $("outcome").className = outcome.verdict === "passes" && !outcome.violations ? "go" : "stop";
    $("verdict").replaceChildren(outcome.sentence);
    if (outcome.violations) $("verdict").append(" ", create("a", { href: "#pledges", textContent: text.which }));
    $("tally").textContent = `‡ ${text.assumption} ${describeOthers(outcome)}`;
    $("notice").textContent = [$("notice").dataset.kept, ...notices].filter(Boolean).join(" ");
    figure.classList.toggle("changed", isChanged);
    figure.dataset.title = isChanged ? outcome.sentence : record.title;
    figure.dataset.assumption = isChanged ? `${text.assumption} ${describe(settings, dropped)}` : "";
    if (isChanged && !model.spare) figure.dataset.key = "";
    else delete figure.dataset.key;
    document.body.dataset.hash = writeAddress(scenario);
    document.dispatchEvent(new Event("shown"));
  }

  // --- the controls --------------------------------------------------------------------------------------------------

  const rebelGroup = () => groups.get($("rebel-group").value);

  function showStepper() {
    for (const option of model.spare ? $("rebel-group").options : []) {
      option.hidden = option.disabled = !seatsOf(groups.get(option.value));
    }
    if (!seatsOf(rebelGroup())) $("rebel-group").value = (model.groups.find(seatsOf) ?? rebelGroup()).id;
    const { rebels } = settingOf(rebelGroup());
    Object.assign($("rebels"), { value: rebels, max: seatsOf(rebelGroup()) });
  }

  function setRebels(number) {
    set(rebelGroup(), { rebels: Math.max(0, Math.min(Math.round(number) || 0, seatsOf(rebelGroup()))) });
  }

  // One tap adds a party or takes it out; the next takes that back.
  function toggle(group) {
    const helps = choice => model.choices[choice].helps, isIn = helps(settingOf(group).choice);
    const choice = isIn === helps(group.start) ? model.offered.at(isIn ? -1 : 0) : group.start;
    set(group, { choice, rebels: 0 });
  }

  for (const group of model.groups) {
    const row = rows.get(group.id), state = row.querySelector(".state");
    Object.assign(group, { position: state.textContent, dotClass: row.querySelector(".dot").className });
    const select = create("select", { className: "only-js", ariaLabel: group.name });
    const choices = new Set([...model.offered, group.start]);
    select.append(...[...choices].map(choice => new Option(model.choices[choice].label, choice)));
    select.onchange = () => set(group, { choice: select.value });
    state.ariaHidden = true;  // the list says it
    state.after(select);
    row.prepend(create("button", { className: "only-js", ariaLabel: group.name, onclick: () => toggle(group) }));
  }
  const isAlly = group => model.choices[group.start].helps;
  const largestFirst = [...model.groups].sort((a, b) => isAlly(b) - isAlly(a) || seatsOf(b) - seatsOf(a));
  $("rebel-group").append(...largestFirst.map(group => new Option(group.name, group.id)));
  $("rebel-group").onchange = showStepper;
  $("rebels").onchange = () => setRebels(+$("rebels").value);
  $("fewer").onclick = () => setRebels(settingOf(rebelGroup()).rebels - 1);
  $("more").onclick = () => setRebels(settingOf(rebelGroup()).rebels + 1);
  const isDropped = id => pledges.get(id).querySelector("input").checked;
  $("pledges").onchange = () => go({ dropped: new Set([...pledges.keys()].filter(isDropped)) });
  $("reset").onclick = () => go({ settings: new Map(), beside: new Map(), dropped: new Set() });
  $("keep").onclick = () => go({ settings: new Map(), beside: scenario.settings, dropped: new Set() });
  $("alone").onclick = () => go({ beside: new Map() });
  for (const preset of all("a.preset", document)) {
    preset.onclick = event => {
      event.preventDefault();
      go({ settings: readSettings(new URLSearchParams(preset.hash.slice(1)).get("set")), dropped: new Set() });
      if (!figure.contains(preset)) figure.firstElementChild.scrollIntoView();
    };
  }
  addEventListener("popstate", show);
  document.documentElement.classList.add("js");
  show();
})();
