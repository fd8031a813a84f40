import { Marked } from "marked";
import { escapedHtml } from "../../../core/util/escaping.ts";

const CODE = "font:14px/1.4 ui-monospace,Menlo,Consolas,monospace";
const CELL = "padding:4px 10px;border:1px solid #d9d4cb";

/** Styles by element: email programs ignore style sheets. Headings stay smaller than the title of the email. */
const STYLES: Readonly<Record<string, string>> = {
  h1: "margin:20px 0 8px;font-size:18px",
  h2: "margin:20px 0 8px;font-size:17px",
  ...Object.fromEntries(["h3", "h4", "h5", "h6"].map((name) => [name, "margin:16px 0 8px;font-size:16px"])),
  p: "margin:0 0 12px",
  a: "color:#0d6470",
  pre: "margin:0 0 12px;padding:12px;white-space:pre-wrap;background:#f5f3ef;border-radius:6px",
  code: `${CODE};background:#f5f3ef`,
  blockquote: "margin:0 0 12px;padding-left:12px;color:#625c53;border-left:3px solid #d9d4cb",
  table: "margin:0 0 12px;border-collapse:collapse",
  th: CELL,
  td: CELL,
};

/** Addresses that a link may lead to. */
const SAFE = /^(https?:\/\/|mailto:)/i;

const MARKED = new Marked({
  gfm: true,
  breaks: true,
  // HTML is text.
  tokenizer: { html: () => undefined, tag: () => undefined },
  renderer: {
    // False leaves it to the library.
    link({ href, tokens }) {
      return SAFE.test(href) ? false : this.parser.parseInline(tokens);
    },
    // Loading an image would show its server that the email was opened, and whatever its address holds.
    image({ href, text }) {
      const label = escapedHtml(text || href);
      return SAFE.test(href) ? `<a href="${escapedHtml(href)}">${label}</a>` : label;
    },
    checkbox: ({ checked }) => (checked ? "☑ " : "☐ "),
  },
});

/** Returns Markdown as HTML for an email, which loads and runs nothing. Pure. */
export function markdownHtml(markdown: string): string {
  return MARKED.parse(markdown, { async: false }).replace(/<(\w+)/g, (start, name: string) =>
    name in STYLES ? `${start} style="${STYLES[name]}"` : start,
  );
}
