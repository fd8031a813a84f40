import type { KnownValues } from "./known-values.ts";

/** Part of a text. */
export type Piece =
  | { kind: "literal"; text: string }
  | { kind: "variable"; name: string }
  | { kind: "uuid"; text: string }
  | { kind: "date"; text: string };

const UUID = "[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}";
const DATE = "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?Z";
const UUID_OR_DATE = new RegExp(`(${UUID})|(${DATE})`, "g");
const WHOLE_UUID = new RegExp(`^${UUID}$`);
const WHOLE_DATE = new RegExp(`^${DATE}$`);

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
