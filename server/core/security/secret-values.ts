import { LIMITS } from "../../../generated/gateway/limits.ts";

/** The marker that stands in place of a secret. */
export const REDACTED = "[redacted]";
/** Default minimum length of a value that is removed. Shorter ones occur in ordinary text. */
const MIN_LENGTH = 8;
/** Minimum length of a prefix of a value that is treated as one. Shorter ones occur in ordinary text, and reveal nothing. */
const MIN_PREFIX = 4;
/** Length from which the prefix of a value is secret in any case. */
const LONG_PREFIX = 8;

/** Removes known secrets from texts and JSON values. Finds them as they are, line by line, and as JSON and URLs contain them. */
export class SecretValues {
  /** Forms in which the secrets can be written. */
  readonly #forms: string[] = [];

  constructor(secrets: readonly string[], minLength = MIN_LENGTH) {
    this.add(secrets, minLength);
  }

  /** Adds secrets. Streams that have begun remove them too. */
  add(secrets: readonly string[], minLength = MIN_LENGTH): void {
    const values = secrets.flatMap((value) => [value, ...value.split(/[\r\n]+/)]).map((value) => value.trim());
    const forms = new Set(values.filter(({ length }) => length >= minLength).flatMap(writtenForms));
    for (const form of forms.difference(new Set(this.#forms))) this.#forms.push(form);
  }

  get isEmpty(): boolean {
    return this.#forms.length === 0;
  }

  /** Removes secrets from a whole text, also one that was cut within a secret. */
  remove(text: string): string {
    return this.isEmpty ? text : this.stream().end(text);
  }

  /** Splits a text at its secrets, which are at the odd indexes of the result. */
  split(text: string): string[] {
    const bounds = [0, ...placesOf(this.#forms, text).flat()];
    return bounds.map((start, index) => text.slice(start, bounds[index + 1]));
  }

  /** Removes secrets from all texts of a JSON value, and what is nested deeper than `jsonDepth`. */
  removeFrom<Value>(value: Value): Value {
    return this.isEmpty ? value : (this.#clean(value) as Value);
  }

  /** Overwrites secrets in a file. */
  removeFromFile(bytes: Uint8Array): Uint8Array {
    const original = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    const found = this.#forms.filter((form) => original.includes(form));
    if (found.length === 0) return bytes;
    const clean = Buffer.from(bytes);
    for (const form of found) {
      for (let at = clean.indexOf(form); at !== -1; at = clean.indexOf(form, at)) clean.fill("*", at, at + Buffer.byteLength(form));
    }
    return clean;
  }

  /** Starts to remove secrets from a text that arrives in pieces. */
  stream(): SecretStream {
    return new SecretStream(this.#forms);
  }

  #clean(value: unknown, level = 0): unknown {
    if (typeof value === "string") return this.remove(value);
    if (typeof value !== "object" || value === null) return value;
    if (level > LIMITS.jsonDepth) return REDACTED;
    if (Array.isArray(value)) return value.map((item) => this.#clean(item, level + 1));
    if (Object.getPrototypeOf(value) !== Object.prototype) return value;
    return Object.fromEntries(Object.entries(value).map(([name, item]) => [this.remove(name), this.#clean(item, level + 1)]));
  }
}

/** Removes secrets from a text that arrives in pieces, also those that begin in one piece and end in another. */
class SecretStream {
  readonly #forms: readonly string[];
  /** End of the text that was passed on, as far as a secret may begin with it. */
  #passed = "";
  /** Text after it that is held back, because it is probably the prefix of a secret. */
  #held = "";

  constructor(forms: readonly string[]) {
    this.#forms = forms;
  }

  /** Adds a piece. Returns what can be passed on. */
  next(piece: string): string {
    return this.#add(piece, true);
  }

  /** Adds a piece after which something else follows. Nothing is held back, but a secret can still continue afterwards. */
  end(piece = ""): string {
    return this.#add(piece, false);
  }

  #add(piece: string, mayHold: boolean): string {
    const text = this.#passed + this.#held + piece;
    const from = this.#passed.length;
    const { clean, end } = this.#withoutSecrets(text, from);
    const prefix = this.#prefixAt(text, end);
    const tail = text.slice(prefix);
    const isHeld = mayHold && tail.length >= MIN_PREFIX;
    const until = isHeld ? Math.max(prefix, from) : text.length;
    this.#passed = text.slice(prefix, until);
    this.#held = text.slice(until);
    if (isHeld || !this.#reveals(tail)) return clean + text.slice(Math.max(end, from), until);
    return clean + text.slice(Math.max(end, from), prefix) + (from === text.length ? "" : REDACTED);
  }

  /**
   * Replaces the secrets in a text.
   *
   * @param from start of the text that was not passed on yet
   * @returns the text between `from` and the end of the last secret, and that end
   */
  #withoutSecrets(text: string, from: number): { clean: string; end: number } {
    let clean = "";
    let end = 0;
    for (const [start, stop] of placesOf(this.#forms, text)) {
      clean += text.slice(Math.max(end, from), Math.max(start, from)) + REDACTED;
      end = stop;
    }
    return { clean, end };
  }

  /** Returns the start of the longest prefix of a secret at the end of a text; its length if there is none. */
  #prefixAt(text: string, from: number): number {
    let first = text.length;
    for (const form of this.#forms) {
      const [initial = ""] = form;
      let at = text.indexOf(initial, Math.max(from, text.length - form.length + 1));
      while (at !== -1 && at < first && !form.startsWith(text.slice(at))) at = text.indexOf(initial, at + 1);
      if (at !== -1) first = Math.min(first, at);
    }
    return first;
  }

  /** Whether the prefix of a secret is long enough to be secret itself. */
  #reveals(prefix: string): boolean {
    if (prefix.length < MIN_PREFIX) return false;
    return this.#forms.some((form) => form.startsWith(prefix) && (prefix.length >= LONG_PREFIX || prefix.length * 2 >= form.length));
  }
}

type Place = [start: number, end: number];

/** Returns the places of secrets in a text, in order. Secrets that contain or overlap each other share a place. */
function placesOf(forms: readonly string[], text: string): Place[] {
  const found: Place[] = [];
  for (const form of forms) {
    for (let at = text.indexOf(form); at !== -1; at = text.indexOf(form, at + form.length)) found.push([at, at + form.length]);
  }
  const places: Place[] = [];
  for (const place of found.sort(([left], [right]) => left - right)) {
    const last = places.at(-1);
    if (last === undefined || place[0] >= last[1]) places.push(place);
    else last[1] = Math.max(last[1], place[1]);
  }
  return places;
}

function writtenForms(value: string): string[] {
  // A lone surrogate cannot be encoded for a URL.
  return [value, JSON.stringify(value).slice(1, -1), encodeURIComponent(value.toWellFormed())];
}
