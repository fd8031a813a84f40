import { Lexer, type Token, type Tokens } from "marked";
import { linkText } from "./slack-markup.ts";

/** Formats of a text in a message of Slack. */
type Style = Partial<Record<"bold" | "italic" | "strike" | "code", true>>;

/** Part of a line. Slack shows its text as it is: nothing in it notifies people or becomes an emoji. */
type Inline =
  | { readonly type: "text"; readonly text: string; readonly style?: Style }
  | { readonly type: "link"; readonly url: string; readonly text: string; readonly style?: Style };

/** Part of a `rich_text` block. */
export type RichElement =
  | { readonly type: "rich_text_section" | "rich_text_preformatted" | "rich_text_quote"; readonly elements: readonly Inline[] }
  | {
      readonly type: "rich_text_list";
      readonly style: "bullet" | "ordered";
      readonly indent: number;
      readonly offset?: number;
      readonly elements: readonly { readonly type: "rich_text_section"; readonly elements: readonly Inline[] }[];
    };

/** Maximum length of the JSON of a message's text. Slack rejects messages whose blocks have more than about 13,000 characters. */
const MAX_LENGTH = 9000;
/** Maximum length of a text that is not divided. */
const PIECE = 2000;
/** Maximum length of the address of a link. Slack accepts 3,000 characters. */
const MAX_URL = 3000;
/** Maximum width to which cells are padded. Otherwise one long cell would multiply the size of a table. */
const MAX_COLUMN = 120;
/** Addresses that a link may lead to. */
const SAFE = /^(https?:|mailto:)/i;
const ENTITIES: Readonly<Record<string, string>> = { "&amp;": "&", "&lt;": "<", "&gt;": ">", "&quot;": '"', "&#39;": "'", "&nbsp;": " " };

/**
 * Converts Markdown to the text of messages. Divides it between blocks and lines, so that each part fits into one message and more text only changes
 * the last part. Pure.
 */
export function richText(markdown: string): RichElement[][] {
  return divided(new Lexer({ gfm: true, breaks: true }).lex(markdown).flatMap((token) => blockOf(token, 0)));
}

/** Returns a text that is shown as it is, with a fixed width. Pure. */
export function preformatted(text: string): RichElement[][] {
  return divided([{ type: "rich_text_preformatted", elements: [{ type: "text", text }] }]);
}

/** Returns a text that is shown as a quotation. Pure. */
export function quoted(text: string): RichElement[][] {
  return divided([{ type: "rich_text_quote", elements: [{ type: "text", text }] }]);
}

function blockOf(token: Token, indent: number): RichElement[] {
  switch (token.type) {
    case "space":
    case "def":
      return [];
    case "heading":
      return [section([...inline(token.tokens, { bold: true }), NEW_LINE])];
    case "code":
      return [{ type: "rich_text_preformatted", elements: [{ type: "text", text: (token as Tokens.Code).text || " " }] }];
    case "blockquote":
      return quoteOf(token as Tokens.Blockquote);
    case "list":
      return listOf(token as Tokens.List, indent);
    case "table":
      return [{ type: "rich_text_preformatted", elements: [{ type: "text", text: tableText(token as Tokens.Table) }] }];
    case "hr":
      return [section([{ type: "text", text: "———\n" }])];
    case "paragraph":
    case "text":
      return [section([...inline(token.tokens ?? [token], {}), NEW_LINE])];
    default:
      return [section([{ type: "text", text: token.raw }])];
  }
}

const NEW_LINE: Inline = { type: "text", text: "\n" };

function section(elements: readonly Inline[]): RichElement {
  return { type: "rich_text_section", elements: filled(elements) };
}

/** Slack rejects elements without text. */
function filled(elements: readonly Inline[]): readonly Inline[] {
  const shown = elements.filter(({ text }) => text !== "");
  return shown.length === 0 ? [{ type: "text", text: " " }] : shown;
}

/** Slack has no blocks within quotations, so code and lists follow as separate blocks. */
function quoteOf({ tokens }: Tokens.Blockquote): RichElement[] {
  return tokens.flatMap((token): RichElement[] => {
    if (token.type !== "paragraph") return blockOf(token, 0);
    return [{ type: "rich_text_quote", elements: filled(inline(token.tokens, {})) }];
  });
}

function listOf({ ordered, start, items }: Tokens.List, indent: number): RichElement[] {
  return items.flatMap((item, index) => {
    const isText = (token: Token) => token.type === "text" || token.type === "paragraph";
    const mark: Inline[] = item.task ? [{ type: "text", text: item.checked ? "☑ " : "☐ " }] : [];
    const text = item.tokens.filter(isText).flatMap((token, line) => [...(line === 0 ? [] : [NEW_LINE]), ...inline([token], {})]);
    const offset = ordered ? (start === "" ? 1 : start) - 1 + index : 0;
    const line: RichElement = {
      type: "rich_text_list",
      style: ordered ? "ordered" : "bullet",
      indent: Math.min(indent, 8),
      ...(offset === 0 ? {} : { offset }),
      elements: [{ type: "rich_text_section", elements: filled([...mark, ...text]) }],
    };
    const others = item.tokens.filter((token) => !isText(token) && token.type !== "checkbox");
    return [line, ...others.flatMap((token) => blockOf(token, indent + 1))];
  });
}

