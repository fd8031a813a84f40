import { Hooks, Lexer, type Token, Tokenizer, type TokenizerExtensionFunction, type Tokens } from "marked";
import { underscoredName } from "../../../../shared/underscored-name.ts";
import { BLOCK_OPENER, blockFormula, type FormulaMatch, inlineFormula, replaceFormulas } from "./formula-syntax.ts";

export interface FormulaToken extends FormulaMatch {
  readonly type: "formula";
}

/** A footnote with its blocks, or a reference to one. */
export interface FootnoteToken {
  readonly type: "footnote" | "footnoteReference";
  readonly raw: string;
  /** In lower case. */
  readonly label: string;
  readonly tokens: Token[];
}

/** A quotation that begins with a marker such as `[!NOTE]`. */
export interface AlertToken {
  readonly type: "alert";
  readonly raw: string;
  readonly kind: "note" | "tip" | "important" | "warning" | "caution";
  readonly tokens: Token[];
}

const CJK = /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Hangul}\u3001-\u303f\uff01-\uffef]/u;
/** Delimiters of emphasis with the characters on both sides. */
const DELIMITERS = /(?<=([^\s*~]))(?:\*+|~~)(?=([^\s*~]))/gu;
const PUNCTUATION = /[\p{P}\p{S}]/u;
const URL_BEFORE_CJK_PUNCTUATION =
  /^(?:https?:\/\/|www\.)[^\s<，。、；：！？（）「」『』【】《》“”]+(?=[，。、；：！？（）「」『』【】《》“”])/;
