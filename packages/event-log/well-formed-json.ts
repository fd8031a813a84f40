/** A JSON escape. The group matches a lone surrogate. */
const ESCAPES = /\\(?:u(d[89a-f][0-9a-f]{2})|.)/g;
const REPLACEMENT = "\ufffd";

/**
 * Replaces lone surrogates in the output of `JSON.stringify` by U+FFFD. `JSON.stringify` writes them as escapes, and many parsers
 * reject a message that contains one.
 */
export function wellFormedJson(json: string): string {
  if (!json.includes("\\ud")) return json;
  return json.replace(ESCAPES, (found, surrogate: string | undefined) => (surrogate === undefined ? found : REPLACEMENT));
}
