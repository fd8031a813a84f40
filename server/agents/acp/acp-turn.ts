import { setTimeout as delay } from "node:timers/promises";
import type { ContentBlock } from "@agentclientprotocol/sdk";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { TurnOutput } from "../runtime/agent-runtime.ts";
import type { RequestAnswer } from "../runtime/turn-outcome.ts";
import type { HostedTerminals } from "./requests/hosted-terminals.ts";
import { endOfSilentTurn, type SilentTurn, type WorkSignal } from "./turn-deadline.ts";
import type { EventMapper } from "./updates/event-mapper.ts";
import type { TerminalOwners } from "./updates/terminal-owners.ts";

/** Maximum interval between checks whether the turn has ended, in ms. */
const CHECK_MS = 250;

/** State of a turn. It has one prompt, or none if the agent started it, and a further one each time guidance interrupts it. */
export class AcpTurn {
  readonly output: TurnOutput;
  readonly mapper: EventMapper;
  /** Terminals that run on the client of the turn. */
  readonly hosted: HostedTerminals;
  readonly terminalOwners: TerminalOwners;
  readonly #signal: () => WorkSignal | undefined;
  #requests = new AbortController();
  #guidance: string[] = [];
  #cancelled = false;
  /** Number of open questions and permission requests. */
  #openRequests = 0;
  /** Time since which a request has been open. */
  #askedAt = 0;
  #activeAt = performance.now();
  #awaitedSince: number | null = null;
  #hasAgentEnded = false;
  /** Resolves when a condition for the end of the turn has changed. */
  #changed = Promise.withResolvers<void>();
  /** Wakes `whileToolRuns`. */
  #onActivity: () => void = () => undefined;

  constructor(
    output: TurnOutput,
    mapper: EventMapper,
    hosted: HostedTerminals,
    terminalOwners: TerminalOwners,
    signal: () => WorkSignal | undefined,
  ) {
    this.#signal = signal;
    this.output = output;
    this.mapper = mapper;
    this.hosted = hosted;
    this.terminalOwners = terminalOwners;
  }

  /** Whether the turn was cancelled. */
  get isCancelled(): boolean {
    return this.#cancelled;
  }

  /** Whether there is guidance that was not sent to the agent yet. */
  get isGuided(): boolean {
    return this.#guidance.length > 0;
  }

  /** Aborted when the prompt is cancelled, because the turn was cancelled or steered. */
  get withdrawn(): AbortSignal {
    return this.#cancelled ? AbortSignal.abort() : this.#requests.signal;
  }

  /** Records activity of the agent. */
  recordActivity(): void {
    this.#activeAt = performance.now();
    this.#onActivity();
  }

  /** Resolves when no tool call is open, or the agent waits for a user. Only one caller may wait at a time. */
  async whileToolRuns(): Promise<void> {
    while (this.mapper.hasOpenToolCalls && this.#openRequests === 0) {
      await new Promise<void>((resolve) => {
        this.#onActivity = resolve;
      });
    }
  }

  cancel(): void {
    this.#cancelled = true;
    this.cancelRequests();
    this.#change();
  }

  /** Called when the agent has exited. */
  agentEnded(): void {
    this.#hasAgentEnded = true;
    this.#change();
  }

  /** Called when another turn starts waiting for this one. */
  finishSoon(): void {
    this.#awaitedSince ??= performance.now();
    this.#change();
  }

  guide(content: string): void {
    this.#guidance.push(content);
    this.#change();
  }

  /** Number of pieces of guidance that were not sent to the agent yet. */
  get unsentGuidance(): number {
    return this.#guidance.length;
  }

  /** Keeps guidance that the agent has discarded for the next prompt, before later guidance. */
  restoreGuidance(pieces: readonly string[]): void {
    this.#guidance.unshift(...pieces);
  }

  /** Returns the guidance received since the last call. */
  takeGuidance(): ContentBlock[] {
    return this.#guidance.splice(0).map((text) => ({ type: "text", text }));
  }

  /**
   * Asks the user.
   *
   * @param withdrawn aborted when the agent cancels its request
   * @returns null if the agent has cancelled its request, or the prompt was cancelled
   */
  async askUser(withdrawn: AbortSignal, ask: (signal: AbortSignal) => Promise<RequestAnswer>): Promise<RequestAnswer | null> {
    const signal = AbortSignal.any([withdrawn, this.#requests.signal]);
    if (signal.aborted) return null;
    this.mapper.showPlan();
    const { promise, resolve } = Promise.withResolvers<null>();
    signal.addEventListener("abort", () => resolve(null), { once: true });
    if (this.#openRequests === 0) this.#askedAt = performance.now();
    this.#openRequests++;
    this.#onActivity();
    try {
      return await Promise.race([ask(signal), promise]);
    } finally {
      this.#openRequests--;
      this.#change();
    }
  }

  /**
   * Waits until an agent without a running prompt is silent, or a user steers the turn. Returns whether the agent was active
   * in the meantime.
   */
  async whenSilent({ isAnswered, endsWithResponse }: Pick<SilentTurn, "isAnswered" | "endsWithResponse">): Promise<boolean> {
    const startedAt = performance.now();
    let since = startedAt;
    let isWorking = !isAnswered;
    while (!this.isGuided && !this.#hasAgentEnded) {
      const changed = this.#changed.promise;
      if (this.#openRequests > 0) {
        await Promise.race([changed, this.#overdue()]);
        // The agent may continue its work after an answer.
        since = performance.now();
        isWorking = true;
        continue;
      }
      const end = endOfSilentTurn({
        isAnswered: !isWorking,
        endsWithResponse,
        since,
        activeAt: this.#activeAt,
        hasOpenTools: this.mapper.hasOpenToolCalls,
        isCancelled: this.#cancelled,
        awaitedSince: this.#awaitedSince,
        signal: this.#signal(),
      });
      const left = end - performance.now();
      if (left <= 0) break;
      await Promise.race([changed, delay(Math.min(left, CHECK_MS), undefined, { ref: false })]);
    }
    return this.#activeAt > startedAt;
  }

  /** Cancels open questions and permission requests. */
  cancelRequests(): void {
    this.#requests.abort();
    this.#requests = new AbortController();
  }

  /** Ends the tool calls of the commands that the agent leaves running after a completed turn. */
  leaveCommandsRunning(): void {
    if (!this.#hasAgentEnded) this.mapper.leaveCommandsRunning();
  }

  /**
   * Cancels open requests and ends open tool calls.
   *
   * @param reason error message of the tool calls
   */
  end(reason: string): void {
    this.cancelRequests();
    this.terminalOwners.close();
    this.mapper.showPlan();
    this.mapper.endToolCalls(reason);
  }

  /** Cancels open requests if another turn has been waiting for them for longer than `unpromptedHold`. */
  async #overdue(): Promise<void> {
    if (this.#awaitedSince === null) return new Promise(() => undefined);
    const left = Math.max(this.#awaitedSince, this.#askedAt) + LIMITS.unpromptedHold - performance.now();
    if (left > 0) await delay(Math.min(left, CHECK_MS), undefined, { ref: false });
    else this.cancelRequests();
  }

  #change(): void {
    this.#changed.resolve();
    this.#changed = Promise.withResolvers();
  }
}
