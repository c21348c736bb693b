/* The server's tools work without script. This adds four things: the page says that it is working,
   an error stays in view, a form gets more rows, and the page reloads when the user's file is saved. */

const tools = document.getElementById("server-tools");
const isShared = "shared" in tools.dataset;

const POLL_MILLISECONDS = isShared ? 5000 : 700;
const LINK_MILLISECONDS = 120_000; // the server's time limit; after a download this page is still here
const STOPPED = isShared
  ? "The server cannot be reached."
  : "Formateur is no longer running. Start it again: formateur serve";

const statusLine = document.getElementById("server-status");
const versionAddress = `api/version?${new URLSearchParams({ page: tools.dataset.page })}`;
let isSubmitting = false;
let leavingUntil = 0;
let isEditing = "editing" in tools.dataset;

function say(text) {
  if (statusLine.textContent !== text) statusLine.textContent = text;
}

function isTyping() {
  return document.hasFocus() && document.activeElement.matches("input, select, textarea");
}

/* A reload cancels the form or link that is under way, and loses what has been typed. */
function mayReload() {
  if (isSubmitting || Date.now() < leavingUntil) return false;
  return !isEditing && !isTyping();
}

async function fetchVersion() {
  const response = await fetch(versionAddress).catch(() => null);
  if (!isSubmitting) say(response ? "" : STOPPED);
  return response?.ok ? (await response.json()).version : tools.dataset.version;
}

async function followFile() {
  const hasChanged = !document.hidden && (await fetchVersion()) !== tools.dataset.version;
  if (hasChanged && mayReload()) location.reload();
  else setTimeout(followFile, POLL_MILLISECONDS);
}

function addPartyRow({ target }) {
  const row = target.previousElementSibling.cloneNode(true);
  for (const input of row.querySelectorAll("input, select")) input.value = "";
  target.before(row);
  row.querySelector("input").focus();
}

/* The names of a row's controls begin with its own, which ends in its number. */
function addRow(button) {
  const last = button.previousElementSibling;
  const next = last.dataset.row.replace(/\d+$/, number => Number(number) + 1);
  last.insertAdjacentHTML("afterend", last.outerHTML.replaceAll(`"${last.dataset.row}`, `"${next}`));
  last.nextElementSibling.querySelector("input, select").focus();
}

/* A slow browser scrolls to the focus before the other scripts have added their controls above it. */
function scrollToFocus() {
  const focused = document.activeElement;
  if (!focused.hasAttribute("autofocus")) return;
  // A field needs room for its error; a box may be taller than the screen.
  focused.scrollIntoView({ block: focused.matches("input") ? "center" : "nearest" });
}

/* A bookmark or a copied address must not say again that something was saved. */
if (document.getElementById("server-saved")) {
  history.replaceState(null, "", location.pathname + location.hash);
}
scrollToFocus();
const moreParties = document.getElementById("server-more-parties");
moreParties?.removeAttribute("hidden");
moreParties?.addEventListener("click", addPartyRow);
tools.classList.add("server-has-script");
tools.addEventListener("click", ({ target }) => {
  if (/** @type {Element} */ (target).matches(".server-more-rows")) addRow(target);
});
document.querySelector("main").addEventListener("submit", event => {
  isSubmitting = true;
  /** @type {Element} */ (event.target).after(statusLine);
  say("Working it out…");
});
for (const part of document.querySelectorAll("#server-tools, #server-if, .export")) {
  part.addEventListener("input", () => {
    isEditing = true;
  });
}
addEventListener("beforeunload", () => {
  leavingUntil = Date.now() + LINK_MILLISECONDS;
});
addEventListener("pageshow", () => {
  isSubmitting = false;
  leavingUntil = 0;
});
setTimeout(followFile, POLL_MILLISECONDS);
