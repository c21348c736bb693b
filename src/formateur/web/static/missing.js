"use strict";
/* The page for a missing address: go on if only its spelling differs, or offer the nearest pages. */
(async () => {
  const section = document.getElementById("nearest");
  const publishedDays = new Map(Object.entries(JSON.parse(section.dataset.days)));
  const file = location.pathname.replace(/\/(index\.html)?$/, "").split("/").pop();
  // Unlike decodeURIComponent, this never fails.
  const name = new URLSearchParams(`name=${file}`).get("name").replace(/\.\w+$/, "");

  function offer(results) {
    for (const result of results) {
      const item = document.createElement("li");
      item.append(Search.link(result));
      section.querySelector("ul").append(item);
    }
    section.hidden = !results.length;
  }

  function formatDay(day) {
    return new Date(day).toLocaleDateString("en-GB", { dateStyle: "long", timeZone: "UTC" });
  }

  /** For a day without a page: the last published day of its formation, and the polity's page. */
  async function offerDay() {
    const [, place, day] = name.match(/^(.+)-(\d{4}-\d\d-\d\d)$/) ?? [];
    if (!day || isNaN(new Date(day))) return false;
    const results = await Search.find(place);
    const polity = results.find(result => result.isPolity && result.polity === place);
    if (!polity) return false;
    const formation = publishedDays.get(place)?.find(days => days[0] <= day && day <= days.at(-1));
    const before = formation?.findLast(published => published < day);
    const year = day.slice(0, 4);
    const title = polity.names[0];
    if (before) {
      const names = [`${title}, ${formatDay(before)}`];
      offer([{ href: `${place}-${before}.html`, names, note: "The latest day before it" }]);
    }
    offer([{ href: `${place}.html#governments-${year}`, names: [title], note: "Who governed when" }]);
    document.querySelector("h1").textContent = `${title} has no page for ${formatDay(day)}.`;
    document.getElementById("any-day-command").textContent = `formateur page ${place} --date ${day}`;
    document.getElementById("any-page").hidden = true;
    return true;
  }

  async function offerNames() {
    const isElsewhere = ({ href }) => new URL(href, document.baseURI).pathname !== location.pathname;
    document.getElementById("any-day").hidden = true;
    const tokens = Search.tokenize(name).slice(0, 8);
    const beginnings = tokens.map((_, dropped) => tokens.slice(0, tokens.length - dropped).join(" "));
    for (const [attempt, text] of [...beginnings, ...tokens].entries()) {
      const results = (await Search.find(text)).filter(isElsewhere);
      if (!results.length) continue;
      const [first, second] = results;
      const isSure = first.isExact && (!second?.isExact || second.names[0] === first.names[0]);
      if (attempt > 0 || !isSure) return offer(results);
      return location.replace(first.href.includes("#") ? first.href : first.href + location.hash);
    }
  }

  if (!await offerDay()) await offerNames();
})();
