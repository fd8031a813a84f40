import type { InitializeResponse } from "@agentclientprotocol/sdk";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { untilAborted, waitAtMost } from "../../../packages/async/timeout.ts";
import { fieldsOf, isRecord } from "../../core/util/objects.ts";
import type { AcpTurn } from "./acp-turn.ts";
import type { AgentPrompts } from "./agent-prompts.ts";
import { UnreadGuidance } from "./unread-guidance.ts";

/** Time in which an agent must accept guidance, in ms. After that it is interrupted. */
const ACCEPT_MS = 10_000;
/** Outcomes of `_session/steering` after which the agent has the guidance. */
const ACCEPTED: readonly unknown[] = ["injected", "startedNewTurn"];

type SteeredTurn = Pick<AcpTurn, "isCancelled" | "isGuided" | "withdrawn" | "guide" | "cancelRequests" | "whileToolRuns">;
type Prompts = Pick<AgentPrompts, "isPrompted" | "steer" | "cancel">;

/** Way in which guidance reaches an agent. */
export interface GuidanceDelivery {
  /** Whether it first waits for the running tool calls, for at most `guidanceHold`. */
  readonly isHeld: boolean;
  /** Whether it is sent by `_session/steering`. Otherwise the prompt is cancelled, and the guidance becomes the next one. */
  readonly isInjected: boolean;
  /** Returns whether guidance that is injected now starts a new step of the model. */
  readonly isReadAtOnce?: () => boolean;
}

/** Whether an agent announces the extension `_session/steering`. */
export function announcesSteering({ _meta: meta }: InitializeResponse): boolean {
  const steering = fieldsOf(meta)["steering"];
  return isRecord(steering) && steering["supported"] === true;
}

/** Delivers the guidance of a turn in order. An agent that does not accept injected guidance is interrupted. */
export class Steering {
  readonly unread = new UnreadGuidance();
  readonly #prompts: Prompts;
  /** Number of pieces that neither the agent nor the turn has received. */
  #undelivered = 0;
  /** The last turn in which the agent has accepted guidance. */
  #accepted: SteeredTurn | null = null;
  #delivered: Promise<void> = Promise.resolve();
  /** Aborted when the running prompt ends. */
  #prompt = new AbortController();

  constructor(prompts: Prompts) {
    this.#prompts = prompts;
  }

  /** Resolves when all guidance so far was accepted by the agent, or is kept in the turn for its next prompt. */
  get delivered(): Promise<void> {
    return this.#delivered;
  }

  /** Number of pieces that have not reached the model, without those that the turn keeps. */
  get untaken(): number {
    return this.#undelivered + this.unread.count;
  }

  /** Whether the agent has accepted guidance during a prompt of a turn. */
  wasAccepted(turn: SteeredTurn): boolean {
    return this.#accepted === turn;
  }

  steer(turn: SteeredTurn, content: string, { isHeld, isInjected, isReadAtOnce }: GuidanceDelivery): void {
    if (!isHeld && !isInjected) {
      this.#interrupt(turn, content);
      return;
    }
    this.#undelivered++;
    this.#delivered = this.#delivered.then(async () => {
      if (isHeld) await this.#hold(turn);
      if (isInjected && (await this.#inject(turn, content, isReadAtOnce))) this.#accepted = turn;
      else if (turn.isCancelled) return;
      else this.#interrupt(turn, content);
      this.#undelivered--;
    });
  }

  /** Releases guidance that waits for a tool call. */
  promptEnded(): void {
    this.#prompt.abort();
    this.#prompt = new AbortController();
  }

  async #hold(turn: SteeredTurn): Promise<void> {
    if (!this.#prompts.isPrompted || turn.isGuided) return;
    const released = AbortSignal.any([turn.withdrawn, this.#prompt.signal]);
    await waitAtMost(untilAborted(turn.whileToolRuns(), released), LIMITS.guidanceHold).catch(() => undefined);
  }

  /** Returns whether the agent has accepted the guidance. */
  async #inject(turn: SteeredTurn, content: string, isReadAtOnce?: () => boolean): Promise<boolean> {
    if (!this.#prompts.isPrompted || turn.isGuided || turn.isCancelled) return false;
    const response = await waitAtMost(untilAborted(this.#prompts.steer(content), turn.withdrawn), ACCEPT_MS).catch(() => null);
    const { outcome } = fieldsOf(response);
    if (outcome === "injected") this.unread.add(content, isReadAtOnce?.());
    return ACCEPTED.includes(outcome);
  }

  #interrupt(turn: SteeredTurn, content: string): void {
    turn.guide(content);
    turn.cancelRequests();
    this.#prompts.cancel();
  }
}
