import { LIMITS } from "../../../generated/gateway/limits.ts";
import { type Shape, type UnknownField, unknownFields } from "../../../generated/runtime/shape.ts";
import { unknownNameProblem } from "../../../packages/strings/unknown-name.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { truncate } from "../../core/security/error-message.ts";
import { escapePointer } from "../../core/util/escaping.ts";

/** Maximum number of fields that an error names. */
const MAX_NAMED = 5;
/** Maximum length of a name in an error, in code points. */
const MAX_NAME_LENGTH = 60;

/**
 * Rejects the fields of a value that its shape does not accept, because they would have no effect. Deletes the read-only fields of a
 * resource that is sent back, so that no handler stores them.
 *
 * @throws GatewayError INVALID_MESSAGE
 */
export function rejectUnknown(value: object, shape: Shape): void {
  const sentBack: [object, string][] = [];
  const unknown = [...unknownFields(value, shape, (resource, name) => sentBack.push([resource, name])).take(MAX_NAMED)];
  for (const [resource, name] of sentBack) Reflect.deleteProperty(resource, name);
  const [first] = unknown;
  if (first === undefined) return;
  const details = unknown.map((field) => ({
    path: [...field.parents, field.name].map((name) => `/${escapePointer(truncate(name, MAX_NAME_LENGTH))}`).join(""),
    message: problemOf(field),
  }));
  const summary = `"${truncate(first.name, MAX_NAME_LENGTH)}" ${details[0]?.message}.`;
  throw new GatewayError("INVALID_MESSAGE", truncate(summary, LIMITS.errorMessageLength), { details });
}

function problemOf({ parents, name, known, isReadOnly }: UnknownField): string {
  if (isReadOnly) return "is read-only. Omit it, or send back the whole resource that you have read";
  return unknownNameProblem(name, known, parents[0] === "query" ? "query parameter" : "field");
}
