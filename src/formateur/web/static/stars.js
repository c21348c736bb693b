"use strict";
/* The ids of the reader's countries, as the browser keeps them; and the star on a country's page, which adds or removes one. */
const Stars = (() => {
  const KEY = "formateur-countries";
  const parse = text => [
    ...new Set(
      text
        .split(",")
        .map(id => id.trim())
        .filter(Boolean),
    ),
  ];

  /** Return the ids; null if the browser keeps nothing. */
  function read() {
    try {
      return parse(localStorage.getItem(KEY) ?? "");
    } catch {
      return null;
    }
  }

  /** Keep some ids, and return whether the browser did. */
  function save(ids) {
    try {
      localStorage.setItem(KEY, ids.join(","));
      return true;
    } catch {
      return false;
    }
  }

  /** Call `show` now, and whenever another page may have changed the choice. */
  function watch(show) {
    addEventListener("storage", show);
    addEventListener("pageshow", event => event.persisted && show());
    show();
  }

  function offer(star) {
    const id = star.value;
    const isStarred = () => (read() ?? []).includes(id);
    const show = () => (star.ariaPressed = isStarred());
    star.onclick = () => {
      const others = (read() ?? []).filter(other => other !== id);
      if (save(isStarred() ? others : [...others, id])) show();
      else location.href = `index.html#mine=${id}`; // there the address holds the choice
    };
    star.hidden = false;
    watch(show);
  }

  const star = document.getElementById("star");
  if (star) offer(star);
  return { parse, read, save, watch };
})();
