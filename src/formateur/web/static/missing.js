"use strict";
/* The page for a missing address: go on if only its spelling differs, or offer the nearest pages. */
(async () => {
  const MAX_WORDS = 8;
  const section = document.getElementById("nearest");
  const file = location.pathname
    .replace(/\/(index\.html)?$/, "")
    .split("/")
    .pop();
  // Unlike decodeURIComponent, this never fails.
  const name = new URLSearchParams(`name=${file}`).get("name").replace(/\.\w+$/, "");

  async function findElsewhere(text) {
    const results = await Search.find(text);
    return results.filter(({ href }) => new URL(href, document.baseURI).pathname !== location.pathname);
  }

  function offer(results) {
    for (const result of results) {
      const item = document.createElement("li");
      item.append(Search.link(result));
      section.querySelector("ul").append(item);
    }
    section.hidden = !results.length;
  }

  /** For a day without a page: the last published day of its formation, and its year's governments. */
  async function offerDay() {
    const [, place, ...numbers] = name.match(/^(.+)-(\d{4})-(\d\d?)-(\d\d?)$/) ?? [];
    if (!place) return false;
    const day = numbers.map(number => number.padStart(2, "0")).join("-");
    // Date takes 30 February for 2 March.
    if (!new Date(day).toJSON()?.startsWith(day)) {
      document.getElementById("any-day").hidden = true;
      document.getElementById("reason").textContent = `${day} is not a day of the calendar.`;
      offer((await findElsewhere(place)).slice(0, 1));
      return true;
    }
    if (!name.endsWith(day)) {
      location.replace(`${place}-${day}.html${location.hash}`);
      return true;
    }
    const results = await findElsewhere(`${place} ${day}`);
    const title = Matching.polityNames.get(place);
    if (!title) return false;
    offer(results);
    document.querySelector("h1").textContent = `${title} has no page for ${Destinations.formatDate(day)}.`;
    document.getElementById("any-page").hidden = true;
    return true;
  }

  async function offerNames() {
    document.getElementById("any-day").hidden = true;
    const words = name.split(/[-_\s]+/).slice(0, MAX_WORDS);
    const beginnings = words.map((_, dropped) => words.slice(0, words.length - dropped).join(" "));
    for (const [attempt, text] of [...beginnings, ...words].entries()) {
      const results = await findElsewhere(text);
      if (!results.length) continue;
      const [first, ...others] = results;
      const isSure = first.isExact && !others.some(other => other.isExact && other.title !== first.title);
      // Greenland is in Denmark's record, and Merkel in Germany's, but neither is a name of that page.
      const isOtherName = first.isPlaceAlone !== false;
      if (attempt > 0 || !isSure || !isOtherName) return offer(results);
      return location.replace(first.href.includes("#") ? first.href : first.href + location.hash);
    }
  }

  if (!(await offerDay())) await offerNames();
})();
