// Generated from scripts/generate/client-runtime/event-json.ts by `npm run generate`. Do not edit.

/** Kinds of objects whose content JSON keeps. */
const JSON_KINDS = new Set(["Object", "Array", "String", "Number", "Boolean"]);

/**
 * Returns the `data` or `meta` of a room's event as JSON.
 *
 * @param invalid creates the error for a value that is too large, or whose content JSON would lose, such as binary data or a Map
 */
export function eventJson(value: unknown, field: string, maxBytes: number, invalid: (message: string) => Error): string | undefined {
  let problem = "cannot be written as JSON.";
  function check(this: Record<string, unknown>, key: string, converted: unknown): unknown {
    if (converted === null || (typeof converted !== "object" && typeof converted !== "bigint")) return converted;
    // The `toJSON` of a Buffer has turned it into a plain object.
    const kind = Object.prototype.toString.call(ArrayBuffer.isView(this[key]) ? this[key] : converted).slice("[object ".length, -1);
    if (JSON_KINDS.has(kind)) return converted;
    problem = `contains a value of type ${kind}, which is not JSON. Convert it, for example bytes to Base64.`;
    throw new TypeError(problem);
  }
  let json: string | undefined;
  try {
    json = JSON.stringify(value, check);
  } catch {
    throw invalid(`${field} ${problem}`);
  }
  // A UTF-16 code unit takes at most three bytes in UTF-8.
  if (json !== undefined && json.length * 3 > maxBytes && new TextEncoder().encode(json).length > maxBytes) {
    throw invalid(`${field} exceeds the maximum size of ${maxBytes} bytes.`);
  }
  return json;
}
