import { REDACTED, type SecretValues } from "./secret-values.ts";

/** Maximum length of the text on each side of a marker that identifies it, in UTF-16 units. */
const CONTEXT_UNITS = 300;
/** Maximum number of markers that are matched, which limits the time that it takes. */
const MAX_MARKERS = 1000;
/** Contexts by which markers are matched, most specific first: the number of lines up to the marker, and whether its whole line counts. */
const CONTEXTS = [
  [8, true],
  [4, true],
  [2, true],
  [1, true],
  [1, false],
] as const;

/** A text with markers in place of its secrets. */
export interface RedactedText {
  readonly shown: string;
  /** The value of each marker, in order. It is the marker itself where the text contains that word. */
  readonly values: readonly string[];
}

/** Redacts a text so that it can be restored. Pure. */
export function redactText(text: string, secrets: SecretValues): RedactedText {
  const pieces = secrets.split(text);
  return {
    shown: pieces.map((piece, index) => (index % 2 === 1 ? REDACTED : piece)).join(""),
    values: pieces.flatMap((piece, index) => (index % 2 === 1 ? [piece] : markerOffsets(piece).map(() => REDACTED))),
  };
}

/**
 * Returns the value of each marker in a changed version of a redacted text, identified by the text around it. A value is used at most
 * once, and is undefined unless it is certain. Pure.
 */
export function matchMarkers(former: RedactedText, changed: string): (string | undefined)[] {
  const offsets = markerOffsets(changed);
  const values: (string | undefined)[] = offsets.map(() => undefined);
  if (offsets.length === 0 || Math.max(offsets.length, former.values.length) > MAX_MARKERS) return values;
  const unused = new Set(markerOffsets(former.shown).map((at, index) => ({ at, value: former.values[index] })));
  for (const [lines, isWhole] of CONTEXTS) {
    const candidates = Map.groupBy(unused, ({ at }) => contextOf(former.shown, at, lines, isWhole));
    const open = [...offsets.entries()].filter(([index]) => values[index] === undefined);
    for (const [context, markers] of Map.groupBy(open, ([, at]) => contextOf(changed, at, lines, isWhole))) {
      const found = candidates.get(context) ?? [];
      const value = found[0]?.value;
      if (context === "" || markers.length > found.length || found.some((other) => other.value !== value)) continue;
      for (const [index] of markers) values[index] = value;
      for (const used of found.slice(0, markers.length)) unused.delete(used);
    }
  }
  return values;
}

/** Replaces the markers of a text with their values. Markers without a value stay. Pure. */
export function fillMarkers(text: string, values: readonly (string | undefined)[]): string {
  let index = 0;
  return text.replaceAll(REDACTED, () => values[index++] ?? REDACTED);
}

/** Returns the offsets of the markers in a text. Pure. */
export function markerOffsets(text: string): number[] {
  const offsets: number[] = [];
  for (let at = text.indexOf(REDACTED); at !== -1; at = text.indexOf(REDACTED, at + REDACTED.length)) offsets.push(at);
  return offsets;
}

/** Returns the text around a marker, without white space and quotes, which a change of format affects. */
function contextOf(text: string, at: number, lines: number, isWhole: boolean): string {
  const before = text.slice(Math.max(0, at - CONTEXT_UNITS), at).split("\n");
  const after = isWhole ? text.slice(at, at + CONTEXT_UNITS).split("\n", 1) : [];
  return [...before.slice(-lines), ...after].join("").replace(/[\s"']/g, "");
}
