"use strict";
/* The page "Compare". The address holds the view; select.js chooses the rows, and this draws them. */
const Compare = (() => {
  const { Problem, isText, isDate, isBlank, isUnknown } = Select;
  const PAGE_ROWS = 50;
  const MAX_BARS = 12;
  const PHONE_WIDTH = 860;
  const NAMED_WAITS = 6;
  const FEWEST_FOR_MEDIAN = 5; // elections in a decade
  const WAIT_LEVELS = [0, 10, 30, 100, 200, 400, 700, 1000];
  const SIGNS = {
    "=": "is",
    "!=": "is not",
    "~": "contains",
    ">": "is over",
    ">=": "is at least",
    "<": "is under",
    "<=": "is at most",
  };
  const DATE_SIGNS = {
    "=": "is in",
    "!=": "is not in",
    ">": "is after",
    ">=": "is in or after",
    "<": "is before",
    "<=": "is in or before",
  };
  const NOUNS = {
    countries: ["polity", "polities"],
    leaders: ["term of office", "terms of office"],
    cabinets: ["cabinet", "cabinets"],
    elections: ["election", "elections"],
    formations: ["formation", "formations"],
    patrons: ["aim or visit", "aims and visits"],
    pledges: ["pledge", "pledges"],
    ballots: ["ballot", "ballots"],
  };
  const LATER_KNOWLEDGE = ["ended", "failed_votes", "lost_quorums"];
  const $ = query => document.querySelector(query);
  const all = query => [...document.querySelectorAll(query)];
  const filter = $("#filter").elements;
  const chart = $(".chart");
  const tables = {};
  const recordDay = document.body.dataset.dated;
  let view;
  let found;
  let limit;

  function create(tag, fields, ...children) {
    const element = Object.assign(document.createElement(tag), fields);
    element.append(...children);
    return element;
  }

  // --- the view and its address --------------------------------------------------------------------------------------

  function readAddress() {
    const fields = new URLSearchParams(location.hash.slice(1));
    if (view && location.hash === "#answer") return history.replaceState(null, "", address()); // the skip link
    view = { table: fields.get("table") ?? $("#compare").dataset.table, where: fields.getAll("where") };
    for (const name of ["q", "region", "since", "date", "sort"]) view[name] = fields.get(name) ?? "";
    if (view.q || view.region || view.since || view.date || innerWidth > PHONE_WIDTH) $("#controls").open = true;
    show();
  }

  function address() {
    const fields = Object.entries(view).flatMap(([name, value]) => [value].flat().map(item => [name, item]));
    return `#${new URLSearchParams(fields.filter(([, value]) => value))}`;
  }

  function change(fields) {
    const isTyping = "q" in fields || (fields.date && view.date);
    Object.assign(view, fields);
    show();
    history[isTyping ? "replaceState" : "pushState"](null, "", address());
  }

  function changeTable(table) {
    const where = view.where.filter(text => /^name\W/.test(text)); // the other columns differ
    change({ table, where, sort: "", ...(table === "countries" && { since: "", date: "" }) });
  }

  function removeCondition(text) {
    change({ where: view.where.filter(other => other !== text) });
    filter.column.focus();
  }

  function sortBy(name) {
    const isDescending =
      found?.query.sort.name === name ? !found.query.isDescending : !isText(Select.columnOf(tables[view.table], name));
    change({ sort: isDescending ? `-${name}` : name });
  }

  // --- words ---------------------------------------------------------------------------------------------------------

  const inSentence = text => text.replace(/^.(?![A-Z])/, first => first.toLowerCase());
  const signsOf = column => (isDate(column) ? DATE_SIGNS : SIGNS);
  const counted = (number, nouns) => `${number.toLocaleString("en")} ${nouns[number === 1 ? 0 : 1]}`;

  /** @param {"short" | "long"} month */
  function formatDate(text, month = "short") {
    /** @type {Intl.DateTimeFormatOptions} */
    const parts = { year: "numeric", ...(text.length > 4 && { month }), ...(text.length > 7 && { day: "numeric" }) };
    return new Date(text).toLocaleDateString("en-GB", { ...parts, timeZone: "UTC" });
  }

  /** Return what a column needs beside it, if its number is not simply that of the row's parties. */
  function seatRemarkOf(cells, name) {
    if (["largest_seats", "largest_share"].includes(name)) return cells.provisional ? "provisional" : undefined;
    const outside = ["seats", "seat_share", "margin"].includes(name) && cells.seats - cells.cabinet_seats;
    if (!outside) return undefined;
    return name === "seats" ? `${outside} of them from outside` : "with outside support";
  }

  function formatCell(cells, column) {
    const { name, type } = column;
    const cell = cells[name];
    if (name === "ended" && cells.in_office) return "in office";
    if (name === "risk" && isBlank(cell)) return `(${cells.why_no_risk})`;
    if (isBlank(cell)) return cell === "" ? "" : "?";
    if (["seats", "largest_seats"].includes(name)) {
      const remark = seatRemarkOf(cells, name);
      return Export.joined(" ", `${cell}/${cells.members}`, remark && `(${remark})`);
    }
    if (name === "state" && cell === "uncounted") return "no count";
    if (name === "state" && cell === "election") return "election called";
    if (name === "leader" && cells.state === "forming") return `${cell} (outgoing)`;
    if (name === "leader" && cells.other_office) return `${cell} (${cells.title})`;
    if (name === "leader" && cells.caretaker) return `${cell} (interim)`;
    if (name === "next_election" && !cells.election_is_set) return `by ${formatDate(cell)}`;
    if (name.endsWith("_share"))
      return `${cell.toLocaleString("en", { maximumFractionDigits: column.decimals })}\u00a0%`;
    if (type === "boolean") return cell ? "yes" : "no";
    if (type === "list") return cell.join(name === "type" ? " " : ", ");
    return isDate(column) ? formatDate(cell) : cell.toLocaleString("en", { maximumFractionDigits: column.decimals });
  }

  function describePeriod({ day, since, until, table }) {
    if (day) return `${table.name === "elections" ? "as the last by" : "for"} ${formatDate(day, "long")}`;
    if (view.date) return `from ${formatDate(since, "long")} to ${formatDate(until, "long")}`;
    return view.since && `since ${formatDate(view.since, "long")}`;
  }

  /** Return a condition in words; as it is written, if it names no column. */
  function describeCondition(text) {
    const [, name, sign, value] = text.match(Select.CONDITION) ?? [];
    const column = tables[view.table].columns.find(other => other.name === name);
    return column ? `${column.label} ${signsOf(column)[sign] ?? sign} ${value.replace(/,\s*/g, ", ")}` : text;
  }

  function describeTests(conditions) {
    const tests = conditions.map(text => inSentence(describeCondition(text)));
    return tests.length && `where ${tests.join(" and ")}`;
  }

  function describeCount({ query, rows, total }) {
    return [
      query.named.length && `${query.named.map(place => place.name).join(", ")}:`,
      rows.length < total && `${rows.length ? rows.length.toLocaleString("en") : "None"} of`,
      `${counted(total, NOUNS[view.table])} on record`,
      view.region && `in ${view.region.replace(/^(EU|Americas|Caribbean)$/, "the $1")}`,
      describePeriod(query),
      query.words.length && `with “${view.q}”`,
      describeTests(view.where),
    ]
      .filter(Boolean)
      .join(" ");
  }

  /** Return what could not be judged: pairs of a sentence and the places. */
  function gapsOf({ query, places, rows, unjudged, missing, late, interrupted, ruled }) {
    const noun = NOUNS[view.table];
    const placesOf = some => [...new Set(some.map(row => row.place.name))];
    const namesOf = some => some.map(place => place.name);
    const where = some => (places.length === 1 ? "" : ` for ${counted(some.length, NOUNS.countries)}`);
    const unsorted = rows.filter(row => isUnknown(row.cells[query.sort.name]));
    return [
      [`${counted(unjudged.length, noun)} could not be judged, as a value is not known.`, placesOf(unjudged)],
      [`The chart leaves out ${counted(unsorted.length, noun)} whose value is not known.`, placesOf(unsorted)],
      [`Nothing of that time is on record${where(missing)}.`, namesOf(missing)],
      [
        `Earlier ${noun[1]} may be missing${where(late)}.`,
        late.map(place => `${place.name} (from ${place.rows[0].first.slice(0, 4)})`),
      ],
      [`For months, no government is on record${where(interrupted)}.`, namesOf(interrupted)],
      [`For some years, only who ruled is on record${where(ruled)}.`, namesOf(ruled)],
    ].filter(([, names]) => names.length);
  }

  function drawSummary() {
    const { query, rows, places } = found;
    const { table } = query;
    const gaps = gapsOf(found);
    const columns = [...new Set([...query.conditions.map(condition => condition.column), query.sort])];
    const lastDay = places
      .map(place => place.asOf)
      .sort()
      .at(-1);
    const isCovered =
      !gaps.length &&
      table.name !== "formations" &&
      !query.words.length &&
      places.every(place => place.asOf >= query.earliest) &&
      query.conditions.every(({ column }) => column.isComplete);
    $("#count").textContent = describeCount(found);
    $("#definition").textContent = [
      !rows.length &&
        (isCovered
          ? "The record covers this question, up to its last day."
          : "That does not show that there was none: not everything is on record."),
      table.definition,
      table.name === "cabinets" && table.counted[query.day ? 1 : 0],
      ...columns.filter(({ name }) => name !== "name").map(({ label, meaning }) => `${label}: ${meaning}.`),
      lastDay < query.until && `Nothing after ${formatDate(lastDay, "long")} is on record.`,
      columns.find(column => column.credit)?.credit,
    ]
      .filter(Boolean)
      .join(" ");
    $("#credit").textContent =
      columns
        .find(column => column.credit)
        ?.credit.split(", ")[0]
        .concat(".") ?? "";
    $("#gaps").replaceChildren(
      ...gaps.map(([text, names]) => create("details", {}, create("summary", {}, text), names.join(", "))),
    );
  }

  // --- the chart: numbers as they are; of anything else, how many rows have each value --------------------------------

  const marksOf = cells => (cells.unchecked || cells.cause_unchecked ? "*" : "") + (cells.is_assumed ? "‡" : "");
  const isNumber = column => ["integer", "number"].includes(column.type);
  const isWait = column => view.table === "elections" && /^days_(waited|to_)/.test(column.name);

  /** Return the place that all the rows are of, if there is one. */
  function onlyPlace() {
    const [first] = found.rows;
    return found.rows.every(row => row.place === first.place) ? first?.place : undefined;
  }

  /** Return when a row began: the year, and the month too if another row of its place has that year. */
  function whenOf(row) {
    const year = row.first.slice(0, 4);
    const isShared = row.place.rows.some(other => other.first !== row.first && other.first.startsWith(year));
    return isShared ? formatDate(row.first.slice(0, 7)) : year;
  }

  /** Return the name of a row's bar. The chart of one place has that in its title. */
  function labelOf(row, isOfOnePlace = false) {
    const { cells } = row;
    if (view.table === "countries") return cells.name + marksOf(cells);
    const who = "person" in cells && cells.leader ? `${cells.leader}, ` : "";
    const where = isOfOnePlace ? "" : `${cells.name} `;
    const office = cells.waited_for && cells.waited_for !== "government" ? `, for a ${cells.waited_for}` : "";
    return `${who}${where}${whenOf(row)}${office}${marksOf(cells)}`;
  }

  /** Return what a row's number needs beside it, such as days that did not end as the others. */
  function remarkOf({ cells }) {
    const { table, sort, day } = found.query;
    if (sort.name === "days_waited") return table.remarks[cells.outcome] || undefined;
    if (sort.name === "days_in_office" && cells.in_office && !day) return table.remarks.open;
    return seatRemarkOf(cells, sort.name);
  }

  function numberBar(row, isOfOnePlace) {
    const value = row.cells[found.query.sort.name];
    return { label: labelOf(row), shortLabel: labelOf(row, isOfOnePlace), value, remark: remarkOf(row) };
  }

  function tally(labels) {
    const counts = new Map();
    for (const label of labels) counts.set(label, (counts.get(label) ?? 0) + 1);
    return [...counts].map(([label, value]) => ({ label, value }));
  }

  /** Return a bar for each value of a column that is no number, as long as the rows that have it are many. */
  function talliedBars(rows, column) {
    const cells = rows.map(row => row.cells[column.name]);
    if (isDate(column)) {
      const years = tally(cells.map(cell => cell.slice(0, 4)));
      return years.length <= MAX_BARS ? years : tally(cells.map(cell => `${cell.slice(0, 3)}0s`));
    }
    const labels = column.type === "list" ? cells.flat() : rows.map(row => formatCell(row.cells, column));
    return tally(labels).sort((a, b) => b.value - a.value);
  }

  function drawBars(bars) {
    const values = bars.map(bar => bar.value);
    const low = Math.min(0, ...values);
    const span = Math.max(0, ...values) - low || 1;
    for (const { label, shortLabel = label, value, remark } of bars) {
      const number = value.toLocaleString("en", { maximumFractionDigits: found.query.sort.decimals });
      const bar = create("div", {}, create("i"), create("b", {}, number));
      if (remark) bar.append(create("small", {}, remark));
      const name = create("span", {}, shortLabel);
      const item = create("li", { className: value < 0 ? "negative" : "" }, name, bar);
      item.style.setProperty("--x", (Math.min(value, 0) - low) / span);
      item.style.setProperty("--w", Math.abs(value) / span);
      item.dataset.row = JSON.stringify({ label, value, remark });
      chart.querySelector("ol").append(item);
    }
  }

  // --- the chart of waits: a dot for each election, at its day and as high as the wait was long ------------------------

  function placed(tag, className, x, y, ...children) {
    const element = create(tag, { className }, ...children);
    element.style.setProperty("--x", x.toFixed(4));
    element.style.setProperty("--y", y.toFixed(4));
    return element;
  }

  function median(numbers) {
    const sorted = numbers.toSorted((a, b) => a - b);
    const middle = (sorted.length - 1) / 2;
    return (sorted[Math.floor(middle)] + sorted[Math.ceil(middle)]) / 2;
  }

  /** Draw the dots, and return the rows that have their names beside them. */
  function drawWaits(rows, column) {
    const yearOf = row => 1970 + Date.parse(row.first) / (365.25 * 24 * 3600 * 1000);
    const decadeOf = row => 10 * Number(row.first.slice(0, 3));
    const daysOf = row => row.cells[column.name];
    const describe = row => Export.joined(" ", `${labelOf(row)}: ${daysOf(row).toLocaleString("en")}`, remarkOf(row));
    const decades = [...new Set(rows.map(decadeOf))].sort();
    const start = decades[0];
    const end = decades.at(-1) + 10;
    const longest = rows.toSorted((a, b) => daysOf(b) - daysOf(a));
    const most = daysOf(longest[0]);
    const top = Math.max(most * 1.1, 40);
    const marks = [];
    const x = year => (year - start) / (end - start);
    const y = days => Math.sqrt(days / top); // on an even scale, a few waits of years would flatten all others
    for (const days of WAIT_LEVELS.filter(level => level < top))
      marks.push(placed("span", "level", 0, y(days), create("span", {}, days)));
    for (let year = start; year < end; year += 10) marks.push(placed("span", "decade", x(year), 0, year));
    for (const row of rows) {
      const dot = placed("span", "wait", x(yearOf(row)), y(daysOf(row)));
      dot.title = describe(row);
      dot.dataset.row = JSON.stringify({
        label: labelOf(row),
        date: row.first,
        value: daysOf(row),
        remark: remarkOf(row),
      });
      marks.push(dot);
    }
    const medians = [];
    for (const decade of decades) {
      const waits = rows.filter(row => decadeOf(row) === decade).map(daysOf);
      if (waits.length < FEWEST_FOR_MEDIAN) continue;
      const middle = median(waits);
      medians.push(`${decade}s ${Math.round(middle)}`);
      const line = placed("span", "median", x(decade), y(middle), create("b", {}, Math.round(middle)));
      line.style.width = `${(100 * 10) / (end - start)}%`;
      marks.push(line);
    }
    const named = [];
    for (const row of longest.slice(0, NAMED_WAITS)) {
      if (named.length && y(daysOf(named.at(-1))) - y(daysOf(row)) < 0.06) continue; // the two names would touch
      const at = x(yearOf(row));
      marks.push(placed("span", at > 0.5 ? "name before" : "name", at, y(daysOf(row)), describe(row)));
      named.push(row);
    }
    const key = [
      "A dot is an election.",
      medians.length && `A line is the median of a decade with ${FEWEST_FOR_MEDIAN} or more.`,
      "The scale is compressed towards the top.",
    ];
    const legend = create("p", { className: "legend" }, Export.joined(" ", ...key));
    chart.querySelector(".over-time").append(legend, create("div", {}, ...marks));
    chart.dataset.alt = Export.joined(
      " ",
      `The longest: ${longest.slice(0, NAMED_WAITS).map(describe).join("; ")}.`,
      medians.length && `Medians: ${medians.join("; ")}.`,
    );
    return named;
  }

  // --- the chart with its title and notes ----------------------------------------------------------------------------

  /** Draw the rows that have a value; return what the chart is of, and the rows that it names. */
  function drawRows(rows, place) {
    const { sort } = found.query;
    const subject = sort.name === "days_waited" && isWait(sort) ? "Days from election to government" : sort.label;
    if (isWait(sort) && place) {
      const inTurn = rows.toSorted((a, b) => a.first.localeCompare(b.first));
      drawBars(inTurn.map(row => numberBar(row, true)));
      return { subject, named: rows };
    }
    if (isWait(sort) && rows.length > MAX_BARS) {
      return { subject, named: drawWaits(rows, sort) };
    }
    const bars = isNumber(sort) ? rows.map(row => numberBar(row, Boolean(place))) : talliedBars(rows, sort);
    drawBars(bars.slice(0, MAX_BARS));
    const counting = isNumber(sort) ? "" : ` (number of ${NOUNS[view.table][1]})`;
    const cut = bars.length > MAX_BARS ? `, the first ${MAX_BARS} of ${bars.length.toLocaleString("en")}` : "";
    return { subject: subject + counting + cut, named: isNumber(sort) ? rows.slice(0, MAX_BARS) : [] };
  }

  /** Return the caveats that concern the places of the chart, and what the marks of its named rows mean. */
  function notesOf(named, place) {
    const places = new Set(found.rows.map(row => row.place));
    const own = some => some.filter(other => places.has(other));
    const gaps = gapsOf({
      ...found,
      places: [...places],
      unjudged: found.unjudged.filter(row => places.has(row.place)),
      missing: [],
      late: place ? [] : own(found.late), // the subtitle of one place says when its rows begin
      interrupted: own(found.interrupted),
      ruled: own(found.ruled),
    });
    const notes = gaps.map(([text]) => text);
    if (named.some(row => marksOf(row.cells).includes("*"))) notes.push("* Not wholly checked against a source.");
    return notes.join(" ");
  }

  /** Return how many rows one place has and of which years, and what they were chosen by. */
  function describeRowsOfPlace() {
    const years = found.rows.map(row => row.first.slice(0, 4)).sort();
    const range = [...new Set([years[0], years.at(-1)])].join(" to ");
    const span = ["leaders", "cabinets"].includes(view.table) ? `begun ${range}` : range;
    const tests = describeTests(view.where.filter(text => !text.startsWith("name=")));
    const chosenBy = Export.joined(" ", found.query.words.length && `with “${view.q}”`, tests);
    return Export.joined(", ", `${counted(years.length, NOUNS[view.table])} on record`, span, chosenBy);
  }

  function drawChart() {
    const known = found.rows.filter(row => !isBlank(row.cells[found.query.sort.name]));
    const place = view.table === "countries" ? undefined : onlyPlace();
    for (const drawing of chart.querySelectorAll("ol, .over-time")) drawing.replaceChildren();
    delete chart.dataset.alt;
    chart.hidden = !known.length;
    if (chart.hidden) return;

    const { subject, named } = drawRows(known, place);
    chart.dataset.title = place ? `${place.name}: ${inSentence(subject)}` : subject;
    chart.dataset.key = `${place ? describeRowsOfPlace() : describeCount(found)}.`;
    chart.dataset.note = notesOf(named, place);
    chart.dataset.assumption = known.some(row => row.cells.is_assumed) ? "‡ With events of your own." : "";
    chart.querySelector("p").textContent = chart.dataset.title;
    document.body.dataset.place = place?.name ?? (view.region || "The world");
  }

  // --- the table -----------------------------------------------------------------------------------------------------

  function shownColumns({ table, conditions, sort, day }) {
    const asked = [...conditions.map(({ column }) => column.detail), sort.detail];
    if (table.name === "cabinets" && !day && conditions.length) asked.push("as_of");
    if (table.name === "cabinets" && day) asked.push("seats_as_of");
    const usual = table.shown.filter(name => !(day && LATER_KNOWLEDGE.includes(name)));
    // A narrow screen has room for only one column beside the names.
    const first = matchMedia("(max-width: 860px)").matches ? [usual[0], sort.name] : [];
    return [...new Set([...first, ...usual, ...asked, sort.name])].map(name => Select.columnOf(table, name));
  }

  function linkOf({ place, cells, first }) {
    if (view.table === "formations") return `${cells.formation}.html`;
    return view.table === "countries" ? `${place.id}.html` : `${place.id}.html#governments-${first.slice(0, 4)}`;
  }

  function drawTable() {
    const { query, rows } = found;
    const columns = shownColumns(query);
    const focused = document.activeElement.closest("th button")?.getAttribute("value");
    const head = column =>
      create(
        "th",
        {
          scope: "col",
          className: column.type,
          ...(column === query.sort && { ariaSort: query.isDescending ? "descending" : "ascending" }),
        },
        create(
          "button",
          { value: column.name, title: column.meaning, onclick: () => sortBy(column.name) },
          column.label,
        ),
      );
    const classOf = column => `${column.type} of-${column.name}${column === query.sort ? " sorted" : ""}`;
    const line = row =>
      create(
        "tr",
        {},
        create("th", { scope: "row" }, create("a", { href: linkOf(row) }, row.cells.name), marksOf(row.cells)),
        ...columns.slice(1).map(column => create("td", { className: classOf(column) }, formatCell(row.cells, column))),
      );
    if (focused && columns[1] === query.sort) $("#rows").parentElement.scrollLeft = 0; // on a phone, the sorted column has moved there
    $("#rows thead").replaceChildren(create("tr", {}, ...columns.map(head)));
    $("#rows tbody").replaceChildren(...rows.slice(0, limit).map(line));
    $(`#rows button[value="${focused}"]`)?.focus();
    Object.assign($("#more"), {
      hidden: rows.length <= limit,
      textContent: `Show all ${rows.length.toLocaleString("en")} rows`,
    });
  }

  async function saveCsv() {
    await Export.loadSaving();
    const names = found.query.table.columns.map(column => column.name);
    const lines = found.rows.map(({ cells }) => names.map(name => cells[name]?.join?.(";") ?? cells[name]));
    const { table, region, q, since, date, where } = view;
    const name = Saving.fileName(["formateur", table, region, q, since, date, ...where.map(describeCondition)], "csv");
    Saving.download(Saving.csvOf([names, ...lines]), name);
  }

  // --- the controls --------------------------------------------------------------------------------------------------

  function offerColumns(menu, table) {
    const option = column => new Option(column.label, column.name);
    const main = table.main.map(name => Select.columnOf(table, name));
    const others = table.columns
      .filter(column => !main.includes(column) && !column.isMissing)
      .sort((a, b) => a.label.localeCompare(b.label, "en"));
    menu.replaceChildren(...main.map(option), create("optgroup", { label: "More" }, ...others.map(option)));
  }

  function offerValues() {
    const table = tables[view.table];
    const column = Select.columnOf(table, filter.column.value);
    const values = isText(column) ? Select.valuesOf(table, column) : ({ boolean: ["yes", "no"] }[column.type] ?? []);
    filter.sign.replaceChildren(...column.signs.map(sign => new Option(signsOf(column)[sign], sign)));
    filter.value.value = "";
    filter.value.placeholder = isDate(column) ? "2024 or 2024-06-30" : values.slice(0, 2).join(", ") || "a number";
    $("#values").replaceChildren(...values.map(value => new Option(value)));
  }

  function drawControls(table) {
    if ($("#filter").dataset.table !== table.name) {
      for (const menu of [filter.column, $("[name=sort]")]) offerColumns(menu, table);
      $("#filter").dataset.table = table.name;
      filter.column.value = "name";
      offerValues();
    }
    for (const tab of all(".tabs button")) tab.ariaPressed = tab.value === table.name;
    for (const field of all("#view [name]")) if (field.value !== view[field.name]) field.value = view[field.name];
    $("[name=sort]").value = (view.sort || table.sort).replace(/^-/, "");
    $("#date-label").textContent = view.since ? "Until" : "On a day";
    $("#conditions").replaceChildren(
      ...view.where.map(text =>
        create(
          "li",
          {},
          create(
            "button",
            {
              ariaLabel: `Remove the filter ${describeCondition(text)}`,
              onclick: () => removeCondition(text),
            },
            `${describeCondition(text)} ×`,
          ),
        ),
      ),
    );
  }

  function draw() {
    if (view.table === "countries" && (view.since || view.date)) {
      // how countries stood earlier is told by their cabinets
      const where = view.where.map(text => text.replace(/^state(?=!?=m..ority$)/, "type"));
      Object.assign(view, { table: "cabinets", sort: "", where });
    }
    if (!Object.hasOwn(NOUNS, view.table)) throw Select.unknownName("table", view.table, Object.keys(NOUNS));
    const table = tables[view.table];
    const regions = all("[name=region] option").map(option => option.value);
    if (!table) {
      const onerror = () => ($("#problem").textContent = "The table could not be loaded. Reload the page.");
      if (!$(`script[src="compare-${view.table}.js"]`))
        document.head.append(create("script", { src: `compare-${view.table}.js`, onerror }));
      return false;
    }
    drawControls(table);
    if (!regions.includes(view.region)) throw Select.unknownName("region", view.region, regions.slice(1));
    found = Select.select(table, view);
    limit = PAGE_ROWS;
    drawSummary();
    drawChart();
    drawTable();
    document.body.dataset.dated = view.date ? formatDate(view.date, "long") : recordDay;
    return true;
  }

  function show() {
    $("#problem").textContent = "";
    try {
      $("#result").hidden = !draw();
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
      $("#problem").textContent = error.message;
      $("#result").hidden = true;
    }
    document.body.dataset.hash = address();
    document.dispatchEvent(new Event("shown"));
  }

  for (const tab of all(".tabs button")) tab.onclick = () => changeTable(tab.value);
  for (const field of all("#view [name]")) {
    const apply = () => (field.name === "sort" ? sortBy(field.value) : change({ [field.name]: field.value }));
    field.addEventListener(field.name === "q" ? "input" : "change", apply);
  }
  filter.column.onchange = offerValues;
  $("#filter").onsubmit = event => {
    event.preventDefault();
    change({ where: [...view.where, filter.column.value + filter.sign.value + filter.value.value.trim()] });
    filter.value.value = "";
  };
  $("#more").onclick = () => {
    limit = Infinity;
    drawTable();
    all("#rows tbody a")[PAGE_ROWS].focus();
  };
  $("#csv").onclick = saveCsv;
  addEventListener("hashchange", readAddress);
  document.documentElement.classList.add("js");
  readAddress();

  /** Take a table from its script. */
  /** @param {CompareTable} table */
  function add(table) {
    tables[table.name] = Select.unpack(table);
    show();
  }

  return { add };
})();
