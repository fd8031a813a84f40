import { ERROR_CODES } from "../../../generated/gateway/error-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import { SESSION_STATUS_MOVES } from "../../../generated/gateway/state-machines.ts";
import type {
  AgentCommand,
  BackgroundWork,
  ModelRetry,
  PermissionRequested,
  QuestionRequested,
  SessionStatus,
  TurnUsage,
} from "../../../generated/gateway/types.ts";
import type { LogBody } from "../../../generated/runtime/handler-types.ts";
import type { AgentEvent } from "../../agents/runtime/agent-runtime.ts";
import type { AgentSettings } from "../../agents/runtime/agent-settings.ts";
import type { RequestAnswer, TurnFailure, TurnOutcome } from "../../agents/runtime/turn-outcome.ts";
import { isUsed } from "../../billing/credits.ts";
import { truncate } from "../../core/security/error-message.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { ACTIONS, emptyReasonOf, type TurnActions } from "./empty-turn.ts";
import { guidanceTurns, NO_GUIDANCE, type TurnGuidance, trackGuidance, untakenField } from "./guidance.ts";
import { limitTurnText } from "./limit-event.ts";
import { endingEvents, NO_WORK, type OpenWork } from "./open-work.ts";
import { type Pause, pauseOf } from "./pause.ts";
import { type TurnText, trackText } from "./turn-text.ts";

/** User ID in events that no user has caused. */
export const SYSTEM_USER = "system";

/** A question or permission request, as in the log. */
export type OpenRequest = LogBody<QuestionRequested> | LogBody<PermissionRequested>;

/** An event of a turn, as in the log. */
export type TurnEventBody = Extract<DurableEventBody, { turnId: string } | { type: "sandbox.limit_exceeded" }> & { turnId: string };

/** Reason for closing a session. */
export type ClosingReason = "archived" | "deleted" | "rewound" | "shutdown" | "suspended";

/** The running turn. */
export interface ActiveTurn extends TurnText, TurnActions {
  readonly turn: AcceptedTurn;
  /** `starting` until the agent has received the turn, `stopping` after a request to stop it. */
  readonly phase: "starting" | "prompted" | "stopping";
  /** Whether the latest report of the agent's start was a wait for a worker. */
  readonly lacksWorker?: boolean;
  /** User who has stopped the turn. */
  readonly stoppedBy?: string;
  /** Reason for which the gateway has stopped the turn. */
  readonly failure?: TurnFailure;
  /** Unix milliseconds. */
  readonly startedAt: number;
  /** Latest wait for the model, which may be over. */
  readonly retry?: ModelRetry;
  /** Absent if there is none. */
  readonly guidance?: TurnGuidance;
  /** Whether the agent has called a tool since this gateway has the turn. */
  readonly hasCalledTool?: boolean;
  /** Latest IDs of turns in the results of the agent's tools. The agent has probably started these turns, and waits for them. */
  readonly calledTurns?: readonly string[];
  readonly work: OpenWork;
  readonly usage: TurnUsage;
}

/** A turn that was withdrawn from the queue. */
interface WithdrawnTurn extends AcceptedTurn {
  /** User who withdrew it. Absent if the gateway was restarted since. */
  readonly withdrawnBy?: string;
}

/** The terms of a prompt that also hold for the turns in which its agent continues by itself. */
export type WorkOrigin = Pick<AcceptedTurn, "userId" | "chargedTo" | "clientTurnId" | "skipsPause" | "pairedDeviceId">;

/** Returns the terms of the running turn: its own, or those of the prompt whose work the agent continues in it. */
export function termsOf(turn: AcceptedTurn, origin: WorkOrigin | null): WorkOrigin {
  return turn.startedBy === "agent" ? (origin ?? turn) : turn;
}

/** Returns the user in whose name a turn runs, also if the agent has started it. */
export function userOfTurn({ chargedTo, userId }: WorkOrigin): string {
  return chargedTo ?? userId;
}

/** Whether a turn runs, or has to follow because of work in the background. */
export function isWorking({ active, awaited }: SessionState): boolean {
  return active !== null || awaited !== null;
}

