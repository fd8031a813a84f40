import { LIMITS } from "../../../generated/gateway/limits.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { truncate } from "../../core/security/error-message.ts";
import { composedName, isSystemFile } from "../../core/util/archive-names.ts";
import type { FormLimits } from "../../files/uploads/form-receiver.ts";

/** Name of the file that makes a folder a skill. */
export const SKILL_FILE = "SKILL.md";

/** Limits of a form with a skill. Those of operating systems do not count as its files. */
export const SKILL_FORM: FormLimits = {
  files: 2 * LIMITS.skillFiles,
  fileBytes: LIMITS.skillUnpackedBytes,
  totalBytes: LIMITS.skillUnpackedBytes,
};

const GIT_FOLDER = /(^|[/\\])\.git([/\\]|$)/i;
/** Maximum lengths that file systems support, in bytes. */
const NAME_BYTES = 255;
const PATH_BYTES = 1000;

/** Maximum length of a name or value in an error message, in code points. */
const QUOTED_LENGTH = 100;

/** Whether a file is not part of the skill, but was added by an operating system or by git. */
export function isIgnored(path: string): boolean {
  return isSystemFile(path) || GIT_FOLDER.test(path);
}

/**
 * Checks the path of an uploaded file, and returns it in the form in which it is stored.
 *
 * @throws GatewayError INVALID_MESSAGE
 */
export function checkPath(given: string): string {
  if (given.includes("\\")) {
    throw invalidSkill(`The path ${quoted(given)} has a backslash. Pack the folder with a program that separates folders by "/".`);
  }
  if (given.startsWith("/") || /^[A-Za-z]:/.test(given)) {
    throw invalidSkill(`The path ${quoted(given)} is absolute. Pack the folder of the skill itself.`);
  }
  const parts = composedName(given)
    .split("/")
    .filter((part) => part !== "" && part !== ".");
  if (parts.includes("..")) {
    throw invalidSkill(`The path ${quoted(given)} leads out of the skill. Move the file into its folder, and pack it again.`);
  }
  const path = parts.join("/");
  if (path === "" || /\p{Cc}/u.test(path)) throw invalidSkill(`The file name ${quoted(given)} is not valid. Rename the file.`);
  if (Buffer.byteLength(path) > PATH_BYTES || parts.some((part) => Buffer.byteLength(part) > NAME_BYTES)) {
    throw invalidSkill(`The path ${quoted(given)} is too long. Rename the file.`);
  }
  return path;
}

/** Returns the error for an upload that is not a valid skill. @param problem names the problem, and then the remedy */
export function invalidSkill(problem: string): GatewayError {
  return new GatewayError("INVALID_MESSAGE", problem, { details: [{ path: "", message: "must be a valid skill" }] });
}

/** Puts a name or value from an upload into quotes for an error message. */
export function quoted(text: string): string {
  return `"${truncate(text.replace(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, " "), QUOTED_LENGTH)}"`;
}
