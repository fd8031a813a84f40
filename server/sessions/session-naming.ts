import { MESSAGES } from "../../generated/gateway/messages.ts";
import { SCALARS } from "../../generated/gateway/scalars.ts";
import type { SessionRecord } from "./session-record.ts";

/** Maximum length of a title, in code points. */
const MAX_TITLE_LENGTH = 60;
/** Share of the length that a title keeps at least when it is cut between words. */
const MIN_TITLE_SHARE = 0.6;
/** Number of lines that are searched for text. */
const MAX_SEARCHED_LINES = 200;

/** Characters that are invisible or change the direction of text. Joiners within emoji and words are kept. */
const INVISIBLE =
  /[\p{Cc}\u00ad\u061c\u115f\u1160\u180e\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\u2800\u3164\ufeff\uffa0\ufff9-\ufffb\u{e0000}-\u{e007f}]/gu;
/** Combining marks beyond those that any language stacks on a letter. */
const STACKED_MARKS = /(\p{M}{4})\p{M}+/gu;

/** Markup that is replaced by the text that it shows. */
const MARKUP: readonly (readonly [RegExp, string])[] = [
  // Comments, closing tags, and tags with attributes. A plain tag such as `<div>` may be what the prompt is about.
  [/<!--.*?(?:-->|$)/g, " "],
  [/<([a-z][\w-]*)>([^<>]*)<\/\1>/gi, "$2"],
  [/<\/[a-z][^<>]*>/gi, " "],
  [/<[a-z][\w:-]*[\s/][^<>=]*=[^<>]*(?:>|$)/gi, " "],
  // Images and links.
  [/!?\[([^[\]]*)\]\([^()\s]*(?:\s+"[^"]*")?\)/g, "$1"],
  // Code and emphasis.
  [/(?<!`)(`+)([^`]+)\1/g, "$2"],
  [/(^|[\s(])(\*{1,3}|_{1,3}|~~)(?=\S)([^*_~]*?\S)\2(?=$|[\s).,:;!?])/g, "$1$3"],
  // Headings, quotes and list items.
  [/^\s*(?:(?:#{1,6}|>|[-*+]|\d{1,3}[.)])\s+)+/, ""],
];
/** A line that only separates: a code fence, a rule or an underline. */
const SEPARATOR = /^\s*(?:`{3,}|~{3,}|[-=*_]{3,}\s*$)/;

/** Name of sessions that were created without one: the default of `create_session`, which the validator fills in. */
export const DEFAULT_NAME = defaultName();

/** Decides whether a prompt or the agent names a session. */
export class SessionNaming {
  /** IDs of the connections that do not get the name from the first prompt. */
  readonly excludedClients = new Set<string>();
  readonly #record: SessionRecord;
  /** Whether the session keeps its name, even if it is the default one. */
  #isNamed: boolean;
  /** Name that the first prompt gave to the session; null if it gave none, or a user has changed it. */
  #promptName: string | null = null;
  /** Whether the first prompt was before the session was loaded, and `recall` has not been called since. */
  #isUnknown: boolean;

  constructor(record: SessionRecord, hadTurns: boolean) {
    this.#record = record;
    this.#isNamed = hadTurns;
    this.#isUnknown = hadTurns;
  }

  /** The protocol does not announce the first name to a connection that sends the prompt, or has left the session. */
  exclude(clientId: string | undefined): void {
    if (clientId !== undefined && !this.#isNamed) this.excludedClients.add(clientId);
  }

  /** Keeps the current name: later prompts do not rename the session. */
  keepName(): void {
    this.#isNamed = true;
    this.#isUnknown = false;
    this.#promptName = null;
  }

  /** Whether the session still has the name that its first prompt gave it. */
  get isNamedByPrompt(): boolean {
    return this.#promptName !== null && this.#promptName === this.#record.name;
  }

  /** Whether the first prompt has named the session, and no user since. */
  get isAutomatic(): boolean {
    return this.#promptName !== null;
  }

  /** Finds out whether a session that was loaded again still has the name from its first prompt. */
  async recall(readFirstPrompt: () => Promise<string>): Promise<void> {
    if (!this.#isUnknown) return;
    const name = promptTitle(await readFirstPrompt());
    if (this.#isUnknown && name === this.#record.name) this.#promptName = name;
    this.#isUnknown = false;
  }

  /** Returns the name that a title of the agent gives to the session; null if the session keeps its name. */
  nameFromTitle(title: string, latestPrompts: readonly string[] = []): string | null {
    const name = promptTitle(title);
    if (name === null || this.#promptName === null) return null;
    // An agent without a title reports its first or a recent prompt, which can continue with instructions that users must not see.
    const prompts = [this.#promptName, ...latestPrompts.map(promptTitle)];
    return prompts.some((prompt) => prompt !== null && name.startsWith(prompt.replace(/…$/, ""))) ? null : name;
  }

  /** Returns the name that a prompt gives to the session; null if the session has a name. Only one prompt names it. */
  nameFrom(prompt: string): string | null {
    if (this.#isNamed || this.#record.name !== DEFAULT_NAME) return null;
    const title = promptTitle(prompt);
    if (title !== null) this.#isNamed = true;
    this.#promptName = title;
    return title;
  }
}

/** Created at its first use, which loads the data of all locales. */
let graphemes: Intl.Segmenter | undefined;

/**
 * Returns the title of a session from its first prompt: the first line with text, without markup and invisible characters, shortened
 * between words. Null if the prompt has no text. Pure.
 */
export function promptTitle(prompt: string): string | null {
  const line = promptLine(prompt);
  return line && shortened(line);
}

/** Like `promptTitle`, but returns the whole line. Pure. */
export function promptLine(prompt: string): string | null {
  for (const line of prompt.slice(0, SCALARS.Prompt.maxLength).split(/[\n\r\v\f\u0085\u2028\u2029]+/, MAX_SEARCHED_LINES)) {
    const text = SEPARATOR.test(line) ? "" : plainText(line);
    if (/[\p{L}\p{N}\p{S}]/u.test(shortened(text))) return text;
  }
  return null;
}

function plainText(line: string): string {
  // A very long line is cut early, because only its first part is used.
  let text = line
    .slice(0, 100 * MAX_TITLE_LENGTH)
    .toWellFormed()
    .replace(/\t/g, " ")
    .replace(INVISIBLE, "")
    .replace(STACKED_MARKS, "$1");
  for (const [markup, shown] of MARKUP) text = text.replace(markup, shown);
  return text.replace(/\s+/g, " ").trim();
}

/** Cuts a text between words or, if a word is too long, between characters as readers see them. */
function shortened(text: string): string {
  if ([...text].length <= MAX_TITLE_LENGTH) return text;
  let kept = "";
  let points = 1;
  graphemes ??= new Intl.Segmenter(undefined, { granularity: "grapheme" });
  for (const { segment } of graphemes.segment(text)) {
    points += [...segment].length;
    if (points > MAX_TITLE_LENGTH) break;
    kept += segment;
  }
  const isBetweenWords = text[kept.length] === " ";
  const lastSpace = isBetweenWords ? kept.length : kept.lastIndexOf(" ");
  if (lastSpace >= MAX_TITLE_LENGTH * MIN_TITLE_SHARE) kept = kept.slice(0, lastSpace);
  return `${kept.replace(/[\s,;:.–—-]+$/u, "")}…`;
}

function defaultName(): string {
  const message: { name?: string } & Record<string, unknown> = { type: "create_session", agentType: "any" };
  MESSAGES.create_session.validate(message);
  return message.name ?? "";
}
