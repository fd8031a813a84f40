import type { ContentBlock } from "@agentclientprotocol/sdk";
import { isRecord } from "../../core/util/objects.ts";
import type { KnownAgent } from "../known-agents.ts";
import type { TurnOutcome } from "../runtime/turn-outcome.ts";
import type { TurnCommands } from "../terminals/turn-commands.ts";
import type { AcpTurn } from "./acp-turn.ts";
import { type AgentPrompts, CANCELLED_RESPONSE, promptOutcome } from "./agent-prompts.ts";
import { type GuidanceDelivery, Steering } from "./steering.ts";

/**
 * Runs the turns of an agent: sends a prompt, sends another one each time guidance interrupts it, and waits until the agent
 * is silent.
 */
export class TurnRunner {
  readonly #prompts: AgentPrompts;
  readonly #commands: TurnCommands;
  #steering: Steering;
  #latest: AcpTurn | null = null;
  readonly #onAnswer: () => void;
  readonly #forgetsCancelledPrompt: () => boolean;
  /** The turn that can still send guidance. */
  #steerable: AcpTurn | null = null;
  /** Whether the agent works without a prompt. */
  #isOnItsOwn = false;
  /** Whether the agent sent nothing after its last response. */
  #endsWithResponse = false;
  /** Whether the agent has cancelled its last prompt, instead of completing it. */
  #wasInterrupted = false;
  /** Whether the last stop has interrupted a tool call, instead of a request to the model. */
  #wasStoppedInCall = false;
  /** Reminder of a stopped turn that the agent has forgotten. */
  #forgotten: ContentBlock[] = [];

  /** @param onAnswer called when the agent has responded to a prompt that was not cancelled */
  constructor(prompts: AgentPrompts, commands: TurnCommands, onAnswer: () => void, forgetsCancelledPrompt: () => boolean) {
    this.#prompts = prompts;
    this.#commands = commands;
    this.#steering = new Steering(prompts);
    this.#onAnswer = onAnswer;
    this.#forgetsCancelledPrompt = forgetsCancelledPrompt;
  }

  /**
   * Runs a turn. If it is cancelled, ends the commands that it has started.
   *
   * @param prompt creates the prompt; null if the agent started the turn
   */
  async run(turn: AcpTurn, prompt: (() => Promise<ContentBlock[]>) | null): Promise<TurnOutcome> {
    this.#isOnItsOwn = prompt === null;
    this.#steerable = turn;
    this.#latest = turn;
    this.#steering = new Steering(this.#prompts);
    this.#wasInterrupted = false;
    await this.#commands.begin();
    try {
      const outcome = await this.#converse(turn, prompt);
      if (outcome.kind === "complete") turn.leaveCommandsRunning();
      return outcome;
    } finally {
      this.#steerable = null;
      this.#prompts.turnEnded();
      // A request that has failed had the guidance, which stays in the conversation.
      if (!turn.isCancelled) this.#steering.unread.confirmStep();
      if (turn.isCancelled) await this.#endCommands(turn);
    }
  }

