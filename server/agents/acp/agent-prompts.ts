import { type ClientConnection, type ContentBlock, methods, type PromptResponse } from "@agentclientprotocol/sdk";
import { startTimeout } from "../../../packages/async/timeout.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { fieldsOf, hasFields, isRecord } from "../../core/util/objects.ts";
import type { KnownAgent } from "../known-agents.ts";
import { AgentError } from "../runtime/agent-runtime.ts";
import { blamesCredits } from "../runtime/blames-credits.ts";
import { blamesKey } from "../runtime/blames-key.ts";
import { withPlainReason } from "../runtime/provider-reason.ts";
import type { TurnOutcome } from "../runtime/turn-outcome.ts";
import type { AcpTurn } from "./acp-turn.ts";
import { agentErrorOf, isSessionNotFound } from "./agent-failure.ts";
import { type Authentication, KeyError } from "./session/authentication.ts";
import type { Quota } from "./session/quota.ts";
import { messageTextOf, withStatusAsNotice } from "./updates/status-messages.ts";

/** Response to a cancelled prompt. */
export const CANCELLED_RESPONSE: PromptResponse = { stopReason: "cancelled" };

const LOST_SESSION: TurnOutcome = {
  kind: "failed",
  code: "AGENT_FAILED",
  message: "The agent has lost its session. Send the prompt again to restart the agent.",
  needsRestart: true,
};

/** Number of rejections of a key after which a prompt fails. The agent may renew an expired token after the first ones. */
const MAX_KEY_REJECTIONS = 3;
/** Maximum length of an error message to keep, in UTF-16 units. */
const MAX_FAILURE_REASON_UNITS = 4096;
/** Time after a prompt for which its cancellation waits for the agent's `inputNotification`, in ms. Less than `agentStopTimeout`. */
const INPUT_MS = 3000;

export interface AgentPromptsOptions {
  readonly connection: ClientConnection;
  readonly authentication: Authentication;
  readonly failure: PromptFailure;
  readonly quota: Quota;
  /** Returns the ID of the agent's session. */
  readonly sessionId: () => string;
  /** Returns `AgentSetup.known`. */
  readonly known: () => KnownAgent | undefined;
}

/** Sends requests about the agent's session. They never settle if the agent exits; `AgentInstance.exited` reports that. */
export class AgentPrompts {
  readonly #options: AgentPromptsOptions;
  #isPrompted = false;
  #keyError: KeyError | null = null;
  #hasLostSession = false;
  /** The running prompt, until the agent reports that its model gets it. A cancellation before that would discard the prompt. */
  #unreported: { isCancelled: boolean; readonly stopTimeout: () => void } | null = null;

  constructor(options: AgentPromptsOptions) {
    this.#options = options;
  }

  /** Whether a prompt is running that was not cancelled. */
  get isPrompted(): boolean {
    return this.#isPrompted;
  }

