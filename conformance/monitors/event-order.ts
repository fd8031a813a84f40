import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { JsonObject } from "../trace/format.ts";
import { isObject } from "../trace/match.ts";
import type { Monitor, Violation } from "./monitor.ts";

const GREETING_TYPES = ["welcome", "connected"];

const TURN_ENDS = ["turn_complete", "turn_stopped", "turn_error"];

/** Reason given for state changes after a restart, which the transition table does not cover. */
const RECOVERY_REASON = "gateway_restarted";

/** Checks that a connection begins with `welcome` and `connected`, and that neither is repeated. */
export class Greeting implements Monitor {
  #frames = 0;

  received({ type }: JsonObject): Violation[] {
    const expected = GREETING_TYPES[this.#frames];
    this.#frames += 1;
    if (expected !== undefined && type !== expected) {
      return [{ rule: "WS-HELLO-1", what: `Frame ${this.#frames} is not \`${expected}\`.`, expected, received: type }];
    }
    if (expected === undefined && GREETING_TYPES.includes(String(type))) {
      return [{ rule: "WS-HELLO-1", what: `\`${String(type)}\` comes again.`, received: type }];
    }
    return [];
  }
}

/** Position of a connection in the log of a session. */
interface LogPosition {
  next: number;
  isReplay: boolean;
}

/** Checks that the events of a joined session arrive in `seq` order, without gaps or duplicates. */
export class LogOrder implements Monitor {
  readonly #durable: ReadonlySet<string>;
  readonly #joined = new Map<string, LogPosition>();
  /** Sessions that the connection has asked to leave, by the `ref` of the message. */
  readonly #leaving = new Map<string, string>();

  constructor({ events }: ProtocolModel) {
    this.#durable = new Set(events.filter(({ durable }) => durable).map(({ type }) => type));
  }

  sent({ type, ref, sessionId }: JsonObject): void {
    if (type === "leave_session" && typeof ref === "string") this.#leaving.set(ref, String(sessionId));
  }

  received(frame: JsonObject): Violation[] {
    const type = String(frame["type"]);
    if (type === "state_snapshot" && isObject(frame["session"])) {
      this.#joined.set(String(frame["session"]["id"]), { next: Number(frame["replayFrom"]), isReplay: frame["resume"] !== "live" });
      return [];
    }
    if (type === "ack" && frame["messageType"] === "leave_session") {
      this.#joined.delete(this.#leaving.get(String(frame["ref"])) ?? "");
      return [];
    }
    const session = String(frame["sessionId"]);
    if (type === "session_synced") return this.#synced(session, frame);
    return this.#durable.has(type) ? this.#event(session, frame) : [];
  }

  #synced(session: string, frame: JsonObject): Violation[] {
    const position = this.#joined.get(session);
    if (position === undefined) return [];
    position.isReplay = false;
    const expected = position.next - 1;
    if (frame["seq"] === expected) return [];
    return [{ rule: "WS-JOIN-2", what: "`session_synced` does not name the last event.", expected, received: frame["seq"] }];
  }

  #event(session: string, frame: JsonObject): Violation[] {
    const position = this.#joined.get(session);
    if (position === undefined) {
      return [{ rule: "WS-JOIN-6", what: "Received an event of a session that this connection has not joined.", received: frame }];
    }
    const { next: expected, isReplay } = position;
    const seq = Number(frame["seq"]);
    position.next = seq + 1;
    if (seq === expected) return [];
    const what = seq > expected ? "Events are missing before this one." : "An event was repeated or out of order.";
    return [
      { rule: isReplay ? "WS-JOIN-2" : "WS-LOG-1", what, expected: { seq: expected }, received: { seq, type: frame["type"] ?? null } },
    ];
  }
}

interface Turn {
  text: string;
  /** True if the start of the turn was received. */
  isWhole: boolean;
  isEnded: boolean;
  calls: Map<string, boolean>;
  isThinking: boolean;
}

