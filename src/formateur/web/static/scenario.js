"use strict";
/* The builder's state, which is all in the address: so Back undoes, and a link holds everything.

   #vote=budget & in=senate_bill & set=ps:abstains,lr:30-for:16-against & set2=… & drop=a-pledge & beside=ps:for
   Each sheet of a vote has its own choices: `set` is the first chamber's. `vote` also names a coalition's builder.
   A link also says on which day it was made, about which vote, and what the count was: on=… & about=… & was=…
   On the page of a poll it has the seats: seats=spd:120,volt:40:Volt */
const Scenario = (() => {
  const { data, menu, modelOf, fill, seatsOf, isSame } = Counts;
  let notices;

  // Anybody can write an address, so little of it is repeated: it must not pass for what the page says.
  const clip = value => `${value}`.replace(/^(.{30}).+/su, "$1…");
  const clipAll = values => Object.fromEntries(Object.entries(values).map(([key, value]) => [key, clip(value)]));
  const notify = (kind, values = {}) => notices.push(fill(data.text.notices[kind], clipAll(values)));
  const longDate = day => new Date(day).toLocaleDateString("en-GB", { dateStyle: "long", timeZone: "UTC" });
  const items = list =>
    (list ?? "")
      .split(",")
      .filter(Boolean)
      .map(item => item.split(":"));
  const modelsOf = model => model.vote.ballots;

  const hasChoices = ({ sheets, beside }) => [beside, ...sheets.values()].some(settings => settings.size);

  /** Return the choices for a model in which they differ from its record; the rounds of a sheet may start differently. */
  function settingsOf({ sheets }, model) {
    const groups = new Map(model.groups.map(group => [group.id, group]));
    return new Map(
      [...(sheets.get(model.sheet) ?? [])].filter(
        ([id, split]) => !isSame(split, Formulas.startOf(model, groups.get(id))),
      ),
    );
  }

  // --- reading -------------------------------------------------------------------------------------------------------

  /** Return the pairs of choice and number in "for", or in "25-for:43-against". */
  function readShares(parts, seats) {
    if (/^\d+-/.test(parts[0])) return parts.map(part => [part.replace(/^\d+-/, ""), parseInt(part, 10)]);
    return [[parts.join(":"), seats]];
  }

  function readSplit(model, group, parts) {
    const seats = seatsOf(model, group);
    const shares = readShares(parts, seats);
    const offered = [...model.offered, ...Object.keys(Formulas.startOf(model, group))];
    const allowed = model.isCoalition ? offered : Object.keys(model.choices);
    const unknown = shares.find(([choice]) => !allowed.includes(choice));
    if (unknown) return void notify("choice", { name: unknown[0] });
    const split = Formulas.merge(shares.map(([choice, number]) => ({ [choice]: number })));
    const isWhole = shares.every(([, number]) => Number.isInteger(number) && number >= 0);
    return isWhole && Formulas.seatsIn(split) === seats ? split : void notify("split", { name: group.name, seats });
  }

  function readSettings(model, list) {
    const settings = new Map();
    const rounds = modelsOf(model).filter(other => other.sheet === model.sheet);
    for (const [id, ...parts] of items(list)) {
      const group = model.groups.find(other => other.id === id && seatsOf(model, other));
      if (!group) notify("party", { name: id });
      const split = group && readSplit(model, group, parts);
      if (!split) continue;
      if (rounds.every(round => isSame(split, Formulas.startOf(round, group)))) notify("same", { name: group.name });
      else settings.set(id, split);
    }
    return settings;
  }

  // A party's seats go to those who act as one, not to its dissenters.
  function unitOf(id) {
    const units = modelOf(data.awaited).units.filter(({ party }) => party === id);
    return units.find(unit => !unit.isIndividual) ?? units[0];
  }

  /** Give the coalition the seats of a poll, and return whether they fit the chamber. */
  function readSeats(list) {
    const model = modelOf(data.awaited);
    const parties = items(list);
    const spare = [...data.spare];
    const total = parties.reduce((sum, [, seats]) => sum + (/^\d+$/.test(seats) ? +seats : NaN), 0);
    for (const unit of model.units) unit.seats = 0;
    for (const [id, seats, name] of total === model.members ? parties : []) {
      let unit = unitOf(id);
      if (!unit && spare.length) {
        const spareId = spare.shift();
        const group = model.groups.find(other => other.id === spareId);
        unit = model.units[group.units[0]];
        group.name = clip(name ?? id);
      }
      (unit ?? unitOf(data.rest)).seats += +seats;
    }
    if (parties.length && total !== model.members)
      notify("seats", { before: total || "no number", now: model.members });
    return total === model.members;
  }

  /** Return the ballot that an address names; undefined for an unknown vote, and null if it names none. */
  function readBallot(address) {
    const isSet = address.has("set") || address.has("beside");
    const id = address.get("vote") ?? (isSet ? data.awaited : null);
    if (id === null) return null;
    const vote = menu.find(other => other.id === id);
    if (!vote) return void notify("vote", { name: id });
    const named = vote.ballots.find(ballot => ballot.id === address.get("in"));
    if (address.has("in") && !named) notify("ballot", { name: address.get("in") });
    return named ?? vote.ballots.find(ballot => ballot.id === vote.first);
  }

  function readChoices(state, address) {
    const { model } = state;
    const sheets = new Map(modelsOf(model).map(other => [other.sheet, other]));
    for (const [sheet, other] of sheets) state.sheets.set(sheet, readSettings(other, address.get(sheet)));
    state.beside = readSettings(model, address.get("beside"));
    const dropped = items(address.get("drop")).map(([id]) => id);
    const isKnown = id => modelsOf(model).some(other => Object.hasOwn(other.breaches, id));
    if (!dropped.every(isKnown)) notify("pledge");
    state.dropped = new Set(dropped.filter(isKnown));
    const { total } = Counts.count(model, settingsOf(state, model));
    const then = address.get("was");
    if (/^\d+$/.test(then) && +then !== total) notify("count", { before: then, now: total });
  }

  /** Return the state that a fragment gives, with `notices` on what it had to ignore. Its `model` may be null. */
  function read(fragment) {
    const address = new URLSearchParams(fragment.slice(1));
    const day = address.get("on");
    notices = [];
    if (day && day !== data.day && Date.parse(day)) notify("older", { before: longDate(day), now: longDate(data.day) });
    const ballot = readBallot(address);
    const model = ballot ?? null;
    const seats = data.spare && (data.seats ?? address.get("seats")); // the server has counted them itself
    const hasSeats = !data.spare || readSeats(seats);
    const state = { model, seats, hasSeats, sheets: new Map(), beside: new Map(), dropped: new Set(), notices };
    const about = address.get("about") ?? model?.subject;
    if (ballot === undefined || !hasSeats) return { ...state, model: null };
    if (about !== model?.subject || (!model && address.has("set"))) notify("subject");
    else if (model) readChoices(state, address);
    // A coalition of which nothing is left gives way to the record's own count.
    if (model?.isCoalition && notices.length && !hasChoices(state)) state.model = null;
    return state;
  }

  // --- writing -------------------------------------------------------------------------------------------------------

  function writeSplit(split) {
    const shares = Object.entries(split);
    return shares.length === 1 ? shares[0][0] : shares.map(([choice, seats]) => `${seats}-${choice}`).join(":");
  }

  const writeSettings = settings => [...settings].map(([id, split]) => `${id}:${writeSplit(split)}`).join(",");

  /** Return the fragment for a state; empty for the record. */
  function write(state) {
    const { model, seats, sheets, beside, dropped } = state;
    const vote = model?.vote;
    const fields = { seats, vote: vote?.id, in: vote && model.id !== vote.first && model.id };
    for (const [sheet, settings] of sheets) fields[sheet] = writeSettings(settings);
    Object.assign(fields, { drop: [...dropped].join(), beside: writeSettings(beside) });
    if (hasChoices(state)) {
      Object.assign(fields, {
        on: data.day,
        about: model.subject,
        was: Counts.count(model, settingsOf(state, model)).total,
      });
    }
    const address = new URLSearchParams(Object.entries(fields).filter(([, value]) => value));
    return `${address}`.replaceAll("%3A", ":").replaceAll("%2C", ",").replace(/^./, "#$&");
  }

  return { read, write, settingsOf, hasChoices };
})();
