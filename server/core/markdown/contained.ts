import { STRAY_END_TAG } from "../util/escaping.ts";
import { codeIn, tokensOf } from "./tokens.ts";

/** A character that is active outside of code. An escaped character is matched first, so that it stays as it is. */
const ACTIVE = new RegExp(
  [
    /\\[\\<!\]#]/,
    // HTML, but not a web address in angle brackets.
    /<(?!https?:\/\/[^\s<>`]*>)/,
    // An image, which a viewer would load.
    /!(?=\[)/,
    // A link or its definition, unless it leads to the web, an email address or a file.
    /\](?=[(:](?!\s*(?:https?:\/\/|mailto:|[^\s:&\\<>\]]+(?::\d+)*(?:[\s)]|$))))/,
    // A heading like that of a message.
    /(?<=^ {0,3})#(?=# +(?:User|Agent|Diminuendo|New conversation with \S+), \d)/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "gm",
);
/** Number of a match, between characters that Unicode reserves for internal use. */
const NUMBERED = /\ufdd0(\d+)\ufdd1/g;
/** A stray end tag behind other text. At the start of a line, list item or quote, it would begin a block of HTML. */
const INERT_TAG = new RegExp(String.raw`${STRAY_END_TAG.source}(?<=(?:^|[\n\r])[^\s\d<>*+:[-][^\n\r]*)`, "gi");
const NEXT_SECTION = "\n\n# Next";

/**
 * Returns Markdown that can be a section of an exported conversation: HTML in it is text, images are links, and its last block of code is
 * closed. Code stays as it is, and so does a text that cannot affect a viewer. Returns null if that cannot be achieved. Pure.
 */
export function contained(markdown: string): string | null {
  const withoutInert = markdown.replace(INERT_TAG, "/");
  return withoutInert !== markdown && deactivated(withoutInert) === withoutInert ? markdown : deactivated(markdown);
}

function deactivated(markdown: string): string | null {
  const matches: string[] = [];
  const numbered = markdown.replace(/[\ufdd0\ufdd1]/g, "\ufffd").replace(ACTIVE, (match) => `\ufdd0${matches.push(match) - 1}\ufdd1`);
  const inCode = new Set(Array.from(codeIn(numbered).matchAll(NUMBERED), ([, number]) => number));
  const escaped = numbered.replace(NUMBERED, (_mark, number: string) => {
    const match = matches[Number(number)] ?? "";
    return inCode.has(number) || match.length > 1 ? match : match === "<" ? "&lt;" : `\\${match}`;
  });
  const tokens = tokensOf(escaped + NEXT_SECTION);
  // Escaping can move the boundaries of code.
  if (tokens.some(({ type }) => type === "html" || type === "image")) return null;
  const last = tokens.at(-1);
  const fence = last?.type === "code" ? /`{3,}|~{3,}/.exec(last.raw)?.[0] : undefined;
  return fence === undefined ? escaped : `${escaped}${escaped.endsWith("\n") ? "" : "\n"}${fence}`;
}
