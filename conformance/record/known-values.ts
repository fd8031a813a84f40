/** Minimum length of a value that is recognized inside other texts. Shorter ones could be ordinary words. */
const MIN_VALUE_LENGTH = 16;

const UUID = "[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}";
const DATE = "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?Z";
const UUID_OR_DATE = new RegExp(`(${UUID})|(${DATE})`, "g");
const WHOLE_UUID = new RegExp(`^${UUID}$`);
const WHOLE_DATE = new RegExp(`^${DATE}$`);

/** Values that have become variables, and the names in use. */
export class KnownValues {
  /** Names by value and kind. */
  readonly #names = new Map<string, string>();
  readonly #long = new Map<string, string>();
  readonly #taken = new Map<string, number>();

  /** Returns an unused name: `session`, `session2`, … */
  name(wanted: string): string {
    const count = (this.#taken.get(wanted) ?? 0) + 1;
    this.#taken.set(wanted, count);
    return count === 1 ? wanted : `${wanted}${count}`;
  }

  /** Creates a variable for a value of a kind, such as a type of the spec. */
  add(kind: string, value: string, name: string): string {
    this.#names.set(valueKey(kind, value), name);
    if (value.length >= MIN_VALUE_LENGTH) this.#long.set(value, name);
    return name;
  }

  /** Returns the variable for a value of a kind. */
  get(kind: string, value: string): string | undefined {
    return this.#long.get(value) ?? this.#names.get(valueKey(kind, value));
  }

  /** Finds long known values inside a text, sorted by position; at the same position, the longest first. */
  within(text: string): { at: number; value: string; name: string }[] {
    const found = [...this.#long].flatMap(([value, name]) => {
      const places: { at: number; value: string; name: string }[] = [];
      for (let at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + value.length)) places.push({ at, value, name });
      return places;
    });
    return found.toSorted((a, b) => a.at - b.at || b.value.length - a.value.length);
  }
}

function valueKey(kind: string, value: string): string {
  return `${kind}|${value}`;
}

/** Part of a text. */
type Piece =
  { kind: "literal"; text: string } | { kind: "variable"; name: string } | { kind: "uuid"; text: string } | { kind: "date"; text: string };

export function isUuid(text: string): boolean {
  return WHOLE_UUID.test(text);
}

export function isDate(text: string): boolean {
  return WHOLE_DATE.test(text);
}

/** Splits a text into known values, other UUIDs, dates, and the literal text between them. */
export function piecesOf(text: string, known: KnownValues): Piece[] {
  const pieces: Piece[] = [];
  let at = 0;
  for (const { at: begin, value, name } of known.within(text)) {
    if (begin < at) continue;
    pieces.push(...plainPieces(text.slice(at, begin)), { kind: "variable", name });
    at = begin + value.length;
  }
  return [...pieces, ...plainPieces(text.slice(at))];
}

function plainPieces(text: string): Piece[] {
  const pieces: Piece[] = [];
  let at = 0;
  for (const { 0: found, 1: uuid, index } of text.matchAll(UUID_OR_DATE)) {
    if (index > at) pieces.push({ kind: "literal", text: text.slice(at, index) });
    pieces.push({ kind: uuid === undefined ? "date" : "uuid", text: found });
    at = index + found.length;
  }
  if (at < text.length) pieces.push({ kind: "literal", text: text.slice(at) });
  return pieces;
}

/** Returns a regular expression for a text. Variables remain references. */
export function expressionOf(pieces: readonly Piece[]): string {
  const parts = pieces.map((piece) => {
    if (piece.kind === "literal") return escapePattern(piece.text);
    if (piece.kind === "variable") return reference(piece.name);
    return piece.kind === "uuid" ? UUID : DATE;
  });
  return `^${parts.join("")}$`;
}

/** Returns a reference to a variable. */
export function reference(name: string): string {
  return `\${${name}}`;
}

/** Writes `$` as a character class, since `${…}` would be a variable. */
function escapePattern(text: string): string {
  return text.replaceAll(/[\\^.*+?()[\]{}|/]/g, "\\$&").replaceAll("$", "[$]");
}
