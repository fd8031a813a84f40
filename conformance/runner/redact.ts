/** Maximum nesting depth shown in a report. */
const MAX_REPORTED_DEPTH = 100;
/** Maximum length of a text shown in a report. */
const MAX_REPORTED_LENGTH = 10_000;
/** Minimum length of a token to redact. Shorter ones could be ordinary words. */
export const MIN_TOKEN_LENGTH = 8;

/**
 * Prepares a value for a report: redacts the tokens given to the suite, and truncates deep or long values, so that the report can
 * be written whatever a server sends.
 */
export function redact(value: unknown, tokens: Iterable<string> = []): unknown {
  return shown(
    value,
    [...tokens].filter(({ length }) => length >= MIN_TOKEN_LENGTH),
    0,
  );
}

function shown(value: unknown, tokens: readonly string[], depth: number): unknown {
  if (typeof value === "string") {
    const clean = tokens.reduce((text, token) => text.replaceAll(token, "(token)"), value);
    return clean.length > MAX_REPORTED_LENGTH ? `${clean.slice(0, MAX_REPORTED_LENGTH)}… (${clean.length} characters)` : clean;
  }
  if (typeof value !== "object" || value === null) return value;
  if (depth >= MAX_REPORTED_DEPTH) return "…";
  if (Array.isArray(value) || value instanceof Set) return [...value].map((one) => shown(one, tokens, depth + 1));
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) => [String(shown(name, tokens, depth + 1)), shown(one, tokens, depth + 1)]),
  );
}
