/*
 * Shows the versions of each example as tabs, and lets the reader send an example to this gateway. The language is remembered; the token
 * is not stored.
 */

const GATEWAY = new URL("../..", import.meta.url).href.slice(0, -1);
const LANGUAGE_KEY = "diminuendo.docs.language";
/** Length of a response, in characters, after which it is no longer read. */
const MAX_RESPONSE_LENGTH = 500_000;
const TRY = "Try it";
let token = "";
/** Ends the previous request, because a browser has only a few connections for open streams. */
let sending = new AbortController();

function element(tag, properties, ...children) {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

function parseRequest(message) {
  const [, method, target, head, body] = /^([A-Z]+) (\/\S*).*((?:\n.+)*)(?:\n\n([\s\S]+))?/.exec(message.trim()) ?? [];
  if (method === undefined) throw new Error("The first line must have a method and a path, such as GET /health.");
  const headers = new Headers(Array.from(head.matchAll(/^(.+?):(.*)$/gm), ([, name, value]) => [name, value]));
  if (token !== "") headers.set("authorization", `Bearer ${token}`);
  const isForm = headers.get("content-type")?.startsWith("multipart/");
  return new Request(GATEWAY + target, { method, headers, body: isForm ? body?.replaceAll("\n", "\r\n") : body });
}

/** Sends a request, and shows its response while it arrives. */
async function send(message, output) {
  sending.abort();
  sending = new AbortController();
  const { signal } = sending;
  output.hidden = false;
  output.textContent = "Waiting for the response…";
  try {
    const { status, statusText, headers, body } = await fetch(parseRequest(message), { signal, cache: "no-store" });
    const shown = [...headers].filter(([name]) => /^(?:content-type|etag|location|retry-after|upload-|idempotency-)/.test(name));
    const text = new Text();
    output.replaceChildren([`${status} ${statusText}`, ...shown.map((header) => header.join(": ")), "\n"].join("\n"), text);
    const reader = body?.pipeThrough(new TextDecoderStream()).getReader();
    for (let part = await reader?.read(); part?.done === false; part = await reader.read()) {
      text.appendData(part.value);
      if (text.length <= MAX_RESPONSE_LENGTH) continue;
      output.append("\n\nThe rest is not shown.");
      return await reader.cancel();
    }
    if (text.length > 0 && /[/+]json/.test(headers.get("content-type"))) text.data = JSON.stringify(JSON.parse(text.data), null, 2);
  } catch (error) {
    if (!signal.aborted) output.append(`\n\nThe request failed: ${error.message}`);
  }
}

function requestForm(message) {
  const value = message.replace(/\nauthorization: .*/, "");
  const request = element("textarea", { value, rows: value.split("\n").length + 2, spellcheck: false });
  const key = element("input", { type: "password", autocomplete: "off" });
  const output = element("pre", { hidden: true, tabIndex: 0, role: "log", ariaLabel: "Response" });
  const form = element(
    "form",
    {},
    element("label", {}, "Request, with your own IDs", request),
    element("label", {}, "API key, unless the gateway is in dev mode", key),
    element("button", { type: "submit" }, "Send"),
    output,
  );
  key.addEventListener("input", () => {
    token = key.value;
    for (const other of document.querySelectorAll("form input")) other.value = token;
  });
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    send(request.value, output);
  });
  return form;
}

/** Replaces adjacent `details` with tabs. Returns a function that selects a tab, if it exists. */
function addTabs(first) {
  const bar = element("div", { className: "languages", role: "group", ariaLabel: "Language" });
  first.before(bar);
  const panels = new Map();
  while (bar.nextElementSibling?.matches("details")) {
    const [summary, ...content] = bar.nextElementSibling.children;
    panels.set(summary.textContent, element("div", {}, ...content));
    bar.nextElementSibling.remove();
  }
  if (panels.has("HTTP") && location.pathname.includes("/reference/gateway/")) panels.set(TRY, requestForm(panels.get("HTTP").textContent));
  const select = (chosen) => {
    if (!panels.has(chosen)) return;
    for (const [label, panel] of panels) panel.hidden = label !== chosen;
    for (const button of bar.children) button.ariaPressed = String(button.textContent === chosen);
  };
  for (const label of panels.keys()) {
    bar.append(element("button", { type: "button", onclick: () => (label === TRY ? select(label) : chooseLanguage(label, bar)) }, label));
  }
  bar.after(...panels.values());
  select(bar.firstChild.textContent);
  return select;
}

/** Selects a language in all examples. The bar that was clicked stays in its place. */
function chooseLanguage(language, bar) {
  const { top } = bar.getBoundingClientRect();
  for (const select of selectors) select(language);
  scrollBy(0, bar.getBoundingClientRect().top - top);
  localStorage.setItem(LANGUAGE_KEY, language);
}

const selectors = Array.from(document.querySelectorAll("main > :not(details) + details"), addTabs);
for (const select of selectors) select(localStorage.getItem(LANGUAGE_KEY));
