import { escapedHtml } from "../../../core/util/escaping.ts";
import { contentSecurityPolicy, htmlPage } from "../../../core/util/html-page.ts";
import type { RequestPost } from "../../integrations/conversations/post.ts";
import { offeredChoices } from "./open-request.ts";

/** Contents of the page that a link in an email opens. */
export type AnswerPage =
  | {
      readonly state: "open";
      readonly sessionName: string;
      readonly post: RequestPost;
      /** Value of the answer that the person has chosen in the email; null if none. */
      readonly chosen: string | null;
      readonly sessionUrl: string;
    }
  | { readonly state: "answered" | "closed"; readonly sessionName: string; readonly sessionUrl: string }
  | { readonly state: "failed"; readonly message: string };

export const ANSWER_STYLE = `
:root { color-scheme: light dark; --text: light-dark(#211e1a, #ece8e1); --soft: light-dark(#625c53, #aaa297); --page: light-dark(#fcfbf9, #171614); --panel: light-dark(#f5f3ef, #1d1b19); --line: light-dark(#cbc5bb, #4a453f); --accent: light-dark(#0d6470, #6cc3cf); --on-accent: light-dark(#fff, #0c2226); }
* { box-sizing: border-box; }
body { margin: 0; color: var(--text); background: var(--page); font: 1rem/1.55 system-ui, sans-serif; }
main { max-width: 40rem; margin: 0 auto; padding: 2rem 1rem; }
h1 { margin: 0 0 1rem; font-size: 1.5rem; line-height: 1.25; overflow-wrap: anywhere; }
p { margin: 0 0 1rem; }
.soft { margin: 0; color: var(--soft); }
pre { margin: 0 0 1rem; padding: 0.75rem; white-space: pre-wrap; overflow-wrap: anywhere; background: var(--panel); border-radius: 0.625rem; font: 0.875rem/1.6 ui-monospace, monospace; }
form { display: grid; gap: 0.75rem; margin: 0 0 1.5rem; }
button, input { min-height: 2.75rem; padding: 0.5rem 1rem; color: var(--text); background: var(--page); border: 1px solid var(--line); border-radius: 0.375rem; font: inherit; }
button { cursor: pointer; }
button.first { color: var(--on-accent); background: var(--accent); border-color: var(--accent); }
a { color: var(--accent); }
:focus-visible { outline: 3px solid var(--accent); outline-offset: 2px; }
`;

/** Content security policy: the page loads nothing, and its form is sent to the gateway alone. */
export const ANSWER_POLICY = contentSecurityPolicy(ANSWER_STYLE, ["form-action 'self'"]);

/** Returns the page as HTML. It has no scripts, and opening it answers nothing, because email scanners open links, too. Pure. */
export function answerPage(page: AnswerPage): string {
  return htmlPage({ title: "Answer an agent", style: ANSWER_STYLE, main: pageContent(page) });
}

function pageContent(page: AnswerPage): string {
  if (page.state === "failed") return `<h1>This cannot be answered here</h1>\n<p>${escapedHtml(page.message)}</p>`;
  const { sessionName, sessionUrl } = page;
  const open = `<p><a href="${escapedHtml(sessionUrl)}">Open the session</a></p>`;
  if (page.state !== "open") {
    const title = page.state === "answered" ? "The agent has your answer" : "Nothing is left to answer";
    return `<p class="soft">${escapedHtml(sessionName)}</p>\n<h1>${title}</h1>\n${open}`;
  }
  const { post, chosen } = page;
  const isPermission = post.choices.some(({ effect }) => effect === "allow");
  const choices = offeredChoices(post);
  // The answer that was chosen in the email comes first.
  const sorted = [...choices.filter(({ value }) => value === chosen), ...choices.filter(({ value }) => value !== chosen)];
  const buttons = sorted.map(({ label, value }) => {
    const isFirst = value === chosen ? ' class="first"' : "";
    return `<button name="choice" value="${escapedHtml(value)}"${isFirst}>${escapedHtml(label)}</button>`;
  });
  const field =
    '<label for="text">Your answer</label>\n<input id="text" name="text" autocomplete="off" required>\n<button class="first">Send</button>';
  return [
    `<p class="soft">${escapedHtml(sessionName)}</p>`,
    `<h1>${escapedHtml(post.title)}</h1>`,
    post.details === "" ? "" : `<pre>${escapedHtml(post.details)}</pre>`,
    post.isTyped ? `<form method="post">\n${field}\n</form>` : "",
    `<form method="post">\n${buttons.join("\n")}\n</form>`,
    isPermission ? "<p>To allow it, open the session.</p>" : "",
    open,
  ]
    .filter((part) => part !== "")
    .join("\n");
}
