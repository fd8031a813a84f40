import type { RunError } from "../../../../generated/gateway/types.ts";
import { EXHAUSTED } from "../../../agents/model/requests/endpoint-limit.ts";

/** Words of providers for an overload, a rate limit or a short outage. ACP has no code for them, so agent programs pass on only the text. */
const OVERLOAD =
  /overloaded|rate[ _-]?limit|too many requests|at capacity|high demand|resource[ _]exhausted|service unavailable|transient error|throttl(?:ed|ing)|\b(?:status|code|error|HTTP)\W{1,4}(?:429|50[234]|529)\b/i;
/** Beginning of the error of a workflow. */
const STEP_PREFIX = /^Step \w+: /;

/** Whether a run has failed because the provider of its model accepts no requests for a while. Pure. */
export function isOverload({ code, message }: RunError): boolean {
  if (code !== "AGENT_FAILED" && code !== "AGENT_UNAVAILABLE") return false;
  return OVERLOAD.test(message.replace(STEP_PREFIX, "")) && !EXHAUSTED.test(message) && !/exceeds the quota/.test(message);
}
