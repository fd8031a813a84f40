import { Call } from "./call.ts";
import { ConcordanceError } from "./cluster/errors.ts";
import { retryPolicyOf } from "./cluster/retry-policy.ts";
import type { Router } from "./cluster/router.ts";
import { METHOD_SAFETY, type StreamMethod } from "./generated/calls.ts";
import { LIMITS } from "./generated/limits.ts";
import type { Operation } from "./generated/types.ts";

/** The parameters that decide how a call is routed and retried. */
interface RoutingParams {
  readonly consistency?: string | undefined;
  readonly cas?: number | undefined;
  readonly operations?: readonly Operation[] | undefined;
}

/** Maximum size of the frame around the parameters, in bytes. */
const ENVELOPE_BYTES = 128;
/** Levels of nesting added by the frame around the parameters. */
const ENVELOPE_LEVELS = 1;

/**
 * Makes a call. See `ConcordanceClient` for its errors.
 *
 * @param isForced whether the call may be repeated although it may then take effect twice
 */
export function makeCall(router: Router, method: StreamMethod, params: RoutingParams, isForced: boolean): Promise<object> {
  return new Promise((resolve, reject) => {
    // Check the limits here: the node would close the connection, or could not say which call it rejects.
    const text = encodeParams(params);
    const goesToLeader = METHOD_SAFETY[method] !== "read" || params.consistency === "linearizable";
    router.route(new Call(router, method, text, { goesToLeader, retryPolicy: retryPolicyOf(method, params, isForced) }, resolve, reject));
  });
}

/** Returns the parameters of a call as JSON. @throws ConcordanceError TOO_LARGE, INVALID_JSON if they do not fit into a frame */
export function encodeParams(params: object): string {
  const text = JSON.stringify(params);
  rejectTooLarge(text);
  rejectTooDeep(text);
  return text;
}

function rejectTooLarge(text: string): void {
  const most = LIMITS.frameBytes - ENVELOPE_BYTES;
  // A UTF-16 code unit takes at most three bytes in UTF-8.
  if (text.length * 3 <= most || Buffer.byteLength(text) <= most) return;
  throw new ConcordanceError("TOO_LARGE", `Message exceeds the maximum size of ${LIMITS.frameBytes} bytes.`);
}

function rejectTooDeep(text: string): void {
  const most = LIMITS.jsonNesting - ENVELOPE_LEVELS;
  if (text.length <= most * 2 || !isDeeper(text, most)) return;
  throw new ConcordanceError("INVALID_JSON", `Arrays and objects are nested deeper than ${LIMITS.jsonNesting} levels.`);
}

/** Whether arrays and objects in JSON text are nested deeper than a number of levels. */
export function isDeeper(text: string, levels: number): boolean {
  if (!hasMoreBrackets(text, levels)) return false;
  let depth = 0;
  let inString = false;
  for (let index = 0; index < text.length; index += 1) {
    const character = text[index];
    if (inString) {
      if (character === "\\") index += 1;
      else if (character === '"') inString = false;
    } else if (character === '"') {
      inString = true;
    } else if (character === "{" || character === "[") {
      depth += 1;
      if (depth > levels) return true;
    } else if (character === "}" || character === "]") {
      depth -= 1;
    }
  }
  return false;
}

/** A fast check that rules out nearly all texts. */
function hasMoreBrackets(text: string, most: number): boolean {
  let count = 0;
  for (const bracket of ["{", "["]) {
    for (let at = text.indexOf(bracket); at !== -1; at = text.indexOf(bracket, at + 1)) {
      count += 1;
      if (count > most) return true;
    }
  }
  return false;
}
