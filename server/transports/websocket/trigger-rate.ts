import { LIMITS } from "../../../generated/gateway/limits.ts";
import { MessageRate, type RateLimitResult } from "../pipeline/message-rate.ts";

/** Number of droppable events whose names are remembered. */
const MAX_NAMES = 1000;
/** Multiple of the limit from which droppable events count as a flood. A fast mouse exceeds the limit, and must not close a chat. */
const FLOOD_FACTOR = 10;

/**
 * Rate limit of a connection's `trigger` messages, with a separate allowance for droppable events. It learns from earlier messages which
 * these are, because only the gateway that owns the rooms has their definitions.
 */
export class TriggerRate {
  readonly #reliable = new MessageRate(LIMITS.triggersPerWindow);
  readonly #droppable = new MessageRate(LIMITS.triggersPerWindow);
  readonly #flood = new MessageRate(FLOOD_FACTOR * LIMITS.triggersPerWindow);
  readonly #droppableNames = new Set<string>();

  /** Records whether an event is droppable. Returns whether that is a change. */
  learn(roomId: string, event: string, isDroppable: boolean): boolean {
    const names = this.#droppableNames;
    const name = `${roomId} ${event}`;
    if (!isDroppable) return names.delete(name);
    if (names.has(name)) return false;
    if (names.size >= MAX_NAMES) names.clear();
    names.add(name);
    return true;
  }

  /** @param now monotonic time in ms */
  admit({ roomId, event }: Readonly<Record<string, unknown>>, now: number): RateLimitResult {
    if (!this.#droppableNames.has(`${roomId} ${event}`)) return this.#reliable.admit(now);
    const flood = this.#flood.admit(now);
    if (flood.kind !== "admitted") return flood;
    const result = this.#droppable.admit(now);
    return result.kind === "flooding" ? { ...result, kind: "limited" } : result;
  }
}
