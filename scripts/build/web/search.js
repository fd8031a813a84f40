/*
 * Search on the start page. The index is loaded on first use. The query is kept in the address, so that the results are
 * still there when the user returns from one of them.
 */

const MAX_RESULTS = 50;
const input = document.querySelector("#search");
const status = document.querySelector("#search-status");
const results = document.querySelector("#search-results");
let loading;

function loadIndex() {
  loading ??= fetch(new URL("search.json", import.meta.url))
    .then((response) => (response.ok ? response.json() : Promise.reject(new Error(`HTTP status ${response.status}`))))
    .catch((error) => {
      loading = undefined;
      throw error;
    });
  return loading;
}

/** Lower is better; undefined if an entry lacks one of the words. */
function rankOf({ title, page, summary, names }, query, words) {
  const name = title.toLowerCase();
  const text = `${name} ${names} ${summary} ${page}`.toLowerCase();
  if (!words.every((word) => text.includes(word))) return undefined;
  if (name === query) return 0;
  // A task, such as "upload file", begins with the verb of the summary of its endpoint or message.
  const [verb, ...objects] = summary
    .toLowerCase()
    .split(/[.,:]/)[0]
    .split(" ", words.length + 3);
  const isTask = words.length > 1 && verb === `${words[0]}s` && words.slice(1).every((word) => objects.some((one) => one.startsWith(word)));
  if (isTask || name.startsWith(query)) return 1;
  if (words.every((word) => name.includes(word))) return 2;
  return words.every((word) => names.toLowerCase().includes(word)) ? 3 : 4;
}

function itemOf({ title, page, address, summary }) {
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
  const query = input.value.trim().toLowerCase();
  history.replaceState(null, "", query === "" ? location.pathname : `?q=${encodeURIComponent(input.value.trim())}`);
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
  if (input.value.trim().toLowerCase() !== query) return;
  const words = query.split(/\s+/);
  const found = index
    .map((entry) => ({ entry, rank: rankOf(entry, query, words) }))
    .filter(({ rank }) => rank !== undefined)
    .sort((left, right) => left.rank - right.rank);
  results.replaceChildren(...found.slice(0, MAX_RESULTS).map(({ entry }) => itemOf(entry)));
  const shown = found.length > MAX_RESULTS ? `, the first ${MAX_RESULTS} are shown` : "";
  status.textContent = found.length === 0 ? "No results." : `${found.length} ${found.length === 1 ? "result" : "results"}${shown}`;
}

/** Returns the sections that a fragment of `/docs/rest`, such as `#tag/sessions/POST/api/v1/turns`, can name, best first. */
function sectionsOf(fragment) {
  const [, kind, name = "", rest = ""] = /^#(?:[^/]+\/)??(tag|models?|description)(?:\/([^/]+)\/?(.*))?$/.exec(fragment) ?? [];
  if (kind === undefined) return [];
  const page = { tag: `gateway/rest-${name}`, description: "gateway/rest" }[kind] ?? "gateway/types";
  const heading = kind === "tag" ? rest.replace(/^webhook\/post/, "webhook").replace("/", "-") : name;
  // The path of a field can follow, after a full stop.
  return [heading, heading.split(".")[0]].map((text) => `${page}#${text.replaceAll(/%7[bd]|[^\w-]/g, "")}`).concat(page);
}

/** Opens the section for a link into `/docs/rest`, which redirects here. Only the browser knows its fragment. */
async function followRestLink() {
  for (const section of sectionsOf(location.hash.toLowerCase())) {
    if ((await loadIndex()).some(({ address }) => address === section)) return location.replace(new URL(section, import.meta.url));
  }
}

followRestLink();
input.addEventListener("input", search);
input.addEventListener("keydown", ({ key }) => {
  if (key === "Enter") results.querySelector("a")?.click();
});
input.value = new URLSearchParams(location.search).get("q") ?? "";
if (input.value !== "") search();
if (location.hash === "#search") input.focus();
