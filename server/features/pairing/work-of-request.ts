import { isRecord } from "../../core/util/objects.ts";
import type { DeviceWork } from "./paired-devices.ts";

/**
 * The operations and messages that start or direct lasting work, with its kind, and the field of the request or response that has its ID.
 * A turn that a device sends names the device itself.
 */
const WORK: Readonly<Record<string, readonly [kind: DeviceWork["kind"], field: string]>> = {
  "SessionProcesses.create": ["terminal", "id"],
  write_process: ["terminal", "processId"],
  "Sessions.steer": ["turn", "turnId"],
  steer: ["turn", "turnId"],
  "SessionQueue.update": ["turn", "turnId"],
  change_queued_turn: ["turn", "turnId"],
  "Automations.create": ["automation", "id"],
  "Automations.update": ["automation", "id"],
  "Automations.resume": ["automation", "id"],
  "Automations.rotateUrl": ["automation", "id"],
  "Automations.run": ["run", "id"],
  "AutomationRuns.retry": ["run", "id"],
  "AutomationRunSteps.decide": ["run", "id"],
  "Landings.create": ["landing", "id"],
  "Landings.approve": ["landing", "id"],
  "Landings.reject": ["landing", "id"],
  "Landings.retry": ["landing", "id"],
  "Landings.review": ["landing", "id"],
  "Reviews.create": ["review", "id"],
  "Reviews.send": ["review", "id"],
  "Comparisons.create": ["comparison", "id"],
  "Comparisons.feedback": ["comparison", "id"],
  "SessionPullRequests.merge": ["merge", "sessionId"],
};

/** Returns the work that a successful request has started; null if there is none. Pure. */
export function workOfRequest(name: string, request: object, response: unknown): DeviceWork | null {
  const work = WORK[name];
  if (work === undefined) return null;
  const [kind, field] = work;
  const fields: Record<string, unknown> = { ...(isRecord(response) && response), ...request };
  const { sessionId } = request as Pick<DeviceWork, "sessionId">;
  return { kind, id: String(fields[field]), ...(sessionId !== undefined && { sessionId }) };
}