/** Tokens of a request to a model that has ended after its turn. */
export interface LateUsage {
  readonly turnId: string;
  /** Member against whose limits the turn counts. */
  readonly userId: string;
  readonly tokens: TurnUsage;
}

/** In-memory state of a session. */
export interface SessionState {
  readonly status: SessionStatus;
  readonly active: ActiveTurn | null;
  /** Queued turns, in the order in which they will run. */
  readonly queue: readonly AcceptedTurn[];
  /** Null unless the queue is held for a usage limit, a sign-in or credits. */
  readonly pause: Pause | null;
  /** Turns withdrawn from the queue whose start and end are not in the log yet. */
  readonly withdrawn: readonly WithdrawnTurn[];
  /** Open requests by ID, oldest first. */
  readonly requests: ReadonlyMap<string, OpenRequest>;
  /** Set while the session is closing or closed: no turn and no agent starts. Otherwise null. */
  readonly closing: ClosingReason | null;
  /** Whether the gateway is being drained: the running turn continues, but no queued one starts. */
  readonly isDraining: boolean;
  /** Whether the workspace is being changed between two turns, for example by a commit. Turns are queued meanwhile. */
  readonly isHeld: boolean;
  /** Whether the session is prepared, and not created yet. Activity of its agent then waits for the first turn. */
  readonly isPrepared: boolean;
  /** Number of times the agent was started. Identifies the latest start. */
  readonly activations: number;
  /** Whether the agent that is starting was requested independently of a turn. */
  readonly isAgentWanted: boolean;
  /** Whether the launch settings of the agent have changed since its start. It then gets no further turn. */
  readonly isAgentOutdated: boolean;
  /** Whether the agent gets no queued turn for now, so that the `AgentLimit` can stop it for another tenant. */
  readonly isYielding: boolean;
  /** Latest settings reported by the agent; null if there were none since the session was loaded. */
  readonly settings: AgentSettings | null;
  readonly commands: readonly AgentCommand[];
  /** Pending background work of the agent. */
  readonly background: readonly BackgroundWork[];
  /** ID of the last turn if it has ended with such work, so that another turn has to follow; otherwise null. */
  readonly awaited: string | null;
  /** The prompt whose work is awaited, or was at the start of the running turn; otherwise null. */
  readonly origin: WorkOrigin | null;
  /** Notices that wait for the next turn, such as those of the sandbox of an agent that has exited. */
  readonly heldEvents: readonly AgentEvent[];
}

/** Side effect requested by the state machine and executed by `SessionRuntime`. */
export type Effect =
  /** Start the agent, unless the start numbered `activation` was abandoned. */
  | { readonly kind: "activate"; readonly activation: number }
  | { readonly kind: "prompt"; readonly turn: AcceptedTurn }
  | { readonly kind: "steer"; readonly content: string }
  /** Ask the agent to end the turn that it has started by itself, because another one is queued. */
  | { readonly kind: "make_way" }
  | { readonly kind: "answer"; readonly requestId: string; readonly answer: RequestAnswer }
  /** Ask the agent to end the turn. `stop_timed_out` follows if it has not ended after `timeoutMs`. */
  | { readonly kind: "cancel"; readonly turnId: string; readonly timeoutMs: number }
  /** Shut down the agent, and kill it if that takes too long. `agent_exited` follows. */
  | { readonly kind: "deactivate" }
  /** Kill the agent. `agent_exited` follows. */
  | { readonly kind: "kill" }
  /** Abort the start of the agent. No input follows. */
  | { readonly kind: "abandon" }
  /** Offer the title of the agent as the name of the session. */
  | { readonly kind: "name"; readonly title: string }
  /** Store and announce a turn that the step has queued. It is committed together with the events of the step. */
  | { readonly kind: "record"; readonly turn: AcceptedTurn }
  | { readonly kind: "charge"; readonly usage: LateUsage }
  /** Free what is kept for a turn that has ended. A turn that was withdrawn from the queue also has reserved credits. */
  | { readonly kind: "settle"; readonly turn: AcceptedTurn; readonly isWithdrawn: boolean };

/** Result of a step of the state machine. The events are appended in order, then the effects are executed in order. */
export interface Step {
  readonly state: SessionState;
  readonly events: readonly DurableEventBody[];
  readonly effects: readonly Effect[];
}

