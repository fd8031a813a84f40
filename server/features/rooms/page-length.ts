import { LIMITS } from "../../../generated/gateway/limits.ts";
import { exceededBound } from "../../core/util/json-bounds.ts";

/** Returns how many of the first events fit into a reply. Their values are limited too, because the gateway parses and serializes them. */
export function pageLength(events: readonly string[]): number {
  let [count, bytes] = [0, 0];
  for (const json of events) {
    bytes += Buffer.byteLength(json);
    if (bytes > LIMITS.eventsPageBytes) break;
    count++;
  }
  while (count > 1 && exceededBound(`[${events.slice(0, count).join()}]`, LIMITS.jsonValues) !== null) count = Math.ceil(count / 2);
  return count;
}
