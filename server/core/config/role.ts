import { SCALARS } from "../../../generated/gateway/scalars.ts";
import { list, oneOf, type Variables } from "./variables.ts";

/** The work that a gateway does. */
export interface RoleConfig {
  /** A `front` serves clients, a `worker` runs sessions, and `all` does both. */
  readonly role: "all" | "front" | "worker";
  /** Sorted. */
  readonly workerLabels: readonly string[];
}

const { pattern, maxLength } = SCALARS.WorkerLabel;

/** Reads `GATEWAY_ROLE` and `WORKER_LABELS`. */
export function readRole(env: Variables, problems: string[]): RoleConfig {
  const role = oneOf(env, "GATEWAY_ROLE", ["all", "front", "worker"], "all", problems);
  const workerLabels = [...new Set(list(env, "WORKER_LABELS"))].sort();
  if ((role === "front" || role === "worker") && !env["DATABASE_URL"]) {
    problems.push("GATEWAY_ROLE: must be all without DATABASE_URL. Only a cluster has fronts and workers.");
  }
  if (role === "front" && workerLabels.length > 0) problems.push("WORKER_LABELS: must not be set on a front, which runs no sessions.");
  if (!workerLabels.every((label) => label.length <= maxLength && new RegExp(pattern).test(label))) {
    problems.push(`WORKER_LABELS: must be labels like gpu,zone=eu, each of up to ${maxLength} lowercase letters, digits and . _ = -`);
  }
  return { role, workerLabels };
}
