/** A mention of a file that is being typed. */
export interface Mention {
  /** Index of its `@`, and the index after its last character. */
  readonly start: number;
  readonly end: number;
  /** The text between `@` and the cursor. */
  readonly query: string;
}

/** Maximum length of a query. */
const MAX_LENGTH = 200;
/** The `@` of an email address or a URL begins no mention. Chinese and Japanese have no spaces before it. */
const TYPED = /(?<![\w@./:+`-])@(?:"([^"\n]*)"?|([^\s"@]*))$/;
const WRITTEN = /((?<![\w@./:+`-])@(?:"[^"\n]+"|[^\s"@]*[^\s"@.,;:!?)]))/;

/** Returns the mention that ends at the cursor or contains it; null if there is none. Pure. */
export function mentionAt(draft: string, cursor: number): Mention | null {
  const match = TYPED.exec(draft.slice(Math.max(0, cursor - MAX_LENGTH), cursor));
  if (match === null) return null;
  const [typed, quoted, plain = ""] = match;
  if (quoted !== undefined && typed.length > 2 && typed.endsWith('"') && !quoted.endsWith("/")) return null;
  const rest = /^(?:[\w./-]*[\w/])?/.exec(draft.slice(cursor, cursor + MAX_LENGTH))?.[0] ?? "";
  return { start: cursor - typed.length, end: cursor + rest.length, query: quoted ?? plain };
}

/** Returns the text that replaces a mention. A space follows a file; after a folder, the mention continues. Pure. */
export function mentionOf(path: string): string {
  return `@${/[\s"@]/.test(path) ? JSON.stringify(path) : path}${path.endsWith("/") ? "" : " "}`;
}

/** Splits a draft, so that the parts with odd indexes are its mentions. Pure. */
export function splitAtMentions(draft: string): string[] {
  return draft.split(WRITTEN);
}
