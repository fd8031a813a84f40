import { randomUUID } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ModelUsage } from "../../../generated/gateway/types.ts";
import type { AgentEvent, AgentPermission, AgentQuestion, TextDetail, TurnOutput } from "../../agents/runtime/agent-runtime.ts";
import type { RequestAnswer } from "../../agents/runtime/turn-outcome.ts";
import type { SecretValues } from "../../core/security/secret-values.ts";
import type { SessionLog } from "../log/session-log.ts";
import { limitEvent } from "../state/limit-event.ts";
import type { Input, ProfileInput } from "../state/session-machine.ts";
import { SYSTEM_USER } from "../state/session-state.ts";
import { type Clock, TextTick } from "./output/pacing.ts";
import { TurnWriter } from "./output/turn-writer.ts";
import type { UsageEvent } from "./proxy-meter.ts";
import { type OutputWriter, RedactedWriter } from "./redaction.ts";

/** Maximum number of uncommitted events. Beyond it, the agent is throttled. */
const UNCOMMITTED_EVENTS = 512;
/** Output that an agent may produce before its rate is limited, in UTF-16 units. */
const BURST_UNITS = 4 * 1024 * 1024;

/** The part of a session's log that limits how much an agent may send. */
export type OutputLog = Pick<SessionLog, "size" | "lastSeq" | "committedSeq" | "whenCommitted">;

export interface DrivenTurnOptions {
  turnId: string;
  log: OutputLog;
  /** Removed from everything that the agent puts out. */
  secrets: SecretValues;
  report: (input: Input) => void;
  /** Stores the new version of a file that the agent wrote through the gateway. */
  captureFile: (path: string) => Promise<void>;
  /** Called once, when the agent exceeds the output limit of a turn. */
  onFlood: () => void;
  /** Called when the agent or the user who answers it is active. */
  onActivity: () => void;
  /** Resolves when the credits that the turn needs are reserved, or it is being cancelled because there are none. */
  whenFunded: (next?: ModelUsage) => Promise<void>;
  /** Returns true if `whenFunded` has nothing to wait for. */
  isFunded: () => boolean;
  /** Receives each event of the agent after it was written. */
  onEvent?: (event: AgentEvent) => void;
  /** See `ProxyMeter.replaces`. */
  replacesUsage: (event: UsageEvent) => boolean;
}

const DISMISSED: RequestAnswer = { dismissed: true };
const CLOCK: Clock = { setTimer, now: () => performance.now() };
const TEXT_TICK = new TextTick(CLOCK);

/** Receives the output of the agent in one turn, writes it to the log, and throttles an agent that is too fast. */
export class DrivenTurn implements TurnOutput {
  readonly turnId: string;
  readonly #options: DrivenTurnOptions;
  readonly #writer: OutputWriter;
  readonly #openRequests = new Map<string, (answer: RequestAnswer) => void>();
  readonly #startSize: number;
  readonly #startTime = performance.now();
  /** Number of calls of `waitFor` that have not resolved. */
  #throttled = 0;
  /** Whether the agent has announced a wait for its model, and has not called `ready` since. */
  #isRetrying = false;
  #closed = false;
  #flooded = false;

  constructor(options: DrivenTurnOptions) {
    this.#options = options;
    this.turnId = options.turnId;
    this.#startSize = options.log.size;
    const writer = new TurnWriter({
      turnId: options.turnId,
      append: (event) => options.report({ kind: "update", event }),
      tick: TEXT_TICK,
      ...CLOCK,
    });
    this.#writer = options.secrets.isEmpty ? writer : new RedactedWriter(writer, options.secrets);
  }

  /** Whether the agent is waiting for an answer of a user or for its model, or is not allowed to continue yet. */
  get isWaiting(): boolean {
    return this.#openRequests.size > 0 || this.#throttled > 0 || this.#isRetrying;
  }