/** Checks that a turn starts once and ends once, and that all its events lie in between. */
export class TurnOrder implements Monitor {
  readonly #turns = new Map<string, Turn>();
  /** Turns with events received before their start. */
  readonly #begun = new Set<string>();
  /** Refs of the turns requested by this connection. */
  readonly #own = new Set<string>();

  sent({ type, ref }: JsonObject): void {
    if (type === "run_turn" && typeof ref === "string") this.#own.add(ref);
  }

  received(frame: JsonObject): Violation[] {
    const type = String(frame["type"]);
    if (type === "state_snapshot") return this.#snapshot(frame);
    const id = frame["turnId"];
    if (typeof id !== "string") return [];
    if (type === "ack") return this.#ack(id, frame);
    const turn = this.#turns.get(id);
    if (type === "turn_started") {
      if (turn?.isWhole) return [{ rule: "WS-TURN-2", what: "A turn started twice.", received: frame }];
      if (this.#begun.has(id)) return [{ rule: "WS-TURN-2", what: "An event of a turn arrived before its start.", received: frame }];
      this.#turns.set(id, { text: "", isWhole: true, isEnded: false, calls: new Map(), isThinking: false });
      return [];
    }
    if (turn === undefined) {
      this.#begun.add(id);
      return [];
    }
    if (turn.isEnded) return [{ rule: "WS-TURN-2", what: "An event of a turn arrived after its end.", received: frame }];
    return [...this.#inside(turn, type, frame), ...(TURN_ENDS.includes(type) ? this.#end(turn, type, frame) : [])];
  }

  #snapshot({ activeTurn, resume, session }: JsonObject): Violation[] {
    // A replay may repeat events that were received before.
    if (resume !== "live" && isObject(session)) {
      this.#turns.clear();
      this.#begun.clear();
    }
    if (resume === "live" && isObject(activeTurn)) {
      const text = String(activeTurn["text"]);
      this.#turns.set(String(activeTurn["turnId"]), { text, isWhole: false, isEnded: false, calls: new Map(), isThinking: false });
    }
    return [];
  }

  #ack(id: string, { messageType, duplicate, ref }: JsonObject): Violation[] {
    if (messageType !== "run_turn" || duplicate === true || !this.#own.has(String(ref))) return [];
    return this.#turns.has(id) ? [{ rule: "WS-TURN-1", what: "A turn started before it was acknowledged.", received: id }] : [];
  }

  #inside(turn: Turn, type: string, frame: JsonObject): Violation[] {
    const call = String(frame["toolCallId"]);
    switch (type) {
      case "text_delta":
        turn.text += String(frame["text"]);
        return [];
      case "tool_call_start":
      case "tool_call":
        if (turn.calls.get(call)) return [{ rule: "WS-AGENT-3", what: "A tool call continued after its result.", received: frame }];
        turn.calls.set(call, false);
        return [];
      case "tool_result":
      case "tool_error": {
        const isOver = turn.calls.get(call);
        turn.calls.set(call, true);
        if (isOver) return [{ rule: "WS-AGENT-3", what: "A tool call has two results.", received: frame }];
        if (isOver === undefined && turn.isWhole) {
          return [{ rule: "WS-AGENT-3", what: "Received the result of a tool call that was not started.", received: frame }];
        }
        return [];
      }
      case "thinking.start":
        turn.isThinking = true;
        return [];
      case "thinking.complete": {
        const wasThinking = turn.isThinking;
        turn.isThinking = false;
        if (frame["text"] === "") return [{ rule: "WS-AGENT-2", what: "Empty thinking.", received: frame }];
        if (turn.isWhole && !wasThinking) return [{ rule: "WS-AGENT-2", what: "Thinking ended without having started.", received: frame }];
        return [];
      }
      default:
        return [];
    }
  }

  #end(turn: Turn, type: string, frame: JsonObject): Violation[] {
    turn.isEnded = true;
    const [rule, received] = type === "turn_complete" ? ["WS-TURN-11", frame["finalText"]] : ["WS-STOP-TURN-1", frame["partialText"]];
    if (type === "turn_error" || received === turn.text) return [];
    return [{ rule, what: `The text of \`${type}\` differs from the streamed text.`, expected: turn.text, received }];
  }
}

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
