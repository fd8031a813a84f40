/*
 * Search on the start page. The index is loaded on first use. The query is kept in the address, so that the results are
 * still there when the user returns from one of them.
 */

import { rank, withTerms } from "./ranking.js";

const MAX_RESULTS = 50;
const MAX_SUMMARY_LENGTH = 160;
const input = document.querySelector("#search");
const status = document.querySelector("#search-status");
const results = document.querySelector("#search-results");
let loading;

function loadIndex() {
  loading ??= fetch(new URL("search.json", import.meta.url))
    .then((response) => (response.ok ? response.json() : Promise.reject(new Error(`HTTP status ${response.status}`))))
    .then((entries) => entries.map(withTerms))
    .catch((error) => {
      loading = undefined;
      throw error;
    });
  return loading;
}

function itemOf({ title, page, address, text }) {
  const summary = text.length > MAX_SUMMARY_LENGTH ? `${text.slice(0, MAX_SUMMARY_LENGTH)}…` : text;
  const link = document.createElement("a");
  link.href = new URL(address, import.meta.url);
  const name = document.createElement("strong");
  name.textContent = title;
  const place = document.createElement("small");
  place.textContent = page;
  link.append(name, " ", place, document.createElement("br"), summary);
  const item = document.createElement("li");
  item.append(link);
  return item;
}

async function search() {
  const query = input.value.trim();
  history.replaceState(null, "", query === "" ? location.pathname : `?q=${encodeURIComponent(query)}`);
  if (query === "") {
    results.replaceChildren();
    status.textContent = "";
    return;
  }
  let index;
  try {
    index = await loadIndex();
  } catch (error) {
    status.textContent = `The search index could not be loaded: ${error.message}.`;
    return;
  }
  // The user has typed on while the index was loading.
  if (input.value.trim() !== query) return;
  const found = rank(index, query);
  results.replaceChildren(...found.slice(0, MAX_RESULTS).map(itemOf));
  const shown = found.length > MAX_RESULTS ? `, the first ${MAX_RESULTS} are shown` : "";
  status.textContent = found.length === 0 ? "No results." : `${found.length} ${found.length === 1 ? "result" : "results"}${shown}`;
}

input.addEventListener("input", search);
input.addEventListener("keydown", ({ key }) => {
  if (key === "Enter") results.querySelector("a")?.click();
});
input.value = new URLSearchParams(location.search).get("q") ?? "";
if (input.value !== "") search();
if (location.hash === "#search") input.focus();
