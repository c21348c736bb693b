"use strict";
/* A page may be read long after it was made, so whatever depends on today goes by the reader's clock.
   An element is shown up to the day in its data-until, or after that in its data-after; one with data-age tells that day's age. */
const Clock = (() => {
  const DAY_MILLISECONDS = 86_400_000;
  const FRESH_DAYS = 7;
  const now = new Date();
  const today = Date.UTC(now.getFullYear(), now.getMonth(), now.getDate());
  const daysSince = day => (today - Date.parse(day)) / DAY_MILLISECONDS;
  const hasPassed = day => daysSince(day) > 0;

  /** Return how long ago a day was, in brackets and with any remark; nothing if the clock is behind it. */
  function age(day, remark = "") {
    const days = daysSince(day);
    if (days < 0) return "";
    if (days < 2) return days ? "(yesterday)" : "(today)";
    return days < 2 * 365 ? `(${days} days ago${remark})` : `(${Math.floor(days / 365)} years ago${remark})`;
  }

  /** @type {(query: string) => NodeListOf<HTMLElement>} */
  const all = query => document.querySelectorAll(query);
  for (const element of all("[data-until]")) element.hidden = hasPassed(element.dataset.until);
  for (const element of all("[data-after]")) element.hidden = !hasPassed(element.dataset.after);
  for (const element of all("[data-age]")) {
    const day = element.dataset.age;
    element.textContent = age(day, daysSince(day) > FRESH_DAYS ? "; may be out of date" : "");
  }
  return { hasPassed, age };
})();
