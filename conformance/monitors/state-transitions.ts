import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { JsonObject } from "../trace/format.ts";
import { isObject } from "../trace/match.ts";
import type { Monitor, Violation } from "./monitor.ts";

/** Reason given for state changes after a restart, which the transition table does not cover. */
const RECOVERY_REASON = "gateway_restarted";

/** Checks that session states change only as the transition table allows, and from the current state. */
export class StateTransitions implements Monitor {
  readonly #moves: ReadonlyMap<string, readonly string[]>;
  readonly #states = new Map<string, string>();

  constructor({ stateMachines }: ProtocolModel) {
    this.#moves = new Map(stateMachines.flatMap(({ states }) => states).map(({ name, moves }) => [name, moves]));
  }

  received(frame: JsonObject): Violation[] {
    const { type, session, sessionId, status, previous, reason, resume } = frame;
    if (type === "state_snapshot" && isObject(session)) {
      // A replay begins before the state in the snapshot.
      if (resume === "live") this.#states.set(String(session["id"]), String(session["status"]));
      else this.#states.delete(String(session["id"]));
      return [];
    }
    if (type !== "session_state") return [];
    const before = this.#states.get(String(sessionId));
    this.#states.set(String(sessionId), String(status));
    if (before !== undefined && before !== previous) {
      return [{ rule: "WS-STATE-1", what: "The previous state of the session is wrong.", expected: before, received: previous }];
    }
    const allowed = this.#moves.get(String(previous)) ?? [];
    if (reason === RECOVERY_REASON || allowed.includes(String(status))) return [];
    return [
      {
        rule: "WS-STATE-1",
        what: `Invalid transition from ${String(previous)} to ${String(status)}.`,
        expected: allowed,
        received: status,
      },
    ];
  }
}