const SHUT_DOWN: TurnOutcome = { kind: "failed", code: "SHUTTING_DOWN", message: "The gateway was shut down during the turn." };
/** Error messages of unfinished tool calls, by the outcome of their turn. */
const UNFINISHED: Readonly<Record<TurnOutcome["kind"], string>> = {
  complete: "The turn ended before the tool finished.",
  cancelled: "The turn was stopped before the tool finished.",
  failed: "The turn failed before the tool finished.",
};
export const NO_USAGE: TurnUsage = { inputTokens: 0, outputTokens: 0 };

/** Returns the state of a session that is new or was just loaded. */
export function initialState(
  status: SessionStatus = "inactive",
  queue: readonly AcceptedTurn[] = [],
  closing: ClosingReason | null = null,
  withdrawn: readonly WithdrawnTurn[] = [],
): SessionState {
  return {
    status,
    active: null,
    queue: queue.filter(({ resumption }) => resumption === undefined),
    pause: pauseOf(queue.find(({ resumption }) => resumption !== undefined)),
    withdrawn,
    requests: new Map(),
    closing,
    isDraining: false,
    isHeld: false,
    isPrepared: false,
    activations: 0,
    isAgentWanted: false,
    isAgentOutdated: false,
    isYielding: false,
    settings: null,
    commands: [],
    background: [],
    awaited: null,
    origin: null,
    heldEvents: [],
  };
}

/** Whether the agent has received the turn, and it has not ended. */
export function isActive(state: SessionState, turnId: string): boolean {
  return state.active?.turn.turnId === turnId && state.active.phase !== "starting";
}

/** Collects the new state, the events and the effects of a step. */
export class StepBuilder {
  state: SessionState;
  readonly events: DurableEventBody[] = [];
  readonly effects: Effect[] = [];

  constructor(state: SessionState) {
    this.state = state;
  }

  set(change: Partial<SessionState>): void {
    this.state = { ...this.state, ...change };
  }

  setActive(change: Partial<ActiveTurn>): void {
    if (this.state.active !== null) this.set({ active: { ...this.state.active, ...change } });
  }

  /** Adds an event, and updates the text, actions and guidance of the running turn. */
  emit(event: DurableEventBody): void {
    this.events.push(event);
    const { active } = this.state;
    if (active === null) return;
    const written = trackText(active, event);
    if (written !== active) this.setActive(written);
    if (event.type === "agent.notice") this.setActive({ lastNotice: event });
    else if (!active.hasActed && ACTIONS.includes(event.type)) this.setActive({ hasActed: true });
    if (active.guidance === undefined && event.type !== "steered") return;
    this.setActive({ guidance: trackGuidance(active.guidance ?? NO_GUIDANCE, event) });
  }

  effect(effect: Effect): void {
    this.effects.push(effect);
  }

  /**
   * Changes the status of the session.
   *
   * @throws Error if the spec does not allow the change, which is a bug in the state machine
   */
  move(status: SessionStatus, reason?: string): void {
    const previous = this.state.status;
    if (!SESSION_STATUS_MOVES[previous].includes(status)) throw new Error(`A session cannot move from ${previous} to ${status}.`);
    this.emit({ type: "session_state", status, previous, ...(reason === undefined ? {} : { reason }) });
    this.set({ status });
  }

  /** Starts a turn. */
  begin(turn: AcceptedTurn, now: number): void {
    const { turnId, clientTurnId, text, userId, startedBy, writtenBy, frontEnd, shown = [] } = turn;
    this.emit({
      type: "turn_started",
      turnId,
      text,
      userId,
      ...(clientTurnId === undefined ? {} : { clientTurnId }),
      ...(startedBy === undefined ? {} : { startedBy }),
      ...(writtenBy && { writtenBy }),
      ...(shown.length === 0 ? {} : { attachments: [...shown] }),
      ...(frontEnd === undefined ? {} : { frontEnd: frontEnd.shown }),
      ...(turn.resumption === undefined ? {} : { continues: turn.resumption.turnId }),
      ...(turn.pausedSince === undefined ? {} : { pausedSince: turn.pausedSince }),
    });
    if (this.state.awaited === null) this.set({ origin: null });
    this.set({ awaited: null, active: { turn, phase: "starting", startedAt: now, text: "", work: NO_WORK, usage: NO_USAGE } });
    this.emitHeld();
  }

