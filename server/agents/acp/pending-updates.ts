import { type AnyMessage, methods } from "@agentclientprotocol/sdk";
import { isRecord } from "../../core/util/objects.ts";
import type { AcpTurn } from "./acp-turn.ts";
import { SUBAGENT_REQUEST } from "./updates/usage-meter.ts";

/** Updates that show activity of the agent. Others concern its settings or usage. */
const ACTIVITY: ReadonlySet<unknown> = new Set([
  "agent_message_chunk",
  "agent_thought_chunk",
  "tool_call",
  "tool_call_update",
  "plan",
  "plan_update",
  "plan_removed",
  SUBAGENT_REQUEST,
]);

/** Whether an update shows activity of the agent. */
export function showsActivity(update: unknown): boolean {
  if (!isRecord(update) || !ACTIVITY.has(update["sessionUpdate"])) return false;
  const { content } = update;
  return !(isRecord(content) && content["type"] === "text" && content["text"] === "");
}

/** Passes on the messages of an agent. Delays questions and permission requests until a turn is running. */
export function requireTurn(needTurn: () => Promise<void>): TransformStream<AnyMessage, AnyMessage> {
  const asking: readonly string[] = [methods.client.session.requestPermission, methods.client.elicitation.create];
  return new TransformStream({
    transform: async (message, controller) => {
      if ("method" in message && asking.includes(message.method)) await needTurn();
      controller.enqueue(message);
    },
  });
}

/** Maximum number of updates that wait for a turn without asking for one. */
const MAX_DEFERRED = 1000;

/** Buffers the updates of an agent that has no turn until it gets one. */
export class PendingUpdates {
  #updates: unknown[] = [];
  #deferred: unknown[] = [];
  #isAsking = false;
  #requests = 0;
  #resume: () => void = () => undefined;
  #next = Promise.withResolvers<AcpTurn | null>();

  /** Whether the agent needs a turn. */
  get isWaiting(): boolean {
    return this.#updates.length > 0 || this.#isAsking;
  }

  /** Buffers an update for the next turn. */
  add(update: unknown): void {
    this.#updates.push(update);
  }

  /** Buffers an update that needs no separate turn. Returns false if there are too many. */
  defer(update: unknown): boolean {
    if (this.#deferred.length >= MAX_DEFERRED || this.#updates.length > 0) return false;
    this.#deferred.push(update);
    return true;
  }

  /** Whether the next turn receives any update. */
  get hasUpdates(): boolean {
    return this.#updates.length > 0;
  }

  /** Returns the next turn, for a question or permission request. Null if there will be none. */
  turnForRequest(): Promise<AcpTurn | null> {
    this.#isAsking = true;
    return this.#next.promise;
  }

  /** Resolves when no update is buffered. Nothing is read from the agent until then, except during `readUntil`. */
  async whenEmpty(): Promise<void> {
    if (this.#updates.length === 0 || this.#requests > 0) return;
    await new Promise<void>((resolve) => {
      this.#resume = resolve;
    });
  }

  /** Keeps reading from the agent until it has answered a request. While the agent starts, no turn can take the updates before. */
  readUntil<Result>(answered: Promise<Result>): Promise<Result> {
    this.#requests++;
    this.#resume();
    return answered.finally(() => this.#requests--);
  }

  /** Passes the buffered updates to a turn. Null discards them, because there will be no further turn. */
  passTo(turn: AcpTurn | null): void {
    const { resolve } = this.#next;
    const updates = [...this.#deferred.splice(0), ...this.#updates];
    this.#updates = [];
    this.#isAsking = false;
    this.#next = Promise.withResolvers();
    if (turn !== null) for (const update of updates) turn.mapper.update(update);
    resolve(turn);
    this.#resume();
  }
}
