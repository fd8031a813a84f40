import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { explain, type Validator } from "../../../../generated/runtime/validation.ts";
import { parseExact, validateExact } from "../../../../packages/json/exact-json.ts";
import { truncate } from "../../../core/security/error-message.ts";
import { hasMoreValues, MAX_STORED_DEPTH, parsedJson } from "../../../core/util/json.ts";
import { isDeeper } from "../../../core/util/objects.ts";
import { TransferError } from "../transfer-error.ts";

/** Maximum length of the reason that a validator gives. It may list all types of events. */
const REASON_LENGTH = 120;

/**
 * Parses JSON from an archive, and validates it.
 *
 * @param text null if it is too long, or not UTF-8
 * @throws TransferError that names the first defect
 */
export function checkedJson<Value>(text: string | null, validate: Validator): Value {
  if (text === null) throw new TransferError("The text is too long, or not valid UTF-8.");
  if (hasMoreValues([text], LIMITS.archiveJsonValues))
    throw new TransferError(`The JSON has more than ${LIMITS.archiveJsonValues} values.`);
  const value = parsedJson(text, parseExact);
  if (value === undefined) throw new TransferError("The text is not valid JSON.");
  if (isNested(text) && isDeeper(value, MAX_STORED_DEPTH))
    throw new TransferError(`The JSON is nested more than ${MAX_STORED_DEPTH} levels deep.`);
  if (validateExact(validate, value)) return value as Value;
  const [{ path, message } = { path: "", message: "is not valid" }] = explain(validate.errors);
  throw new TransferError(`${path === "" ? "The value" : `The field ${path}`} ${truncate(message, REASON_LENGTH)}.`);
}

/** Whether JSON may have more than one level. */
function isNested(text: string): boolean {
  return text.includes("{", 1) || text.includes("[", 1);
}