  /** Adds the held events to the running turn, if there is one. */
  emitHeld(): void {
    const { active, heldEvents } = this.state;
    if (active === null || heldEvents.length === 0) return;
    for (const event of heldEvents) this.emit({ ...event, turnId: active.turn.turnId } as TurnEventBody);
    this.set({ heldEvents: [] });
  }

  /** Ends the running turn, after its unfinished steps. @param keepsAgent whether the agent is known to keep running */
  end(outcome: TurnOutcome, keepsAgent = false): void {
    const { active, origin, background } = this.state;
    if (active === null) return;
    const { turn, usage, stoppedBy, guidance } = active;
    const untaken = untakenField(guidance);
    const { turnId } = turn;
    const ending = this.#ending(active, outcome);
    // The failure of a prompt does not end the work of an earlier one.
    const leavesEarlierWork = keepsAgent && ending.kind === "failed" && origin !== null && turn.startedBy !== "agent";
    const pending = (ending.kind === "complete" || leavesEarlierWork) && background.length > 0 && { background: [...background] };
    for (const event of endingEvents(turnId, active.work, UNFINISHED[ending.kind])) this.emit(event);
    if (ending.kind === "cancelled") {
      const stopped = { type: "turn_stopped", turnId, partialText: limitTurnText(active.text), usage } as const;
      this.emit({ ...stopped, ...untaken, ...(stoppedBy === undefined ? {} : { userId: stoppedBy }) });
    } else if (ending.kind === "failed") this.emit({ ...turnError(turnId, ending, usage), ...untaken, ...pending });
    else {
      const { stopReason } = ending;
      const empty = omitUndefined({ emptyReason: stopReason === "end_turn" ? emptyReasonOf(active) : undefined });
      const marks = { ...empty, ...untaken, ...pending };
      this.emit({ type: "turn_complete", turnId, finalText: limitTurnText(active.text), stopReason, usage, ...marks });
    }
    const isCalledOff = ending.kind === "cancelled" && (active.phase !== "prompted" || this.state.closing !== null);
    if (!isCalledOff && stoppedBy === undefined) this.queueGuidance(turnId, guidance);
    this.effect({ kind: "settle", turn, isWithdrawn: false });
    const prompt = leavesEarlierWork ? origin : termsOf(turn, origin);
    this.set({ active: null, ...(pending ? { awaited: turnId, origin: prompt } : { origin: null }) });
  }

  /** Puts the untaken guidance of a turn at the front of the queue. */
  queueGuidance(turnId: string, guidance: TurnGuidance = NO_GUIDANCE): void {
    for (const turn of guidanceTurns(turnId, guidance, this.state.queue)) {
      this.set({ queue: [...this.state.queue, turn].sort((left, right) => left.position - right.position) });
      this.effect({ kind: "record", turn });
    }
  }

  /**
   * Returns the outcome to record: a turn that a user stopped is always `cancelled`, and one that the gateway stopped or a shutdown cuts off
   * has failed, unless it was complete.
   */
  #ending({ phase, stoppedBy, failure }: ActiveTurn, outcome: TurnOutcome): TurnOutcome {
    if (this.state.closing === "shutdown") return outcome.kind === "complete" ? outcome : SHUT_DOWN;
    if (phase !== "stopping") return outcome;
    if (failure === undefined || stoppedBy !== undefined) return { kind: "cancelled" };
    return outcome.kind === "complete" ? outcome : { kind: "failed", ...failure };
  }

  step(): Step {
    return { state: this.state, events: this.events, effects: this.effects };
  }
}

/** Returns the final event of a failed turn, with its usage if it has used anything. */
export function turnError(turnId: string, { code, message, pause }: TurnFailure, usage: TurnUsage = NO_USAGE): DurableEventBody {
  return {
    type: "turn_error",
    turnId,
    code,
    message: truncate(message, LIMITS.errorMessageLength),
    retryable: ERROR_CODES[code].retryable,
    ...(isUsed(usage) ? { usage } : {}),
    ...(pause === undefined ? {} : { pause }),
  };
}