const LINK_WITH_SPACES =
  /^(!?)\[([^[\]\n]{0,500})\]\(((?:sandbox:|file:|[\w.-]*\/)[^\s()<>"]*(?: [^\s()<>"]+){1,20}\.\w+(?:[:#][\w:-]+)?)\)/;
const REFERENCE = /^\[\^([^\s[\]]{1,100})\](?!\()/;
/** A footnote continues in the lines that follow directly and begin no other block, and in indented ones. */
const FOOTNOTE = /^ {0,3}\[\^([^\s[\]]{1,100})\]:[ \t]*(.*(?:\n(?![\s#>|]|\[\^|[-*+] |\d+\. |```|---).+|\n+(?: {2}|\t).*)*)/;
const ALERT = /^ {0,3}> ?\[!(note|tip|important|warning|caution)\](?![([])[ \t]*/i;
const NEXT_BLOCK = new RegExp(`\\n(?:\\n|${BLOCK_OPENER.source}| {0,3}\\[\\^[^\\s[\\]]{1,100}\\]:)`, "g");
/** Stands for `|` within a formula while a row is split into cells. Unicode reserves it for internal use. */
const PIPE = "\uffff";

/** Reads GitHub's Markdown with formulas, footnotes and alerts, and with emphasis in languages that write no spaces. */
export class MarkdownLexer extends Lexer {
  /** The text whose inline tokens are about to be read. */
  #inline = "";

  /** @param breaks whether each line end is a line break */
  constructor(breaks: boolean) {
    super({
      gfm: true,
      breaks,
      tokenizer: new MarkdownTokenizer(),
      extensions: {
        renderers: {},
        childTokens: {},
        block: [formulaBlock, footnote, alert],
        inline: [formula, reference, urlBeforePunctuation, linkWithSpaces],
        startBlock: [(text) => (nextBlock(text) ?? -2) + 1],
        startInline: [(text) => text.indexOf("$")],
      },
    });
    this.options.hooks = Object.assign(new Hooks(), { emStrongMask: (masked: string) => emphasisMask(this.#inline, masked) });
  }

  override inlineTokens(text: string, tokens?: Token[]): Token[] {
    this.#inline = text;
    return super.inlineTokens(text, tokens);
  }
}

class MarkdownTokenizer extends Tokenizer {
  override emStrong(text: string, masked: string, before = ""): Tokens.Em | Tokens.Strong | undefined {
    if (underscoredName(text)) return undefined;
    return super.emStrong(text, masked, text.startsWith("*") ? beforeOpener(text, before) : before);
  }

  override inlineText(text: string): Tokens.Text | undefined {
    const name = underscoredName(text);
    return name === undefined ? super.inlineText(text) : { type: "text", raw: name, text: name };
  }

  /** A single tilde means "about" or a range more often than deleted text. */
  override del(text: string, masked: string, before = ""): Tokens.Del | undefined {
    return text.startsWith("~~") ? super.del(text, masked, beforeOpener(text, before)) : undefined;
  }

  /** A line with only `=` within a formula underlines no heading. */
  override lheading(text: string): Tokens.Heading | undefined {
    const end = nextBlock(text);
    return super.lheading(end === null ? text : text.slice(0, end));
  }

  /** A `|` within a formula ends no cell. */
  override table(text: string): Tokens.Table | undefined {
    const [table = ""] = this.rules.block.table.exec(text) ?? [];
    if (!/\$|\\\(/.test(table)) return super.table(text);
    const rows = table.split("\n");
    const columns = cellCount(rows[1] ?? "");
    const guarded = rows.map((row) => {
      const changed = replaceFormulas(row, (raw) => raw.replaceAll("|", PIPE));
      return cellCount(changed) >= columns ? changed : row;
    });
    const queued = this.lexer.inlineQueue.length;
    const token = super.table(guarded.join("\n"));
    for (const cell of this.lexer.inlineQueue.slice(queued)) {
      // Two of `\|` are a norm, and a single one is the escape of Markdown.
      const isEscape = cell.src.split(`\\${PIPE}`).length === 2;
      cell.src = cell.src.replaceAll(isEscape ? `\\${PIPE}` : PIPE, "|").replaceAll(PIPE, "|");
    }
    return token && { ...token, raw: text.slice(0, token.raw.length) };
  }
}

function cellCount(row: string): number {
  return row
    .trim()
    .replaceAll(/^\||\|$/g, "")
    .split(/(?<!\\)\|/).length;
}

/** Returns the position of the line end at which a formula or a footnote interrupts a paragraph; null if none does. */
function nextBlock(text: string): number | null {
  for (const { 0: start, 1: opener, index } of text.matchAll(NEXT_BLOCK)) {
    if (start === "\n\n") return null;
    if (opener === undefined || (!isOpen(text.slice(0, index)) && blockFormula(text.slice(index + 1)) !== null)) return index;
  }
  return null;
}

/** Whether a paragraph has opened a formula within a line, so that the next `$$` closes it. */
function isOpen(paragraph: string): boolean {
  return paragraph.replaceAll(/`[^`]*`/g, "").split("$$").length % 2 === 0;
}

/** Returns the character that counts as the one before an opening delimiter. Chinese and Japanese have no space there. */
function beforeOpener(text: string, before: string): string {
  return CJK.test(before + (/^[*~]+(.)/u.exec(text)?.[1] ?? "")) ? " " : before;
}

/** Hides formulas, and punctuation between a delimiter and Chinese or Japanese text, from the search for closing delimiters. */
function emphasisMask(text: string, masked: string): string {
  if (!/[*_~]/.test(text)) return masked;
  const characters = masked.split("");
  replaceFormulas(text, (raw, index) => {
    characters.fill("a", index + 1, index + raw.length - 1);
    return raw;
  });
  for (const { 0: run, 1: before = "", 2: after = "", index } of masked.matchAll(DELIMITERS)) {
    if (!CJK.test(before + after) || PUNCTUATION.test(before) === PUNCTUATION.test(after)) continue;
    characters.fill("a", index - before.length, index).fill("a", index + run.length, index + run.length + after.length);
  }
  return characters.join("");
}

const formulaBlock: TokenizerExtensionFunction = (text, tokens) => {
  const found = blockFormula(text);
  const previous = tokens.at(-1);
  return found === null || (previous?.type === "text" && isOpen(previous.raw)) ? undefined : { type: "formula", ...found };
};

const formula: TokenizerExtensionFunction = (text, tokens) => {
  if (!text.startsWith("$") && !text.startsWith("\\")) return undefined;
  const previous = tokens.at(-1);
  const found = inlineFormula(text, previous?.type === "text" ? previous.raw.slice(-1) : "");
  return found === null ? undefined : { type: "formula", ...found };
};

const footnote: TokenizerExtensionFunction = function (text) {
  const [raw, label = "", content = ""] = FOOTNOTE.exec(text) ?? [];
  if (raw === undefined) return undefined;
  return { type: "footnote", raw, label: label.toLowerCase(), tokens: nested(this.lexer, content.replaceAll(/^(?: {1,4}|\t)/gm, "")) };
};

const reference: TokenizerExtensionFunction = function (text) {
  const [raw, label = ""] = REFERENCE.exec(text) ?? [];
  return raw === undefined || this.lexer.state.inLink
    ? undefined
    : { type: "footnoteReference", raw, label: label.toLowerCase(), tokens: [] };
};

const alert: TokenizerExtensionFunction = function (text) {
  const [marker, kind = ""] = ALERT.exec(text) ?? [];
  if (marker === undefined) return undefined;
  // An empty heading in place of the marker lets any block follow on the next line.
  const isAlone = /^(?:\n|$)/.test(text.slice(marker.length));
  const quote = this.lexer.tokenizer.blockquote(`> ${isAlone ? "#" : ""}${text.slice(marker.length)}`);
  if (quote === undefined) return undefined;
  const raw = marker + quote.raw.slice(isAlone ? 3 : 2);
  return { type: "alert", raw, kind: kind.toLowerCase(), tokens: quote.tokens.slice(isAlone ? 1 : 0) };
};

const urlBeforePunctuation: TokenizerExtensionFunction = function (text) {
  const [address] = URL_BEFORE_CJK_PUNCTUATION.exec(text) ?? [];
  return address === undefined || this.lexer.state.inLink ? undefined : this.lexer.tokenizer.url(address);
};

/** Models write paths with spaces without the angle brackets that Markdown requires. */
const linkWithSpaces: TokenizerExtensionFunction = function (text) {
  const [raw, mark, label, path] = LINK_WITH_SPACES.exec(text) ?? [];
  const link = raw === undefined ? undefined : this.lexer.tokenizer.link(`${mark}[${label}](<${path}>)`);
  return link && raw !== undefined ? { ...link, raw } : undefined;
};

/** Reads the blocks within a block. */
function nested(lexer: Lexer, text: string): Token[] {
  const { top } = lexer.state;
  lexer.state.top = true;
  const tokens = lexer.blockTokens(text, []);
  lexer.state.top = top;
  return tokens;
}
