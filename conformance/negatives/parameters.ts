import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import type { Kind } from "./case.ts";
import { atLimit, breaking } from "./values.ts";

/** A text for a parameter, with the constraint that it violates. */
export interface TextTrial {
  kind: Kind;
  text: string;
}

type ParameterLocation = "path" | "query" | "header";

/** Texts that cannot be parsed as a type. */
const WRONG: Readonly<Record<string, TextTrial[]>> = {
  integer: [
    { kind: "wrong-type", text: "seven" },
    { kind: "wrong-type", text: "true" },
    { kind: "wrong-type", text: "null" },
    { kind: "wrong-type", text: "0x7" },
    { kind: "not-integer", text: "1.5" },
  ],
  boolean: [
    { kind: "wrong-type", text: "yes" },
    { kind: "wrong-type", text: "7" },
    { kind: "wrong-type", text: "TRUE" },
    { kind: "wrong-type", text: "null" },
  ],
};

/** Characters allowed in a header. */
const HEADER_TEXT = /^[\x20-\x7e]*$/;
/** Maximum length of an encoded text. Servers limit the request line, so longer texts would test that limit. */
const MAX_ENCODED_LENGTH = 8_000;
/** Path segments that clients and proxies remove, even if encoded. */
const DOTS = new Set([".", ".."]);

/** Returns texts that violate each constraint of a parameter. */
export function brokenTexts(schema: JsonSchema, where: ParameterLocation): TextTrial[] {
  const wrong = typeof schema.type === "string" ? (WRONG[schema.type] ?? []) : [];
  return [...wrong, ...asTexts(breaking(schema, null))].filter(({ text }) => canCarry(where, text));
}

/** Returns texts that are just valid. A parameter without constraints accepts any text. */
export function keptTexts(schema: JsonSchema, where: ParameterLocation): TextTrial[] {
  const kept = asTexts(atLimit(schema, null));
  const isFree = kept.length === 0 && schema.type === "string" && schema.enum === undefined && schema.pattern === undefined;
  const all: TextTrial[] = isFree ? [{ kind: "at-limit", text: "anything" }] : kept;
  return all.filter(({ text }) => canCarry(where, text));
}

function asTexts(trials: { kind: Kind; value: unknown }[]): TextTrial[] {
  return trials.map(({ kind, value }) => ({ kind, text: String(value) }));
}

function canCarry(where: ParameterLocation, text: string): boolean {
  if (!text.isWellFormed()) return false;
  // An empty header counts as none.
  if (where === "header") return text !== "" && HEADER_TEXT.test(text) && text.trim() === text;
  if (encodeURIComponent(text).length > MAX_ENCODED_LENGTH) return false;
  return where === "query" || (text !== "" && !DOTS.has(text));
}
