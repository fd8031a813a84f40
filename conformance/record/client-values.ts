import type { Json } from "../trace/format.ts";
import type { KnownValues } from "./known-values.ts";

/** Minimum length of a token that is recognized inside other texts. Shorter ones could be ordinary words. */
const MIN_TOKEN_LENGTH = 8;

/** Values that the client has sent, log positions that it will send, and tokens that must not appear in the trace. */
export class ClientValues {
  readonly #tokens: readonly string[];
  readonly #known: KnownValues;
  readonly #whole = new Set<Json>();
  readonly #texts: string[] = [];
  /** Log positions that the client sends later, with their variables once assigned. */
  readonly #places: Map<number, string | null>;

  constructor(tokens: readonly string[], places: readonly number[], known: KnownValues) {
    this.#tokens = tokens;
    this.#known = known;
    this.#places = new Map(places.map((place) => [place, null]));
  }

  add(value: Json): void {
    this.#whole.add(value);
    if (typeof value === "string") this.#texts.push(value);
  }

  /** Returns true if the client has sent exactly this value. */
  isWhole(value: Json): boolean {
    return this.#whole.has(value);
  }

  /** Returns true if anything that the client has sent contains this text. */
  includes(text: string): boolean {
    return this.#texts.some((one) => one.includes(text));
  }

  isToken(text: string): boolean {
    return this.#tokens.includes(text);
  }

  /** Returns true if a text contains a token. */
  hasToken(text: string): boolean {
    return this.isToken(text) || this.#tokens.some((token) => token.length >= MIN_TOKEN_LENGTH && text.includes(token));
  }

  /** Removes the tokens from a text. */
  withoutTokens(text: string): string {
    const long = this.#tokens.filter((token) => token.length >= MIN_TOKEN_LENGTH);
    return long.reduce((rest, token) => rest.replaceAll(token, "(token)"), text);
  }

  /**
   * Creates the variable for a log position. Returns null if the client does not send the position later, or if it already has a
   * variable.
   */
  variableOfPlace(place: number): string | null {
    if (this.#places.get(place) !== null) return null;
    const name = this.#known.name("seq");
    this.#places.set(place, name);
    return name;
  }

  /** Returns the variable of a log position. */
  place(place: number): string | null {
    return this.#places.get(place) ?? null;
  }
}
