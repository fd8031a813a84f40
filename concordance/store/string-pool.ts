/** Maximum number of remembered strings. With more distinct strings than this, sharing is not worth the memory. */
const MAX_POOLED_STRINGS = 10_000;

/** Returns the same object for equal strings, so that they share memory. */
export class StringPool {
  readonly #texts = new Map<string, string>();
  /** Most strings equal the previous one. */
  #last = "";

  intern(text: string): string {
    if (text !== this.#last) this.#last = this.#known(text);
    return this.#last;
  }

  #known(text: string): string {
    const known = this.#texts.get(text);
    if (known !== undefined) return known;
    if (this.#texts.size >= MAX_POOLED_STRINGS) this.#texts.clear();
    this.#texts.set(text, text);
    return text;
  }
}