  text(text: string, detail?: TextDetail): void {
    if (this.#acceptsOutput()) this.#writer.text(text, detail);
  }

  thought(text: string, messageId?: string): void {
    if (this.#acceptsOutput()) this.#writer.thought(text, messageId);
  }

  emit(event: AgentEvent): void {
    this.#isRetrying ||= event.type === "agent.retrying";
    if (!this.#acceptsOutput() || (event.type === "usage.updated" && this.#options.replacesUsage(event))) return;
    this.#writer.emit(event);
    this.#options.onEvent?.(event);
  }

  /** Reports the usage that the key proxy has counted, also beyond the output limit. It does not interrupt the agent's thought. */
  emitCounted(event: UsageEvent): void {
    // Some agents send nothing while a sub-agent works. Its requests show that the turn does not hang.
    this.#options.onActivity();
    this.#options.report({ kind: "update", event: { ...this.#options.secrets.removeFrom(event), turnId: this.turnId } });
  }

  /** Reports new settings or commands of the agent, after its buffered output. */
  updateProfile(input: ProfileInput): void {
    if (!this.#acceptsOutput()) return;
    this.#writer.finish();
    this.#options.report(input);
  }

  ask(question: AgentQuestion, withdrawn?: AbortSignal): Promise<RequestAnswer> {
    const clean = this.#options.secrets.removeFrom(question);
    return this.#request((requestId) => limitEvent({ type: "question_requested", turnId: this.turnId, requestId, ...clean }), withdrawn);
  }

  requestPermission(permission: AgentPermission, withdrawn?: AbortSignal): Promise<RequestAnswer> {
    const clean = this.#options.secrets.removeFrom(permission);
    return this.#request((requestId) => limitEvent({ type: "permission_requested", turnId: this.turnId, requestId, ...clean }), withdrawn);
  }

  async wroteFile(path: string): Promise<void> {
    if (!this.#acceptsOutput()) return;
    this.#writer.finish();
    await this.#options.captureFile(path);
  }

  get isReady(): boolean {
    return !this.#isRetrying && this.#options.isFunded() && !this.#isBacklogged && this.#excessUnits <= 0;
  }

  async ready(next?: ModelUsage): Promise<void> {
    this.#isRetrying = false;
    await this.waitFor(this.#whenAllowed(next));
  }

  /** Suspends the timeout for silent agents until the gateway has done something. */
  async waitFor<Result>(work: Promise<Result>): Promise<Result> {
    this.#throttled++;
    try {
      return await work;
    } finally {
      this.#throttled--;
      this.#options.onActivity();
    }
  }

  async #whenAllowed(next?: ModelUsage): Promise<void> {
    const { log, whenFunded } = this.#options;
    await whenFunded(next);
    // An agent host gets the acknowledgement of the last few pieces of text late.
    if (this.#isBacklogged) await log.whenCommitted(log.lastSeq - UNCOMMITTED_EVENTS / 2);
    const excess = this.#excessUnits;
    if (excess > 0) await delay((excess / LIMITS.agentOutputRate) * 1000);
  }

  get #isBacklogged(): boolean {
    const { log } = this.#options;
    return log.lastSeq - log.committedSeq > UNCOMMITTED_EVENTS;
  }

  /** Output beyond the burst and the rate, if positive. */
  get #excessUnits(): number {
    const beyondBurst = this.#options.log.size - this.#startSize - BURST_UNITS;
    return beyondBurst <= 0 ? 0 : beyondBurst - ((performance.now() - this.#startTime) / 1000) * LIMITS.agentOutputRate;
  }

  /** Sends the answer of a user to the agent. */
  answer(requestId: string, answer: RequestAnswer): void {
    this.#options.onActivity();
    this.#openRequests.get(requestId)?.(answer);
    this.#openRequests.delete(requestId);
  }

  /** Writes buffered output to the log. */
  flush(): void {
    if (!this.#closed) this.#writer.finish();
  }

  /** Writes buffered output to the log, ignores further output, and dismisses open requests. */
  close(): void {
    if (this.#closed) return;
    this.#writer.close();
    this.#closed = true;
    for (const resolve of this.#openRequests.values()) resolve(DISMISSED);
    this.#openRequests.clear();
  }

  #request(
    event: (requestId: string) => Extract<Input, { kind: "ask" }>["request"],
    withdrawn: AbortSignal | undefined,
  ): Promise<RequestAnswer> {
    if (!this.#acceptsOutput() || withdrawn?.aborted) return Promise.resolve(DISMISSED);
    this.#writer.finish();
    return new Promise((resolve) => {
      const requestId = randomUUID();
      this.#openRequests.set(requestId, resolve);
      this.#options.report({ kind: "ask", turnId: this.turnId, request: event(requestId) });
      withdrawn?.addEventListener("abort", () => {
        this.#options.report({ kind: "answer", requestId, answer: DISMISSED, userId: SYSTEM_USER });
      });
    });
  }

  /** Whether the turn accepts more output. Enforces the output limit. */
  #acceptsOutput(): boolean {
    if (this.#closed) return false;
    this.#options.onActivity();
    if (this.#options.log.size - this.#startSize > LIMITS.turnBytes && !this.#flooded) {
      this.#flooded = true;
      this.#options.onFlood();
    }
    return !this.#flooded;
  }
}

/** See `Clock`. */
function setTimer(callback: () => void, ms: number): () => void {
  if (ms > 0) {
    const timer = setTimeout(callback, ms);
    return () => clearTimeout(timer);
  }
  let isCancelled = false;
  process.nextTick(() => isCancelled || callback());
  return () => {
    isCancelled = true;
  };
}