  async #endCommands(turn: AcpTurn): Promise<void> {
    if (!(await this.#commands.kill())) return;
    // An agent may report the end of a command. That report must not start another turn.
    const spoke = await turn.whenSilent({ isAnswered: true, endsWithResponse: false });
    // It may also have started a further command before it was cancelled again.
    if (spoke) await this.#commands.kill();
  }

  /** See `AgentInstance.steer`. */
  steer(content: string, delivery: GuidanceDelivery): boolean {
    if (this.#steerable === null) return false;
    this.#steering.steer(this.#steerable, content, delivery);
    return true;
  }

  /** See `AgentInstance.untakenGuidance`. */
  get untakenGuidance(): number {
    return this.#steering.untaken + (this.#latest?.unsentGuidance ?? 0);
  }

  /** Follows the notifications of the agent, which show when its model reads guidance. */
  notified(notification: { method: string; params: unknown }, known: KnownAgent | undefined): void {
    this.#prompts.notified(notification);
    const turn = this.#steerable;
    if (turn !== null) this.#steering.unread.notified(notification, known, () => turn.isCancelled || turn.mapper.hasOpenToolCalls);
  }

  /** Called when the agent asks a user, which shows that its model has begun a step. */
  asked(): void {
    this.#steering.unread.confirmStep();
  }

  async #converse(turn: AcpTurn, prompt: (() => Promise<ContentBlock[]>) | null): Promise<TurnOutcome> {
    let blocks = prompt === null ? null : await prompt();
    let outcome: TurnOutcome = { kind: "complete", stopReason: "end_turn" };
    const request = [...(blocks ?? [])];
    for (;;) {
      if (blocks !== null) {
        if (turn.isCancelled) return { kind: "cancelled" };
        const guidance = turn.takeGuidance();
        request.push(...guidance);
        outcome = await this.#prompt(turn, [...blocks, ...guidance]);
        if (turn.isCancelled && this.#wasInterrupted && !this.#wasStoppedInCall && this.#forgetsCancelledPrompt())
          this.#forgotten = turn.mapper.work.reminderAfterStop(request);
        // The agent has abandoned its tool calls together with the cancelled prompt.
        if (turn.isGuided) turn.end("The tool call was cancelled because a user steered the turn.");
        await this.#steering.delivered;
        this.#settleGuidance(turn, outcome);
        if (await this.#prompts.hasLostRefresh(outcome)) {
          turn.end("The tool call was cancelled because the agent's sign-in was renewed.");
          blocks = turn.mapper.work.reminderAfterRefresh(request);
          continue;
        }
      }
      // To answer guidance, an agent may stop waiting for its command and end the prompt. The turn lasts until that command has ended.
      const isWorking = outcome.kind === "complete" && this.#steering.wasAccepted(turn) && turn.mapper.hasOpenToolCalls;
      const spoke = await this.#waitForSilence(turn, blocks !== null && !isWorking);
      await this.#steering.delivered;
      // An agent may work again after its response, as Codex does when a question is answered.
      if (blocks === null || spoke) outcome = this.#prompts.afterOwnWork(outcome);
      if (!turn.isGuided) return turn.isCancelled ? { kind: "cancelled" } : outcome;
      blocks = this.#wasInterrupted && this.#forgetsCancelledPrompt() ? turn.mapper.work.reminder(request) : [];
    }
  }

  /** Decides about the guidance that the agent has accepted during a prompt. After a stop or a failure, the session keeps what is unread. */
  #settleGuidance(turn: AcpTurn, outcome: TurnOutcome): void {
    if (outcome.kind === "failed" && !turn.isGuided) return;
    if (turn.isCancelled && this.#wasInterrupted) return;
    const unread = this.#steering.unread.take();
    // An agent also cancels its prompt by itself, for example after a rejected request.
    if (this.#wasInterrupted || outcome.kind === "failed") turn.restoreGuidance(unread);
  }

  /** Cancels the agent's work in the turn. */
  cancel(): void {
    this.#wasStoppedInCall = this.#steerable?.mapper.hasOpenToolCalls === true;
    if (this.#isOnItsOwn) this.#prompts.cancelAny();
    else this.#prompts.cancel();
  }

  /** Returns, once, the blocks that have to precede the next prompt because the agent has forgotten a stopped turn. */
  takeReminder(): ContentBlock[] {
    return this.#forgotten.splice(0);
  }

  /** Called when the agent was active after the end of its turn. */
  activeAfterTurn(): void {
    this.#endsWithResponse = false;
  }

  async #prompt(turn: AcpTurn, blocks: ContentBlock[]): Promise<TurnOutcome> {
    const response = await this.#prompts.prompt(turn, blocks).finally(() => this.#steering.promptEnded());
    this.#wasInterrupted = isRecord(response) && response["stopReason"] === "cancelled";
    if (response !== CANCELLED_RESPONSE) this.#onAnswer();
    if (isRecord(response)) turn.mapper.promptUsage(response);
    if (turn.isCancelled || turn.isGuided) return { kind: "cancelled" };
    return this.#prompts.failure ?? promptOutcome(response);
  }

  /** Returns whether the agent was active meanwhile. */
  async #waitForSilence(turn: AcpTurn, isAnswered: boolean): Promise<boolean> {
    this.#isOnItsOwn = !isAnswered;
    const spoke = await turn.whenSilent({ isAnswered, endsWithResponse: this.#endsWithResponse });
    this.#isOnItsOwn = false;
    if (isAnswered) this.#endsWithResponse = !spoke;
    return spoke;
  }
}
