import { MIN_TOKEN_LENGTH } from "../runner/redact.ts";
import type { Json } from "../trace/format.ts";
import { isObject } from "../trace/match.ts";
import { jsonOrText } from "../wire/body.ts";
import type { KnownValues } from "./known-values.ts";
import type { Observed } from "./relay/recording.ts";

const POSITION_FIELDS = ["afterSeq", "beforeSeq", "seq", "sinceRevision", "since"];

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

/** Returns the log positions that the client sends. They differ between runs. */
export function logPositionsIn(observed: readonly Observed[]): number[] {
  return observed.flatMap((one) => {
    switch (one.kind) {
      case "sent":
        return positionsInValue(jsonOrText(Buffer.from(one.text)));
      case "request":
        return [...positionsInValue(jsonOrText(Buffer.from(one.body))), ...positionsInQuery(one.path), ...positionsInHeaders(one.headers)];
      case "opened":
        return [...positionsInQuery(one.path), ...positionsInHeaders(one.headers)];
      default:
        return [];
    }
  });
}

function positionsInValue(value: Json): number[] {
  if (Array.isArray(value)) return value.flatMap(positionsInValue);
  if (!isObject(value)) return [];
  return Object.entries(value).flatMap(([name, one]) =>
    POSITION_FIELDS.includes(name) && typeof one === "number" ? [one] : positionsInValue(one),
  );
}

function positionsInQuery(path: string): number[] {
  const query = new URLSearchParams(path.split("?")[1] ?? "");
  return POSITION_FIELDS.flatMap((name) => query.getAll(name).map(Number));
}

function positionsInHeaders(headers: Readonly<Record<string, string>>): number[] {
  const last = headers["last-event-id"];
  return last === undefined ? [] : [Number(last)];
}
