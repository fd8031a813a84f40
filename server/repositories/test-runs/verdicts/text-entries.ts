/* Splits a text of any language into nested entries, by brackets, commas, lines and indentation. Pure. */

/** A statement, an element of a list, or a line of data. */
export interface Entry {
  readonly parent: Entry | undefined;
  /** The bracket around the entry, a double quote for a line of a long string, or else empty. */
  readonly within: string;
  /** The entries of the same list or block, including this one. */
  readonly siblings: readonly Entry[];
  readonly children: Entry[];
  /** The tokens outside of its children. A pair of brackets appears as the opening one, and a long string as an empty one. */
  readonly head: string[];
  /** Its words and strings in their order, including those of its children. All strings have double quotes. */
  readonly values: string[];
  /** Number of its first line, from 1. */
  readonly line: number;
  endsWithComma: boolean;
}

interface List {
  readonly parent: Entry | undefined;
  readonly within: string;
  readonly siblings: Entry[];
  /** The entry that the next token continues. */
  open: Entry | undefined;
  /** Indentation of the line on which the last entry has begun. */
  indent: number;
}

/** Deeper entries count as part of their parents, which bounds time and recursion. */
const MAX_DEPTH = 40;
const COMMENT = /(?<!\S)#(?!!?\[[a-z]).*|\/\/(?<=(?:^|[,;{}()[\]])[ \t]*..).*|--(?<=^[ \t]*--) .*|(?<![^\s(])\/\*[\s\S]*?\*\//;
const LONG_STRING = /"""[\s\S]*?"""|'''[\s\S]*?'''|`[^`\n]*\n[^`]*`|\br#"[\s\S]*?"#|(?<=[=(] ?)"\\?\n(?:\\[\s\S]|[^"\\])*"/;
const STRING = /"(?:\\.|[^"\\\n])*"|(?<![&<]|\w{3})'(?:\\.|[^'\\\n])*'|`[^`\n]*`/;
const TOKEN = new RegExp(
  [
    `(?<comment>${COMMENT.source})`,
    `(?<long>${LONG_STRING.source})`,
    String.raw`(?:\b[bfru]{1,2})?(?<string>${STRING.source})`,
    String.raw`(?<word>-?[\p{L}\p{N}_$]+)`,
    String.raw`\n[ \t]*|[=!<>:]=+|=>|\S`,
  ].join("|"),
  "gmu",
);
const LONG_QUOTES = /^(?:"""|'''|`|r#"|"\\?)|(?:"""|'''|`|"#?)$/g;
/** The start of `a, b = f()`, whose commas separate no entries. */
const MORE_TARGETS = /^,[\w., ]+ :?= /;

/** Returns the outermost entries of a text, without comments. Unbalanced brackets only change how the entries nest. */
export function textEntries(text: string): Entry[] {
  const reader = new EntryReader();
  for (const { 0: token, index, groups = {} } of text.matchAll(TOKEN)) {
    if (token.startsWith("\n")) reader.beginLine(token.length - 1);
    else if (groups.comment !== undefined) reader.line += token.split("\n").length - 1;
    else if (groups.long !== undefined) reader.addLongString(token.replace(LONG_QUOTES, "").split("\n"));
    else if (groups.string !== undefined) reader.add(`"${groups.string.slice(1, -1)}"`, true);
    else if (token === ",") reader.addComma(MORE_TARGETS.test(text.slice(index, index + 80)));
    else if (token === ";") reader.endEntry();
    else if (")]}".includes(token)) reader.closeBracket();
    else reader.add(token, groups.word !== undefined);
  }
  return reader.root.siblings;
}

class EntryReader {
  readonly root: List = { parent: undefined, within: "", siblings: [], open: undefined, indent: 0 };
  line = 1;
  /** The lists that have not ended, from the outermost one. */
  readonly #lists = [this.root];
  #indent = 0;
  #isLineStart = false;

  get #innermost(): List {
    return this.#lists.at(-1) ?? this.root;
  }

  beginLine(indent: number): void {
    this.line++;
    this.#indent = indent;
    this.#isLineStart = true;
  }

  add(token: string, isValue: boolean): void {
    if (this.#isLineStart) this.#followIndentation(token);
    this.#isLineStart = false;
    const list = this.#innermost;
    if (list.open === undefined) {
      const { parent, within, siblings } = list;
      list.open = { parent, within, siblings, children: [], head: [], values: [], line: this.line, endsWithComma: false };
      list.indent = this.#indent;
      siblings.push(list.open);
      parent?.children.push(list.open);
    }
    list.open.head.push(token);
    if (isValue) for (const { open } of this.#lists) open?.values.push(token);
    if ("([{".includes(token)) this.#enter(token);
  }

  addLongString(lines: readonly string[]): void {
    this.add('""', false);
    const depth = this.#lists.length;
    this.#enter('"');
    for (const [index, line] of lines.entries()) {
      if (index > 0) this.line++;
      if (line.trim() !== "") this.add(`"${line.trim()}"`, true);
      this.endEntry();
    }
    this.#lists.length = depth;
  }

  addComma(isInAssignment: boolean): void {
    const bracket = this.#lists.findLastIndex(({ within }) => within !== "");
    const isInStatement = isInAssignment || this.#innermost.open?.head[0] === "return";
    if (bracket === -1 || (isInStatement && this.#lists[bracket]?.within === "{")) return;
    this.#lists.length = bracket + 1;
    const { open } = this.#innermost;
    if (open !== undefined) open.endsWithComma = true;
    this.endEntry();
  }

  endEntry(): void {
    this.#innermost.open = undefined;
  }

  closeBracket(): void {
    const bracket = this.#lists.findLastIndex(({ within }) => within !== "");
    if (bracket !== -1) this.#lists.length = bracket;
    this.#isLineStart = false;
  }

  #enter(within: string): void {
    if (this.#lists.length < MAX_DEPTH)
      this.#lists.push({ parent: this.#innermost.open, within, siblings: [], open: undefined, indent: this.#indent });
  }

  /** Decides whether the first token of a line continues an entry, begins its child, or begins the next one. */
  #followIndentation(token: string): void {
    while (this.#innermost.within === "" && this.#indent <= (this.#lists.at(-2)?.indent ?? -1)) this.#lists.pop();
    const { open, indent } = this.#innermost;
    if (open === undefined || ".?:&".includes(token) || (token === "{" && open.head[0] !== "{")) return;
    if (this.#indent > indent) this.#enter("");
    else this.endEntry();
  }
}