  /** The failure of the last prompt, if its key or the loss of its session caused it, or the agent has reported it outside of its response. */
  get failure(): TurnOutcome | null {
    const { failure, authentication } = this.#options;
    if (this.#hasLostSession) return LOST_SESSION;
    const keyError = this.#keyError ?? (failure.isKeyRejected ? authentication.keyError() : null);
    if (keyError !== null) return { kind: "failed", ...keyError.failure, needsRestart: true };
    return this.#notifiedFailure;
  }

  /** Returns the outcome of a turn whose last work had no prompt, and therefore no response that could report its failure. */
  afterOwnWork(outcome: TurnOutcome): TurnOutcome {
    const checked = this.#options.quota.ofOwnTurn(outcome);
    return checked.kind === "complete" ? (this.#notifiedFailure ?? checked) : checked;
  }

  /** Whether a prompt has failed only because another session has used the refresh token first. The agent now has the new tokens. */
  async hasLostRefresh(outcome: TurnOutcome): Promise<boolean> {
    return outcome.kind === "failed" && outcome.pause?.reason === "signIn" && this.#options.authentication.hasNewerSignIn();
  }

  /** Forgets the failure that the agent has reported in a turn. It may report the failure of its own next turn before that turn begins. */
  turnEnded(): void {
    this.#options.failure.reset();
  }

  get #notifiedFailure(): TurnOutcome | null {
    const { reason, lacksCredits } = this.#options.failure;
    if (reason === null) return null;
    return {
      kind: "failed",
      code: "AGENT_FAILED",
      message: safeMessage(reason),
      ...(lacksCredits && { pause: { reason: "credits" } }),
    };
  }

  /** Sends a prompt and returns the agent's response. Read `failure` afterwards. */
  async prompt(turn: AcpTurn, prompt: ContentBlock[]): Promise<unknown> {
    const { connection, authentication, sessionId, known } = this.#options;
    try {
      return await authentication.runPrompt(async () => {
        if (turn.isCancelled) return CANCELLED_RESPONSE;
        this.#isPrompted = true;
        this.#keyError = null;
        this.#options.failure.reset();
        if (known()?.inputNotification !== undefined)
          this.#unreported = { isCancelled: false, stopTimeout: startTimeout(INPUT_MS, () => this.#sendDelayedCancel()) };
        const response = await connection.agent
          .request(methods.agent.session.prompt, { sessionId: sessionId(), prompt })
          .finally(() => this.#endDelay());
        if (this.#isPrompted) this.#options.failure.answered(response);
        return response;
      });
    } catch (error) {
      if (connection.signal.aborted) return await new Promise<never>(() => undefined);
      // The protocol requires a result for a cancelled prompt, but some agents return an error.
      if (turn.isCancelled || turn.isGuided) return CANCELLED_RESPONSE;
      this.#hasLostSession = this.#showsLostSession(error);
      if (this.#hasLostSession) return CANCELLED_RESPONSE;
      if (!(error instanceof KeyError)) throw this.#promptError(error);
      this.#keyError = error;
      return CANCELLED_RESPONSE;
    } finally {
      this.#isPrompted = false;
    }
  }

  /** Changes a setting. `AgentSetup` reads the new value from the response. */
  async set(method: string, params: object): Promise<unknown> {
    const { connection, authentication, sessionId } = this.#options;
    try {
      return await authentication.run(() => connection.agent.request(method, { sessionId: sessionId(), ...params }));
    } catch (error) {
      if (connection.signal.aborted) await new Promise<never>(() => undefined);
      throw agentErrorOf(error, "AGENT_FAILED");
    }
  }

  /** Offers guidance to the running prompt, and returns the agent's response. Asks the agent not to start a turn with it. */
  async steer(text: string): Promise<unknown> {
    const { connection, sessionId } = this.#options;
    const _meta = { steering: { idleBehavior: "promptRequired" } };
    return connection.agent.request("_session/steering", { sessionId: sessionId(), prompt: [{ type: "text", text }], _meta });
  }

  /** Cancels the running prompt, if any. */
  cancel(): void {
    if (this.#isPrompted) this.cancelAny();
  }

  /** Cancels the agent's work, even if no prompt is running. */
  cancelAny(): void {
    this.#isPrompted = false;
    if (this.#unreported === null) this.cancelSession(this.#options.sessionId());
    else this.#unreported.isCancelled = true;
  }

  /** Handles a notification of the agent. */
  notified(notification: { method: string; params: unknown }): void {
    if (this.#unreported !== null && hasFields(notification, this.#options.known()?.inputNotification ?? {})) this.#sendDelayedCancel();
  }

  #sendDelayedCancel(): void {
    if (this.#unreported?.isCancelled) this.cancelSession(this.#options.sessionId());
    this.#endDelay();
  }

  #endDelay(): void {
    this.#unreported?.stopTimeout();
    this.#unreported = null;
  }

  /** Cancels the work in the agent's session, or in that of a sub-agent. */
  cancelSession(sessionId: string): void {
    const sent = this.#options.connection.agent.notify(methods.agent.session.cancel, { sessionId });
    // Sending fails only if the agent has exited.
    sent.catch(() => undefined);
  }

  #promptError(error: unknown): AgentError {
    const { failure, isSafe } = agentErrorOf(error, "AGENT_FAILED");
    const cause = this.#options.quota.causeOf(error, failure.message);
    return new AgentError({ ...failure, message: withPlainReason(failure.message), ...cause }, { isSafe });
  }

  #showsLostSession(error: unknown): boolean {
    const text = this.#options.known()?.lostSessionMessage;
    if (text !== undefined && agentErrorOf(error, "AGENT_FAILED").message.includes(text)) return true;
    return isSessionNotFound(error, this.#options.sessionId());
  }
}

const STOP_REASONS: Readonly<Record<PromptResponse["stopReason"], TurnOutcome>> = {
  end_turn: { kind: "complete", stopReason: "end_turn" },
  max_tokens: { kind: "complete", stopReason: "max_tokens" },
  max_turn_requests: { kind: "complete", stopReason: "max_turn_requests" },
  refusal: { kind: "complete", stopReason: "refusal" },
  cancelled: { kind: "cancelled" },
};

/**
 * Converts the response to a prompt.
 *
 * @throws AgentError if the response has no valid stop reason
 */
export function promptOutcome(response: unknown): TurnOutcome {
  const stopReason = fieldsOf(response)["stopReason"];
  if (typeof stopReason === "string" && Object.hasOwn(STOP_REASONS, stopReason)) {
    return STOP_REASONS[stopReason as PromptResponse["stopReason"]];
  }
  throw new AgentError({ code: "AGENT_FAILED", message: "The agent ended the turn without a valid stop reason." });
}

interface PromptFailureOptions {
  readonly known: () => KnownAgent | undefined;
  /** Cancels the running prompt. */
  readonly cancel: () => void;
  /** Removes secrets from a text. */
  readonly clean: (text: string) => string;
}

/** Detects failures of a prompt that an agent reports in notifications instead of its response. See `KnownAgent`. */
export class PromptFailure {
  readonly #options: PromptFailureOptions;
  #rejections = 0;
  #reason: string | null = null;
  /** The prompt's last message; undefined if it has none, or a tool call has followed. */
  #lastMessage: string | undefined;

  constructor(options: PromptFailureOptions) {
    this.#options = options;
  }

  get isKeyRejected(): boolean {
    return this.#rejections >= MAX_KEY_REJECTIONS || blamesKey(this.#reason ?? "");
  }

  /** Whether the failure is due to exhausted credits. A provider may report that only in a code, which `reason` omits. */
  get lacksCredits(): boolean {
    return blamesCredits(this.#reason ?? "");
  }

  /** The agent's error message; null if it has reported no failure. */
  get reason(): string | null {
    return this.#reason === null ? null : this.#options.clean(withPlainReason(this.#reason));
  }

  /** Returns an update as users see it. The text of a failure has the provider's message in place of its JSON. */
  shown(update: unknown): unknown {
    if (this.#reason === null || !isRecord(update)) return update;
    const { text, ...content } = fieldsOf(update["content"]);
    return typeof text === "string" ? { ...update, content: { ...content, text: this.#options.clean(withPlainReason(text)) } } : update;
  }

  /** Called before each prompt, and after each turn. */
  reset(): void {
    this.#rejections = 0;
    this.#reason = null;
    this.#lastMessage = undefined;
  }

  /** Handles the response to a prompt that was not cancelled. */
  answered(response: unknown): void {
    const { failurePrefix, silentFailure } = this.#options.known() ?? {};
    if (fieldsOf(response)["stopReason"] !== "end_turn") return;
    const last = this.#lastMessage;
    if (last === undefined) this.#reason ??= silentFailure ?? null;
    else if (failurePrefix && last.startsWith(failurePrefix)) this.#reason = last.slice(failurePrefix.length, MAX_FAILURE_REASON_UNITS);
  }

  /** Handles a notification of the agent. */
  notified(notification: { method: string; params: unknown }): void {
    const { keyRetryNotification, failureNotification } = this.#options.known() ?? {};
    if (keyRetryNotification !== undefined && hasFields(notification, keyRetryNotification)) {
      if (++this.#rejections === MAX_KEY_REJECTIONS) this.#options.cancel();
      return;
    }
    if (failureNotification !== undefined && hasFields(notification, failureNotification)) {
      this.#reason ??= "";
      return;
    }
    const update = fieldsOf(notification.params)["update"];
    if (fieldsOf(update)["sessionUpdate"] === "tool_call") this.#lastMessage = undefined;
    else this.#lastMessage = messageTextOf(withStatusAsNotice(update, this.#options.known())) ?? this.#lastMessage;
    if (!isRecord(update) || !isRecord(update["content"])) return;
    // The model answers, so the key works again.
    if (this.#rejections < MAX_KEY_REJECTIONS) this.#rejections = 0;
    const { text } = update["content"];
    if (this.#reason !== null && typeof text === "string") this.#reason = (this.#reason + text).slice(0, MAX_FAILURE_REASON_UNITS);
  }
}
