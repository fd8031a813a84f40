import { fieldsOf, hasFields } from "../../core/util/objects.ts";
import type { KnownAgent } from "../known-agents.ts";

const MODEL_OUTPUT: readonly unknown[] = ["agent_message_chunk", "agent_thought_chunk"];
const ENDED: readonly unknown[] = ["completed", "failed"];

/**
 * Guidance that an agent has accepted during a prompt, but that its model has not read. Agents pass it on with the next request to the
 * model, and discard it if the prompt is cancelled before.
 */
export class UnreadGuidance {
  readonly #pieces: string[] = [];
  /** Number of pieces after which all tool calls have ended. The next text of the model confirms them. */
  #beforeToolEnd = 0;
  /** Number of pieces after which a step of the model has ended. The next tool call confirms them, too. */
  #beforeStep = 0;
  /** Whether the agent has sent an `inputNotification` for the prompt. It then sends one for each piece. */
  #isReported = false;

  get count(): number {
    return this.#pieces.length;
  }

  /** @param endsStep whether the agent ends the running step of its model for this piece */
  add(content: string, endsStep = false): void {
    this.#pieces.push(content);
    if (endsStep) this.#beforeStep = this.#pieces.length;
  }

  /** Handles a notification of the agent. */
  notified(notification: { method: string; params: unknown }, known: KnownAgent | undefined, hasOpenToolCalls: () => boolean): void {
    if (known?.inputNotification !== undefined && hasFields(notification, known.inputNotification)) {
      if (this.#isReported) this.#pieces.shift();
      this.#isReported = true;
    }
    if (this.#isReported || this.#pieces.length === 0) return;
    const { sessionUpdate: kind, status } = fieldsOf(fieldsOf(notification.params)["update"]);
    if (MODEL_OUTPUT.includes(kind)) this.#confirm(Math.max(this.#beforeStep, this.#beforeToolEnd));
    else if (kind === "tool_call") this.confirmStep();
    const endsTools = ENDED.includes(status) && !hasOpenToolCalls();
    if (endsTools) this.#beforeToolEnd = this.#pieces.length;
    if (known?.reportsUsageAfterStep ? kind === "usage_update" : endsTools) this.#beforeStep = this.#pieces.length;
  }

  /** Records that the agent has begun the step after the last one that has ended. */
  confirmStep(): void {
    this.#confirm(this.#beforeStep);
  }

  #confirm(count: number): void {
    this.#pieces.splice(0, count);
    this.#beforeStep = 0;
    this.#beforeToolEnd = Math.max(this.#beforeToolEnd - count, 0);
  }

  /** Removes and returns all pieces, for the next prompt. */
  take(): string[] {
    this.#beforeStep = 0;
    this.#beforeToolEnd = 0;
    this.#isReported = false;
    return this.#pieces.splice(0);
  }
}
