import { ConcordanceError, type ErrorDetail, encodeParams } from "#concordance-client";
import { explain, type Validator } from "../../../generated/runtime/validation.ts";
import { parseExact, validateExact } from "../../../packages/json/exact-json.ts";
import { parsedJson } from "../../core/util/json.ts";

/** Validation keyword for the size of a JSON value. */
const SIZE_KEYWORD = "x-max-json-bytes";

/**
 * Returns the parameters of a call as Concordance would receive them: as JSON, validated, and with their defaults.
 *
 * @throws ConcordanceError INVALID_REQUEST, TOO_LARGE, INVALID_JSON
 */
export function received<Received>(validate: Validator, params: object): Received {
  const parsed = parseExact(encodeParams(params));
  if (validateExact(validate, parsed)) return parsed as Received;
  const details = explain(validate.errors);
  if (validate.errors?.[0]?.keyword === SIZE_KEYWORD) throw new ConcordanceError("TOO_LARGE", "The request is too large.", { details });
  throw invalid(details);
}

/** Returns the cursor of the page after a key. It equals that of Concordance, so that it stays valid when the entries move. */
export function cursorAfter(key: string): string {
  return Buffer.from(JSON.stringify([key])).toString("base64url");
}

/** Returns the last key of the page before. @throws ConcordanceError INVALID_REQUEST */
export function keyBefore(cursor: string): string {
  const parsed = parsedJson(Buffer.from(cursor, "base64url").toString("utf8"));
  if (Array.isArray(parsed) && typeof parsed[0] === "string" && cursorAfter(parsed[0]) === cursor) return parsed[0];
  throw invalid([{ path: "/cursor", message: "must be the nextCursor of a previous page" }]);
}

/** Returns bytes that sort like the UTF-16 code units of a key. */
export function sortKey(key: string): Buffer {
  return Buffer.from(key, "utf16le").swap16();
}

function invalid(details: readonly ErrorDetail[]): ConcordanceError {
  return new ConcordanceError("INVALID_REQUEST", "The request does not match its schema.", { details });
}