/** Returns a table with columns of equal width. */
function tableText({ header, rows }: Tokens.Table): string {
  const lines = [header, ...rows].map((cells) =>
    cells.map(({ tokens }) =>
      inline(tokens, {})
        .map(({ text }) => text)
        .join(""),
    ),
  );
  const widths = header.map((_cell, column) => Math.min(MAX_COLUMN, Math.max(...lines.map((cells) => cells[column]?.length ?? 0))));
  const texts = lines.map((cells) =>
    cells
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join("  ")
      .trimEnd(),
  );
  return [texts[0], widths.map((width) => "-".repeat(width)).join("  "), ...texts.slice(1)].join("\n");
}

function inline(tokens: readonly Token[] = [], style: Style): Inline[] {
  return tokens.flatMap((token): Inline[] => {
    const text = (content: string, more: Style = {}): Inline[] => {
      const all = { ...style, ...more };
      return content === "" ? [] : [{ type: "text", text: content, ...(Object.keys(all).length === 0 ? {} : { style: all }) }];
    };
    switch (token.type) {
      case "strong":
        return inline(token.tokens, { ...style, bold: true });
      case "em":
        return inline(token.tokens, { ...style, italic: true });
      case "del":
        return inline(token.tokens, { ...style, strike: true });
      case "codespan":
        return text((token as Tokens.Codespan).text, { code: true });
      case "br":
        return text("\n");
      case "escape":
        return text((token as Tokens.Escape).text);
      case "link":
      case "image":
        return linkOf(token as Tokens.Link | Tokens.Image, style);
      case "text":
        return token.tokens === undefined ? text(withoutEntities((token as Tokens.Text).text)) : inline(token.tokens, style);
      default:
        return text(token.raw);
    }
  });
}

function linkOf({ href, text, tokens }: Tokens.Link | Tokens.Image, style: Style): Inline[] {
  const shown =
    inline(tokens, {})
      .map((part) => part.text)
      .join("") ||
    text ||
    href;
  if (!SAFE.test(href) || !URL.canParse(href)) return [{ type: "text", text: shown }];
  if (href.length > MAX_URL) return [{ type: "text", text: linkText(shown, href) }];
  return [{ type: "link", url: href, text: shown, ...(Object.keys(style).length === 0 ? {} : { style }) }];
}

function withoutEntities(text: string): string {
  return text.replace(/&(?:amp|lt|gt|quot|#39|nbsp);/g, (entity) => ENTITIES[entity] ?? entity);
}

/** Divides elements into parts that fit into one message. */
function divided(elements: readonly RichElement[]): RichElement[][] {
  return packed(elements.flatMap(pieces));
}

/** Puts as many consecutive elements into each part as fit into one message. */
function packed<Element>(elements: readonly Element[]): Element[][] {
  const parts: Element[][] = [];
  let room = 0;
  for (const element of elements) {
    const size = JSON.stringify(element).length;
    if (size > room) {
      parts.push([]);
      room = MAX_LENGTH;
    }
    parts.at(-1)?.push(element);
    room -= size;
  }
  return parts;
}

/** Divides an element that does not fit into one message. Only its text is long. */
function pieces(element: RichElement): RichElement[] {
  if (JSON.stringify(element).length <= PIECE) return [element];
  if (element.type === "rich_text_list") {
    const [first, ...rest] = element.elements.flatMap(({ elements }) => groups(elements));
    if (first === undefined) return [element];
    return [{ ...element, elements: [{ type: "rich_text_section", elements: first }] }, ...rest.map(section)];
  }
  return groups(element.elements).map((elements) => ({ ...element, elements }));
}

function groups(elements: readonly Inline[]): Inline[][] {
  return packed(elements.flatMap((part) => splitLines(part.text).map((text) => ({ ...part, text }))));
}

/** Divides a text at the ends of lines or words, if it has any. */
function splitLines(text: string): string[] {
  const found: string[] = [];
  let rest = text;
  while (rest.length > PIECE) {
    const line = rest.lastIndexOf("\n", PIECE - 1);
    const word = rest.lastIndexOf(" ", PIECE - 1);
    let end = line > PIECE / 4 ? line + 1 : word > PIECE / 4 ? word + 1 : PIECE;
    if ((rest.charCodeAt(end - 1) & 0xfc00) === 0xd800) end--;
    found.push(rest.slice(0, end));
    rest = rest.slice(end);
  }
  return [...found, rest];
}
