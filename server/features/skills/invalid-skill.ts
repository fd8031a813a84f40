import { GatewayError } from "../../core/request/gateway-error.ts";
import { truncate } from "../../core/security/error-message.ts";

/** Maximum length of a name or value in an error message, in code points. */
const QUOTED_LENGTH = 100;

/** Returns the error for an upload that is not a valid skill. @param problem names the problem, and then the remedy */
export function invalidSkill(problem: string): GatewayError {
  return new GatewayError("INVALID_MESSAGE", problem, { details: [{ path: "", message: "must be a valid skill" }] });
}

/** Puts a name or value from an upload into quotes for an error message. */
export function quoted(text: string): string {
  return `"${truncate(text.replace(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, " "), QUOTED_LENGTH)}"`;
}
