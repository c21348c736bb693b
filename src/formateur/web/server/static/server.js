/* The server's tools work without script. This adds three things: the page says that it is working,
   an election gets more rows, and the page reloads when the user's file is saved. */

const POLL_MILLISECONDS = 700;
const STOPPED = "Formateur is no longer running. Start it again: formateur serve";

const tools = document.getElementById("server-tools");
const status = document.getElementById("server-status");
const versionAddress = `api/version?${new URLSearchParams({ page: tools.dataset.page })}`;
let isLeaving = false; // a reload would cancel the form that is under way

function say(text) {
  if (status.textContent !== text) status.textContent = text;
}

function isTyping() {
  return document.hasFocus() && document.activeElement.matches("input, select, textarea");
}

async function fetchVersion() {
  const response = await fetch(versionAddress).catch(() => null);
  if (!isLeaving) say(response ? "" : STOPPED);
  return response?.ok ? (await response.json()).version : tools.dataset.version;
}

async function followFile() {
  const hasChanged = !document.hidden && (await fetchVersion()) !== tools.dataset.version;
  if (hasChanged && !isLeaving && !isTyping()) location.reload();
  else setTimeout(followFile, POLL_MILLISECONDS);
}

function addPartyRow({ target }) {
  const row = target.previousElementSibling.cloneNode(true);
  for (const input of row.querySelectorAll("input")) input.value = "";
  target.before(row);
  row.querySelector("input").focus();
}

const moreParties = document.getElementById("server-more-parties");
moreParties?.removeAttribute("hidden");
moreParties?.addEventListener("click", addPartyRow);
tools.addEventListener("submit", event => {
  isLeaving = true;
  event.target.after(status);
  say("Working it out…");
});
addEventListener("pageshow", () => {
  isLeaving = false;
});
setTimeout(followFile, POLL_MILLISECONDS);
