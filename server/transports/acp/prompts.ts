import type { AcpPromptMeta, Attachment } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import type { TurnEnd } from "../../sessions/history/history.ts";
import type { HistoryService } from "../../sessions/history/history-service.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { ClientHost } from "./client-host.ts";

/** Input of a turn. */
export interface PromptInput extends AcpPromptMeta {
  readonly text: string;
  readonly attachments: Attachment[];
}

export interface PromptsOptions extends Pick<ModuleContext, "logger"> {
  readonly session: SessionRuntime;
  /** The member that the client belongs to. */
  readonly member: Membership;
  readonly history: HistoryService;
  /** File and terminal access provided by the client; null if it provides none. */
  readonly host: ClientHost | null;
  /** Called with the ID of each turn that the client starts. */
  readonly onOwnTurn: (turnId: string) => void;
  /** Resolves when the client has received all updates up to an event. */
  readonly reached: (seq: number) => Promise<void>;
}

/** A `session/prompt` call that waits for its turn to end. */
interface Prompt {
  /** Null until the turn is accepted. */
  turnId: string | null;
  readonly clientTurnId: string | undefined;
  isCancelled: boolean;
  readonly end: PromiseWithResolvers<TurnEnd>;
}

/** Runs the turns of a client in a session. Each `session/prompt` is answered when its turn has ended. */
export class Prompts {
  readonly #options: PromptsOptions;
  readonly #open = new Set<Prompt>();
  #preparations: Promise<void> = Promise.resolve();

  constructor(options: PromptsOptions) {
    this.#options = options;
  }

  /** Whether the client provides terminals for the running turn. */
  get providesTerminals(): boolean {
    const active = this.#activeTurn();
    return active !== null && this.owns(active) && this.#options.host?.host.terminals != null;
  }

  /** Whether the client has cancelled all of its turns and waits for them to end. */
  get #isStopping(): boolean {
    return this.#open.size > 0 && [...this.#open].every(({ isCancelled }) => isCancelled);
  }

  /** IDs of the turns that open prompts wait for. */
  get turns(): string[] {
    return [...this.#open].flatMap(({ turnId }) => turnId ?? []);
  }

  /** Whether an open prompt of this client waits for a turn. */
  owns(turnId: string): boolean {
    return this.turns.includes(turnId);
  }

  /**
   * Runs a turn, or waits for the existing turn with the same `clientTurnId`.
   *
   * @param cancelled aborted when the client cancels the prompt
   * @param preparation work that has to settle before this turn starts. Later prompts wait for it too, and so keep their order.
   * @throws GatewayError like `run_turn`; INVALID_STATE or SESSION_NOT_FOUND if the client leaves the session first
   */
  async run(
    { text, attachments, clientTurnId, whenBusy }: PromptInput,
    cancelled: AbortSignal,
    preparation: Promise<void>,
  ): Promise<{ end: TurnEnd; duplicate: boolean }> {
    const { session, member, onOwnTurn } = this.#options;
    // Editors send the next prompt before the cancelled one has ended. Queue it instead of rejecting it.
    const busy = this.#isStopping && whenBusy !== "interrupt" ? "queue" : (whenBusy ?? "reject");
    const prompt: Prompt = { turnId: null, clientTurnId, isCancelled: false, end: Promise.withResolvers<TurnEnd>() };
    prompt.end.promise.catch(() => undefined);
    this.#open.add(prompt);
    cancelled.addEventListener("abort", () => this.#cancel(prompt), { once: true });
    this.#preparations = Promise.allSettled([this.#preparations, preparation]).then(() => undefined);
    try {
      await session.scope.admit({ membership: member });
      await this.#preparations;
      const { turnId, duplicate, begin } = await session.accept(
        {
          type: "run_turn",
          sessionId: session.record.id,
          text,
          whenBusy: busy,
          // An editor can neither show a pause nor end it.
          whenLimited: "fail",
          ...(attachments.length === 0 ? {} : { attachments }),
          ...(clientTurnId === undefined ? {} : { clientTurnId }),
        },
        member.userId,
        null,
        { mayStart: true, pairedDeviceId: member.pairedDeviceId },
      );
      prompt.turnId = turnId;
      onOwnTurn(turnId);
      // The client may have left the session in the meantime.
      if (this.#open.has(prompt)) this.#hostTurn(turnId, duplicate !== true);
      begin();
      if (duplicate) void this.#lookUp(prompt, turnId);
      if (prompt.isCancelled) this.#cancel(prompt);
      return { end: await prompt.end.promise, duplicate: duplicate === true };
    } finally {
      this.#open.delete(prompt);
    }
  }

  /** Cancels the running turn and all queued turns of this client. */
  async cancelAll(): Promise<void> {
    for (const prompt of this.#open) prompt.isCancelled = true;
    if (this.#activeTurn() !== null) await this.#stop();
  }

  /** Cancels all turns of this client. Resolves when they have ended. */
  async finish(): Promise<void> {
    const open = [...this.#open];
    for (const prompt of open) this.#cancel(prompt);
    await Promise.allSettled(open.map(({ end }) => end.promise));
  }

  /** Called when a turn has started. */
  started(turnId: string, clientTurnId: string | undefined): void {
    for (const prompt of this.#open) {
      // The log may report the start of a turn before `accept` returns its ID.
      if (prompt.turnId === null && clientTurnId !== undefined && prompt.clientTurnId === clientTurnId) this.#options.onOwnTurn(turnId);
      if (prompt.turnId === turnId && prompt.isCancelled) void this.#stop();
    }
  }

  /** Called when a turn has ended and the client has received its last update. */
  ended(end: TurnEnd): void {
    if (!this.owns(end.turnId)) return;
    for (const prompt of this.#open) if (prompt.turnId === end.turnId) prompt.end.resolve(end);
    this.#options.host?.turnEnded();
  }

  /** Rejects all open prompts because the client has left. Their turns continue. */
  leave(reason: GatewayError): void {
    const { session, host } = this.#options;
    for (const { turnId, end } of this.#open) {
      if (turnId !== null && host !== null) session.turn.releaseHost(turnId, host.host);
      end.reject(reason);
    }
    this.#open.clear();
  }

  #activeTurn(): string | null {
    return this.#options.session.state.active?.turn.turnId ?? null;
  }

  /** Only the user who started a turn may provide its files and terminals. */
  #hostTurn(turnId: string, isNew: boolean): void {
    const { session, member, host } = this.#options;
    if (host !== null && (isNew || session.turn.ownerOf(turnId) === member.userId)) session.turn.setHost(turnId, host.host);
  }

  #cancel(prompt: Prompt): void {
    prompt.isCancelled = true;
    if (prompt.turnId !== null && prompt.turnId === this.#activeTurn()) void this.#stop();
  }

  async #stop(): Promise<void> {
    const { session, member, logger } = this.#options;
    try {
      await session.turn.stop(member.userId);
    } catch (error) {
      // The turn has ended by itself, or is already being stopped.
      if (!(error instanceof GatewayError && error.code === "NO_ACTIVE_TURN")) logger.warn({ error }, "failed to stop a turn");
    }
  }

  /** Completes a repeated prompt whose turn has already ended. */
  async #lookUp(prompt: Prompt, turnId: string): Promise<void> {
    const { session, history, reached } = this.#options;
    try {
      const end = await history.turnEnd(session, turnId);
      if (end === null) return;
      await reached(end.seq);
      prompt.end.resolve(end);
    } catch (error) {
      prompt.end.reject(error);
    }
  }
}
