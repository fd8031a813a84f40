import { isRecord } from "../../core/util/is-record.ts";
import { objectsIn } from "./json-fields.ts";

/**
 * Reads a notification that lists all background tasks of an agent, see `KnownAgent.taskListMethod`. Returns whether any of them works for
 * the user, as opposed to `ambient` housekeeping; undefined if it contains no list. Pure.
 */
export function listsBackgroundWork(params: unknown): boolean | undefined {
  const message = isRecord(params) ? params["message"] : undefined;
  const tasks = isRecord(message) ? message["tasks"] : undefined;
  return Array.isArray(tasks) ? objectsIn(tasks).some((task) => task["ambient"] !== true) : undefined;
}
