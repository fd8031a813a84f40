import { LIMITS } from "../../../generated/gateway/limits.ts";
import { redactPaths } from "./redact-paths.ts";
import { MAX_SCANNED_UNITS, redactSecrets } from "./redact-secrets.ts";

const STACK_LINE = /^[ \t]+at .*$/gm;
/** An error of OpenSSL as Node.js reports it. Only its reason means anything to people. */
const TLS_ERROR = /\b(?:(?:read|write) EPROTO )?[\dA-F]{8,16}:error:[\dA-F]{8}:SSL routines:\w*:([^:\n]{1,100}):.*/g;
const ELLIPSIS = "…";
/** Incomplete "[redacted]" or "[path]" at the end of a truncated text. */
const PART_OF_A_MARK = /\[[a-z]{0,8}$/;

/**
 * Makes a text safe for clients: removes stack traces, absolute paths and anything that looks like a secret, and truncates it to
 * `errorMessageLength`. Use it for all text from other programs, for example from agents. Safe text stays unchanged.
 */
export function safeMessage(text: string): string {
  const input = text.slice(0, MAX_SCANNED_UNITS).replace(STACK_LINE, "").replace(TLS_ERROR, "TLS has failed ($1).").trimEnd();
  // The ellipsis of a truncated text is not part of its last word.
  const end = input.endsWith(ELLIPSIS) ? ELLIPSIS : "";
  const clean = redactPaths(redactSecrets(input.slice(0, input.length - end.length))).trim();
  if (clean === "") return "No reason was given.";
  const short = truncate(clean + end, LIMITS.errorMessageLength);
  return short === clean + end ? short : `${short.slice(0, -1).replace(PART_OF_A_MARK, "").trimEnd()}${ELLIPSIS}`;
}

/** Truncates a text to a number of code points. The last one becomes an ellipsis. */
export function truncate(text: string, codePoints: number): string {
  if (text.length <= codePoints) return text;
  // A code point has at most two units, so the rest need not be split.
  const points = [...text.slice(0, 2 * codePoints + 1)];
  return points.length <= codePoints ? text : `${points.slice(0, codePoints - 1).join("")}…`;
}
