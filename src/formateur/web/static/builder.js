"use strict";
/* The builder: a coalition, or any vote in the menu. Every control only writes the address (scenario.js), and the page
   shows what the address says. The rows of a coalition are those of the brief's key; a ballot's are made here. */
const Builder = (() => {
  /** @type {(id: string) => any} */
  const $ = id => document.getElementById(id);
  const all = (query, root) => [...root.querySelectorAll(query)];
  const { data, fill, joined, seatsOf } = Counts;
  const { text } = data;
  const MAX_UNFOLDED = 14; // rows
  const figure = $("seats");
  const picture = figure.querySelector(".hemicycle");
  const record = { drawing: picture.innerHTML, label: picture.ariaLabel, title: figure.dataset.title };
  const keyRows = new Map(all("[data-group]", figure).map(row => [row.dataset.group, row]));
  const pledges = new Map(all("[data-pledge]", figure).map(item => [item.dataset.pledge, item]));
  const ballotRows = new Map();
  let state;
  let settings;
  let view;

  function create(tag, fields, ...children) {
    const element = Object.assign(document.createElement(tag), fields);
    element.append(...children);
    return element;
  }

  // --- changes -------------------------------------------------------------------------------------------------------

  function open(fragment) {
    history.pushState(null, "", location.href.split("#")[0] + fragment);
    show();
  }

  const go = changes => open(Scenario.write({ ...state, ...changes }));
  const splitOf = group => settings.get(group.id) ?? Formulas.startOf(state.model, group);
  const mainChoice = split => Object.keys(split).reduce((a, b) => (split[b] > split[a] ? b : a));
  const choose = (group, choice) => set(group, { [choice]: seatsOf(state.model, group) });

  function set(group, split) {
    const { model } = state;
    const sheet = new Map(state.sheets.get(model.sheet));
    if (Counts.isSame(split, Formulas.startOf(model, group))) sheet.delete(group.id);
    else sheet.set(group.id, split);
    const { broken, atRisk } = Counts.count(model, sheet);
    const dropped = new Set([...broken, ...atRisk].filter(id => state.dropped.has(id)));
    go({ sheets: new Map(state.sheets).set(model.sheet, sheet), dropped });
  }

  // One tap adds a party or takes it out; the next takes that back.
  function toggle(group) {
    const { model } = state;
    const helps = choice => model.choices[choice].helps;
    const start = model.units[group.units[0]].start;
    const isIn = helps(mainChoice(splitOf(group)));
    choose(group, isIn === helps(start) ? model.offered.at(isIn ? -1 : 0) : start);
  }

  // The other choices give or take the difference, the largest first, so that a split always has the party's seats.
  function setShare(group, choice, wanted) {
    const { model } = state;
    const seats = seatsOf(model, group);
    const { [choice]: _, ...others } = splitOf(group);
    const number = Math.max(0, Math.min(Math.round(wanted) || 0, seats));
    const order = Object.keys(others).sort((a, b) => others[b] - others[a]);
    let excess = number + Formulas.seatsIn(others) - seats;
    for (const other of order) {
      const taken = Math.min(excess, others[other]);
      others[other] -= taken;
      excess -= taken;
    }
    const rest = model.vote && choice !== "undeclared" ? "undeclared" : model.choices[choice].opposite;
    set(group, Formulas.merge([others, { [choice]: number }, { [rest]: -excess }]));
  }

  // --- the rows ------------------------------------------------------------------------------------------------------

  /** Make the number in a row the button that shows the fields of a split. */
  function addSplitter(row, model, group) {
    const choices = new Set([...model.offered, ...Object.keys(Formulas.startOf(model, group))]);
    const fields = create("p", { className: "split only-js", hidden: true });
    const button = create("button", { className: "n", ariaExpanded: "false" });
    const field = choice =>
      create(
        "label",
        {},
        model.choices[choice].label,
        create("input", {
          type: "number",
          min: 0,
          name: choice,
          onchange: ({ target }) => setShare(group, choice, +target.value),
        }),
      );
    button.onclick = () => {
      if (!fields.children.length) fields.append(...[...choices].map(field));
      fields.hidden = !fields.hidden;
      button.ariaExpanded = !fields.hidden;
      showSplit(row, group);
    };
    row.querySelector(".n").replaceWith(button);
    row.append(fields);
  }

  function showSplit(row, group) {
    const seats = seatsOf(state.model, group);
    const split = splitOf(group);
    Object.assign(row.querySelector(".n"), {
      textContent: seats,
      ariaLabel: fill(text.split, { name: group.name, seats }),
    });
    for (const input of all(".split input", row)) Object.assign(input, { max: seats, value: split[input.name] ?? 0 });
    row.classList.toggle("assumed", settings.has(group.id));
  }

  function prepareKeyRow(model, group) {
    const row = keyRows.get(group.id);
    const position = row.querySelector(".state");
    Object.assign(group, { position: position.textContent, dotClass: row.querySelector(".dot").className });
    const select = create("select", { className: "only-js", onchange: () => choose(group, select.value) });
    const choices = new Set([...model.offered, model.units[group.units[0]].start]);
    select.append(...[...choices].map(choice => new Option(model.choices[choice].label, choice)));
    position.ariaHidden = true; // the list says it
    position.after(select);
    row.prepend(create("button", { className: "toggle only-js", onclick: () => toggle(group) }));
    addSplitter(row, model, group);
  }

  function showKeyRow(group) {
    const { model } = state;
    const row = keyRows.get(group.id);
    const split = splitOf(group);
    const isChanged = settings.size > 0;
    const shown = JSON.stringify([split, isChanged, group.name]);
    if (group.shown === shown) return; // touching a row makes the browser lay it out again
    group.shown = shown;
    row.hidden = !seatsOf(model, group);
    if (row.hidden) return;
    const choice = mainChoice(split);
    const { helps, side } = model.choices[choice];
    const isOwn = settings.has(group.id) || (isChanged && !group.position);
    row.querySelector(".party b").textContent = group.name;
    row.querySelector(".dot").className = isChanged ? `p dot ${model.styles[side]}` : group.dotClass;
    row.querySelector(".state").textContent = isOwn ? Counts.describeSplit(model, split) : group.position;
    Object.assign(row.querySelector(".toggle"), { ariaLabel: group.name, ariaPressed: helps });
    Object.assign(row.querySelector("select"), { ariaLabel: group.name, value: choice });
    showSplit(row, group);
  }

  function createBallotRow(model, group) {
    const row = $("ballot-row").content.firstElementChild.cloneNode(true);
    row.dataset.party = group.id;
    row.querySelector(".party b").textContent = row.querySelector(".stances").ariaLabel = group.name;
    row.querySelector(".dot").style.cssText = `--c:${group.color[0]};--d:${group.color[1]}`;
    for (const input of all(".stances input", row)) {
      Object.assign(input, { name: `choice-${group.id}`, onchange: () => choose(group, input.value) });
    }
    addSplitter(row, model, group);
    return row;
  }

  // The rows stay in their place, and keep the focus, while the choices change.
  function createBallotRows(model) {
    const groups = [...model.groups].sort((a, b) => seatsOf(model, b) - seatsOf(model, a));
    ballotRows.clear();
    for (const group of groups) ballotRows.set(group.id, createBallotRow(model, group));
    const rows = [...ballotRows.values()];
    const cut = rows.length > MAX_UNFOLDED + 2 ? MAX_UNFOLDED : rows.length;
    const [larger, smaller] = all(".key", $("ballot"));
    larger.replaceChildren(...rows.slice(0, cut));
    smaller.replaceChildren(...rows.slice(cut));
    smaller.parentNode.hidden = cut === rows.length;
  }

  function showBallotRow(group) {
    const { model } = state;
    const row = ballotRows.get(group.id);
    const split = splitOf(group);
    const choices = Object.keys(split);
    const basis = Counts.basisOf(model, group, settings);
    const checked = choices.length === 1 && choices[0];
    const detail = !model.offered.includes(checked) && Counts.describeSplit(model, split);
    row.querySelector("small").textContent = detail || data.ballot.basis[basis];
    row.querySelector(".dot").className = `p dot ${view.sides.find(side => side.choice === mainChoice(split)).style}`;
    row.querySelector(".chosen").textContent = detail ? "" : model.choices[checked].label;
    row.classList.toggle("presumed", ["presumed", "government"].includes(basis));
    for (const input of all(".stances input", row)) input.checked = input.value === checked;
    showSplit(row, group);
  }

  // --- a vote --------------------------------------------------------------------------------------------------------

  function createTab(ballot) {
    const onclick = () => go({ model: ballot, beside: ballot.sheet === state.model.sheet ? state.beside : new Map() });
    return create("button", { onclick }, create("b", {}, ballot.tab), create("small", {}));
  }

  function showBallot(previous) {
    const { model } = state;
    const { ballots } = model.vote;
    const settingsOf = ballot => Scenario.settingsOf(state, ballot);
    if (previous?.vote !== model.vote)
      $("ballots").replaceChildren(...(ballots.length > 1 ? ballots.map(createTab) : []));
    [...$("ballots").children].forEach((tab, index) => {
      tab.ariaPressed = ballots[index] === model;
      tab.lastChild.textContent = Counts.count(ballots[index], settingsOf(ballots[index])).tab;
    });
    const path = ({ text, verdict, note }) => create("li", {}, `${text} `, create("b", {}, verdict), ` ${note}`);
    $("paths").replaceChildren(...Counts.describePaths(model.vote, settingsOf).map(path));
    $("meaning").textContent = model.meaning;
    $("ballot-source").textContent = joined(" ", `${Counts.sourceLines(view)[0]}.`, view.doubts);
    if (previous !== model) createBallotRows(model);
    model.groups.forEach(showBallotRow);
  }

  // --- what it comes to ----------------------------------------------------------------------------------------------

  function describe(chosen, dropped = []) {
    const { model } = state;
    const nameOf = id => model.groups.find(group => group.id === id).name;
    const choices = [...chosen].map(([id, split]) => `${nameOf(id)}: ${Counts.describeSplit(model, split)}.`);
    const wordingOf = id => pledges.get(id).querySelector("span").textContent.trim();
    return joined(" ", ...choices, ...[...dropped].map(id => fill(text.dropped, { pledge: wordingOf(id) })));
  }

  function showPledges({ broken, undecided, atRisk }) {
    for (const [id, item] of pledges) {
      let list = undecided.includes(id) ? $("undecided").lastChild : $("unaffected");
      if (atRisk.includes(id)) list = $("at-risk").lastChild;
      if (broken.includes(id)) list = $("broken");
      if (item.parentNode !== list) list.append(item); // moving it would take the focus off its switch
      item.querySelector("input").checked = state.dropped.has(id);
    }
    $("at-risk").hidden = !atRisk.length;
    $("undecided").hidden = undecided.length === atRisk.length;
    $("undecided").querySelector("span").textContent = undecided.length - atRisk.length;
  }

  /** Return the totals of a ballot, each with the kind of dot that stands for it. */
  function keyOf({ view: { sides }, tally }) {
    return sides
      .filter(({ choice }) => tally[choice])
      .map(({ choice, style, label }) =>
        create("span", {}, create("i", { className: `dot ${style}` }), `${label}\u00a0${tally[choice]} `),
      );
  }

  function showOutcome(result) {
    const isGood = result.verdict === "passes" && !result.violations;
    $("outcome").className = isGood ? "go" : "stop";
    $("verdict").replaceChildren(result.sentence);
    if (result.violations) $("verdict").append(" ", create("a", { href: "#pledges", textContent: text.which }));
    $("tally").replaceChildren(
      settings.size ? `‡ ${text.assumption} ` : "",
      ...(state.model.vote ? keyOf(result) : [result.others]),
    );
    $("rule").textContent = result.rule;
    $("again").hidden = !Scenario.hasChoices(state);
    showPledges(result);
  }

  function showBeside() {
    $("scenarios").hidden = !state.beside.size;
    if (!state.beside.size) return;
    [
      [state.beside, new Set()],
      [settings, state.dropped],
    ].forEach(([chosen, dropped], index) => {
      const card = $("scenarios").children[index];
      const result = Counts.count(state.model, chosen, dropped);
      const svg = picture.cloneNode(true);
      const assuming = describe(chosen, dropped) || text.unchanged;
      Hemicycle.paint(svg, result.view, data.layouts[result.view.members]);
      svg.ariaLabel = result.sentence;
      card.querySelector("svg")?.remove();
      card.append(svg);
      card.querySelector("p").textContent = assuming;
      card.querySelector("h2").textContent = result.sentence;
      card.dataset.row = JSON.stringify({
        assuming,
        answer: result.sentence,
        number: result.total,
        needed: result.line,
      });
    });
    $("scenarios").dataset.assumption = joined(" ", text.assumption, view.doubts);
  }

  /** Order the rows of a poll by its seats, and return the view of its chamber. */
  function showPoll() {
    const { model } = state;
    const size = group => seatsOf(model, group);
    const seated = model.groups.filter(size);
    const sorted = [...seated].sort((a, b) => size(b) - size(a));
    const list = figure.querySelector(".key");
    // Only the server has checked that the poll gives these seats; here it is shown if it is nothing but shares.
    const poll = new URLSearchParams(location.search).get("if");
    const isShares = poll?.split(/, ?/).every(share => /^[^.:!?]{1,30} [\d.]+ ?%$/.test(share));
    const seats = sorted.map(group => `${group.name} ${size(group)}`).join(", ");
    if (list.dataset.seats !== seats) list.append(...sorted.map(group => keyRows.get(group.id)));
    list.dataset.seats = seats;
    figure.classList.toggle("ready", state.hasSeats);
    if (state.hasSeats && !data.seats) $("poll").textContent = isShares ? poll : seats;
    const slices = seated.map(group => ({ name: group.name, color: group.color, seats: size(group), position: "" }));
    return { ...data.chart, sides: [{ label: "", style: "solid", slices }], tone: "calm" };
  }

  function showPicture(result) {
    const polled = data.spare && showPoll();
    view = result?.view ?? polled ?? data.chart;
    picture.innerHTML = record.drawing;
    picture.parentNode.hidden = Boolean(state.model?.isUncountable);
    if (view !== data.chart && !picture.parentNode.hidden) Hemicycle.paint(picture, view, data.layouts[view.members]);
    picture.ariaLabel = result?.sentence ?? record.label;
  }

  function show() {
    const previous = state?.model;
    state = Scenario.read(location.hash);
    const { model, dropped } = state;
    const vote = model?.vote;
    settings = model ? Scenario.settingsOf(state, model) : new Map();
    const result = vote || settings.size ? Counts.count(model, settings, dropped) : null;
    showPicture(result);
    if (vote) showBallot(previous);
    else model?.groups.forEach(showKeyRow);
    if (result) showOutcome(result);
    showBeside();
    if ($("vote")) $("vote").value = vote?.id ?? "";
    $("outcome").hidden = $("pledges").hidden = !result;
    $("notice").textContent = joined(" ", $("notice").dataset.kept, ...state.notices);
    figure.classList.toggle("changed", settings.size > 0);
    figure.classList.toggle("counting", Boolean(vote));
    figure.dataset.title = result?.sentence ?? record.title;
    figure.dataset.assumption = settings.size ? `${text.assumption} ${describe(settings, dropped)}` : "";
    if (result && !data.spare) figure.dataset.key = "";
    else delete figure.dataset.key;
    document.body.dataset.hash = Scenario.write(state);
    document.dispatchEvent(new Event("shown"));
    if (vote && vote !== previous?.vote) bringIntoView();
  }

  function bringIntoView() {
    const box = picture.getBoundingClientRect();
    const isInView = box.top >= 0 && box.bottom < innerHeight * 0.6;
    const isEmbedded = window !== top; // it would scroll the page around it
    if (!isInView && !isEmbedded) ($("notice").textContent ? $("notice") : figure).scrollIntoView();
  }

  // --- the controls --------------------------------------------------------------------------------------------------

  for (const group of data.coalition?.groups ?? []) prepareKeyRow(data.coalition, group);
  $("vote")?.addEventListener("change", ({ target }) => open(target.value && `#vote=${target.value}`));
  const isDropped = id => pledges.get(id).querySelector("input").checked;
  $("pledges").onchange = () => go({ dropped: new Set([...pledges.keys()].filter(isDropped)) });
  $("reset").onclick = () => go({ sheets: new Map(), beside: new Map(), dropped: new Set() });
  $("keep").onclick = () => go({ sheets: new Map(), beside: settings, dropped: new Set() });
  $("alone").onclick = () => go({ beside: new Map() });
  for (const preset of all("a.preset", document)) {
    preset.onclick = event => {
      event.preventDefault();
      const wanted = Scenario.read(preset.hash);
      open(Scenario.write(wanted.model === state.model ? { ...wanted, beside: state.beside } : wanted));
      if (figure.contains(preset)) $("vote").focus({ preventScroll: true });
      else (state.model.vote ? figure : figure.firstElementChild).scrollIntoView();
    };
  }
  addEventListener("popstate", show);
  document.documentElement.classList.add("js");
  show();
  return { view: () => view };
})();
