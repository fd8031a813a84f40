import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { AgentCommand, BackgroundWork, UsageLimit } from "../../../generated/gateway/types.ts";
import type { AgentEvent } from "../../agents/runtime/agent-runtime.ts";
import type { RequestAnswer, TurnFailure, TurnOutcome } from "../../agents/runtime/turn-outcome.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import {
  abandonStart,
  activate,
  activationFailed,
  isDown,
  promptActive,
  reportStart,
  type SettingsReport,
  type StartReport,
  startAgent,
  startUnpromptedTurn,
  updateCommands,
  updateSettings,
} from "./agent-steps.ts";
import { abandonBackground } from "./background-steps.ts";
import { confirmGuidance } from "./guidance.ts";
import { retryIn } from "./open-turn.ts";
import { trackWork } from "./open-work.ts";
import type { PauseContext } from "./pause.ts";
import { dropContinuation, endPause, pauseAfter, pauseAtEnd, pauseAtPrompt, restoreWait, stopPause, takeNext } from "./pause-steps.ts";
import { changeTurn, closeWithdrawn, insert, type TurnChange, withdrawTurn } from "./queue-steps.ts";
import { answer, ask, dismissRequests } from "./request-steps.ts";
import {
  type ClosingReason,
  type Effect,
  isActive,
  type LateUsage,
  type OpenRequest,
  type SessionState,
  type Step,
  StepBuilder,
  SYSTEM_USER,
  type TurnEventBody,
} from "./session-state.ts";

/*
 * State machine of a session, as pure functions of (state, input, now). `SessionRuntime` appends the events to the log, executes
 * the effects, and reports their results as further inputs.
 *
 * Invariants for any sequence of inputs: every turn that starts ends exactly once, and the status changes only as the spec allows.
 */

/** Part of the inputs that end a turn. */
interface TakenGuidance {
  /** Number of pieces of guidance since the prompt that the agent has taken. Null if it never got the prompt; absent if unknown. */
  readonly takenGuidance?: number | null;
}

/** An input with which the driver ends a turn. */
export type EndInput = Extract<Input, { kind: "finished" | "failed" | "stop_timed_out" | "agent_exited" }>;

/** Input of the state machine. */
export type Input =
  /** A turn was accepted and recorded. */
  | { readonly kind: "accepted"; readonly turn: AcceptedTurn }
  /** A user changed a queued turn. */
  | { readonly kind: "change_turn"; readonly turnId: string; readonly change: TurnChange; readonly userId: string }
  /** A user withdrew a queued turn. */
  | { readonly kind: "withdraw"; readonly turnId: string; readonly userId: string }
  /** A user ends the pause, and lets the work continue. */
  | { readonly kind: "end_pause" }
  /** A user ends the pause, and withdraws the turns that wait. */
  | { readonly kind: "stop_pause"; readonly userId: string }
  /** The conversation no longer has the work that a pause has interrupted. */
  | { readonly kind: "work_discarded" }
  /** Time has passed during a pause. */
  | { readonly kind: "clock" }
  /** The agent reported how much of its subscription is used. */
  | { readonly kind: "limits"; readonly limits: readonly UsageLimit[] }
  /** Start the agent, independently of any turn. */
  | { readonly kind: "activate"; readonly isAhead?: boolean }
  /** The agent is still starting. `output` is what its program has written since the last `starting`. */
  | ({ readonly kind: "starting" } & StartReport)
  | { readonly kind: "activated" }
  | ({ readonly kind: "activation_failed" } & TurnFailure)
  /** Output of the agent in a turn. */
  | { readonly kind: "update"; readonly event: TurnEventBody }
  /** The sandbox has exceeded a limit while the agent had no prompt. */
  | { readonly kind: "limit_exceeded"; readonly event: Extract<AgentEvent, { type: "sandbox.limit_exceeded" }> }
  /** Notices for the running turn, or else for the next one. */
  | { readonly kind: "held"; readonly events: readonly AgentEvent[] }
  /** The agent reported its settings. */
  | ({ readonly kind: "settings" } & SettingsReport)
  /** The agent reported its commands. */
  | { readonly kind: "commands"; readonly commands: readonly AgentCommand[] }
  /** The pending background work of the agent has changed. */
  | { readonly kind: "background"; readonly work: readonly BackgroundWork[] }
  /** The agent reported a title for the session. */
  | { readonly kind: "title"; readonly title: string }
  /** The agent asks a question or requests a permission. */
  | { readonly kind: "ask"; readonly turnId: string; readonly request: OpenRequest }
  | { readonly kind: "answer"; readonly requestId: string; readonly answer: RequestAnswer; readonly userId: string }
  /** The agent is active without a turn. `turnId` is the ID for the turn that may be started for it. */
  | { readonly kind: "unprompted_activity"; readonly turnId: string; readonly chargedTo?: string | undefined }
  /** The background work has ended between turns. If it is still awaited, a turn with `turnId` records its end. */
  | { readonly kind: "work_ended"; readonly turnId: string; readonly chargedTo?: string | undefined }
  | { readonly kind: "steer"; readonly content: string; readonly userId: string }
  | { readonly kind: "stop"; readonly userId: string }
  /** The gateway stops the turn, for example because its credits have run out. */
  | ({ readonly kind: "revoke"; readonly turnId: string } & TurnFailure)
  | ({ readonly kind: "stop_timed_out"; readonly turnId: string } & TakenGuidance)
  | ({ readonly kind: "finished"; readonly turnId: string; readonly outcome: TurnOutcome } & TakenGuidance)
  | { readonly kind: "late_usage"; readonly usage: LateUsage }
  /** The agent timed out or exceeded a limit. `turnId` is null if this happened outside of a turn. */
  | ({ readonly kind: "failed"; readonly turnId: string | null } & TurnFailure & TakenGuidance)
  /** The process of the agent has exited. `failure` is null after a regular exit. */
  | ({ readonly kind: "agent_exited"; readonly failure: TurnFailure | null } & TakenGuidance)
  | { readonly kind: "idle" }
  /** The launch settings of the agent have changed. */
  | { readonly kind: "outdated" }
  /** The session has got another agent, while none was running. */
  | { readonly kind: "replaced" }
  | { readonly kind: "close"; readonly reason: ClosingReason }
  | { readonly kind: "drain" }
  | { readonly kind: "hold"; readonly isHeld: boolean }
  | { readonly kind: "yield"; readonly isYielding: boolean }
  | { readonly kind: "prepared"; readonly isPrepared: boolean }
  | { readonly kind: "reopen" };

/** Settings or commands reported by the agent. */
export type ProfileInput = Extract<Input, { kind: "settings" | "commands" }>;

const NO_LIMITS: PauseContext = { agentType: "", reached: undefined, asks: () => false, newTurnId: () => "" };

/** Computes the new state, and the events and effects, that follow from an input. */
export function step(state: SessionState, input: Input, now: number, context = NO_LIMITS): Step {
  const builder = new StepBuilder(state);
  apply(builder, input, now, context);
  if (isDown(builder.state) || builder.state.status === "deactivating") abandonBackground(builder, lostWork(builder.state));
  startNext(builder, now, context);
  return builder.step();
}

/** Returns the outcome of the background work of an agent that has ended. */
function lostWork({ closing }: SessionState): TurnOutcome {
  if (closing !== null) return { kind: "cancelled" };
  return { kind: "failed", code: "AGENT_FAILED", message: "The agent exited before its background work had ended." };
}

function apply(builder: StepBuilder, input: Input, now: number, context: PauseContext): void {
  takeGuidanceCount(builder, input);
  const { state } = builder;
  switch (input.kind) {
    case "accepted":
      pauseAtPrompt(builder, input.turn, now);
      builder.set({ queue: insert(state.queue, input.turn) });
      if (input.turn.interrupts && state.active !== null) stop(builder, input.turn.userId);
      else if (state.active?.turn.startedBy === "agent") builder.effect({ kind: "make_way" });
      break;
    case "change_turn":
      changeTurn(builder, input.turnId, input.change, input.userId);
      break;
    case "withdraw":
      withdrawTurn(builder, input.turnId, input.userId);
      break;
    case "end_pause":
      endPause(builder);
      break;
    case "stop_pause":
      stopPause(builder, input.userId);
      break;
    case "work_discarded":
      dropContinuation(builder, SYSTEM_USER);
      break;
    case "clock":
    case "limits":
      break;
    case "activate":
      activate(builder, input.isAhead);
      break;
    case "starting":
      reportStart(builder, input);
      break;
    case "activated":
      if (state.status !== "activating") break;
      builder.set({ isAgentWanted: false });
      builder.move("ready");
      promptActive(builder);
      break;
    case "activation_failed":
      if (state.status === "activating") activationFailed(builder, pauseAfter(builder, input, context, now));
      break;
    case "settings":
      updateSettings(builder, input);
      break;
    case "commands":
      updateCommands(builder, input.commands);
      break;
    case "background":
      builder.set({ background: input.work });
      break;
    case "title":
      if (state.closing === null) builder.effect({ kind: "name", title: input.title });
      break;
    case "update":
      update(builder, input.event);
      break;
    case "limit_exceeded":
      if (!isDown(state)) builder.emit({ ...input.event, ...(state.active === null ? {} : { turnId: state.active.turn.turnId }) });
      break;
    case "held":
      builder.set({ heldEvents: input.events });
      builder.emitHeld();
      break;
    case "ask":
      ask(builder, input.turnId, input.request);
      break;
    case "answer":
      answer(builder, input.requestId, input.answer, input.userId);
      break;
    case "unprompted_activity":
      startUnpromptedTurn(builder, input, now);
      break;
    case "work_ended":
      builder.set({ background: [] });
      if (state.awaited !== null) startUnpromptedTurn(builder, input, now);
      break;
    case "steer":
      steer(builder, input.content, input.userId);
      break;
    case "stop":
      stop(builder, input.userId);
      break;
    case "revoke":
      if (!isActive(state, input.turnId) || state.active?.phase === "stopping") break;
      builder.setActive({ failure: { code: input.code, message: input.message } });
      cancel(builder, input.turnId, SYSTEM_USER, LIMITS.agentStopTimeout);
      break;
    case "stop_timed_out":
      if (isActive(state, input.turnId) && state.active?.phase === "stopping") killAgent(builder, { kind: "cancelled" }, "stop_timed_out");
      break;
    case "finished":
      if (isActive(state, input.turnId)) finish(builder, pauseAtEnd(builder, input.outcome, context, now));
      break;
    case "failed":
      if (input.turnId === null) agentFailed(builder, input);
      else if (isActive(state, input.turnId)) killAgent(builder, { kind: "failed", code: input.code, message: input.message }, input.code);
      break;
    case "agent_exited":
      agentExited(builder, input.failure);
      break;
    case "late_usage":
      builder.effect({ kind: "charge", usage: input.usage });
      break;
    case "idle":
      if (state.status !== "ready" || state.active !== null || (state.queue.length > 0 && !isQueueHeld(state))) break;
      shutDownAgent(builder, "idle");
      break;
    case "outdated":
      builder.set({ isAgentOutdated: true });
      break;
    case "replaced":
      builder.set({ settings: null, commands: [], heldEvents: [] });
      break;
    case "close":
      if (input.reason === "archived") {
        dropContinuation(builder, SYSTEM_USER);
        closeWithdrawn(builder);
      }
      if (builder.state.closing !== "deleted") builder.set({ closing: input.reason });
      close(builder, input.reason);
      break;
    case "drain":
      builder.set({ isDraining: true });
      break;
    case "hold":
      builder.set({ isHeld: input.isHeld });
      break;
    case "yield":
      builder.set({ isYielding: input.isYielding });
      break;
    case "prepared":
      builder.set({ isPrepared: input.isPrepared });
      break;
    case "reopen":
      if (builder.state.closing !== "deleted") builder.set({ closing: null });
      break;
  }
}

/** Starts the turns that were queued when the session was loaded. */
export function resume(state: SessionState, now: number, context = NO_LIMITS): Step {
  const builder = new StepBuilder(state);
  restoreWait(builder, context);
  startNext(builder, now, context);
  return builder.step();
}

function isQueueHeld({ isDraining, isYielding, pause }: SessionState): boolean {
  return isDraining || isYielding || pause !== null;
}

function startNext(builder: StepBuilder, now: number, context: PauseContext): void {
  closeWithdrawn(builder);
  const { isAgentOutdated, status, active, awaited, queue } = builder.state;
  // An outdated agent gets no further prompt, but may finish its background work until there is one.
  if (isAgentOutdated && status === "ready" && active === null && (awaited === null || queue.length > 0)) {
    abandonBackground(builder, { kind: "cancelled" });
    shutDownAgent(builder, "outdated");
  }
  for (;;) {
    const { state } = builder;
    if (state.active !== null || state.closing !== null || state.isDraining || state.isHeld) return;
    if (state.isYielding && state.status === "ready") return;
    // A turn may start while the agent is already starting.
    if (!isDown(state) && state.status !== "activating" && state.status !== "ready") return;
    const turn = takeNext(builder, context, now);
    if (turn === undefined) return;
    builder.begin(turn, now);
    if (builder.state.queue[0]?.interrupts) {
      // The next turn interrupts this one before it has reached the agent.
      builder.end({ kind: "cancelled" });
      continue;
    }
    if (state.status === "ready") promptActive(builder);
    else if (state.status !== "activating") startAgent(builder);
    return;
  }
}

function update(builder: StepBuilder, event: TurnEventBody): void {
  const { active } = builder.state;
  if (active === null || !isActive(builder.state, event.turnId)) return;
  builder.emit(event);
  const work = trackWork(active.work, event);
  if (work !== active.work) builder.setActive({ work });
  if (event.type === "tool_call") builder.setActive({ hasCalledTool: true });
  if (event.type === "tool_result") noteCalledTurns(builder, JSON.stringify([event.output, event.content]));
  if (event.type === "agent.retrying") builder.setActive({ retry: retryIn(event) });
  if (event.type === "usage.updated") {
    const { type, turnId, context, creditsReserved, creditsSpent, ...usage } = event;
    builder.setActive({ usage });
  }
}

/** Number of `calledTurns` that a turn keeps. */
const MAX_CALLED_TURNS = 100;

/** Finds the turns in a tool's result. A request to the API does not show which agent has sent it, but the response appears here. */
function noteCalledTurns(builder: StepBuilder, result: string): void {
  const found = Array.from(result.matchAll(/turnId\W{1,12}([\da-f-]{36})/g), ([, id = ""]) => id);
  if (found.length === 0) return;
  builder.setActive({ calledTurns: [...new Set([...found, ...(builder.state.active?.calledTurns ?? [])])].slice(0, MAX_CALLED_TURNS) });
}

function steer(builder: StepBuilder, content: string, userId: string): void {
  const { active } = builder.state;
  if (active === null) return;
  builder.emit({ type: "steered", turnId: active.turn.turnId, content, userId });
  // An agent that is still starting receives the text as part of the prompt.
  if (active.phase === "starting") builder.setActive({ turn: { ...active.turn, text: `${active.turn.text}\n\n${content}` } });
  else builder.effect({ kind: "steer", content });
}

function takeGuidanceCount(builder: StepBuilder, input: Input): void {
  const count = "takenGuidance" in input ? input.takenGuidance : undefined;
  if (count === undefined || ("turnId" in input && !isActive(builder.state, input.turnId ?? ""))) return;
  const guidance = builder.state.active?.guidance;
  if (guidance !== undefined) builder.setActive({ guidance: confirmGuidance(guidance, count) });
}

function stop(builder: StepBuilder, userId: string): void {
  const { active } = builder.state;
  if (builder.state.awaited !== null) {
    // Only the end of the agent ends its background work, and keeps it from continuing.
    abandonBackground(builder, { kind: "cancelled" }, userId);
    shutDownAgent(builder, "stopped");
  }
  if (active === null || active.phase === "stopping") return;
  if (userId !== SYSTEM_USER) builder.setActive({ stoppedBy: userId });
  if (active.phase === "starting") abandon(builder, "stopped");
  else cancel(builder, active.turn.turnId, userId, LIMITS.agentStopTimeout);
}

/** Ends a turn whose agent is still starting. Abandons the start, too, unless the agent was requested independently of the turn. */
function abandon(builder: StepBuilder, reason: string): void {
  builder.end({ kind: "cancelled" });
  if (builder.state.isAgentWanted && builder.state.closing === null) return;
  abandonStart(builder, "inactive", reason);
}

/** Asks the agent to end the turn. */
function cancel(builder: StepBuilder, turnId: string, userId: string, timeoutMs: number): void {
  dismissRequests(builder, userId);
  if (builder.state.status === "waiting") builder.move("running");
  builder.setActive({ phase: "stopping" });
  builder.effect({ kind: "cancel", turnId, timeoutMs });
}

function finish(builder: StepBuilder, outcome: TurnOutcome): void {
  dismissRequests(builder, SYSTEM_USER);
  const exitReason = builder.state.closing ?? (outcome.kind === "failed" && outcome.needsRestart ? outcome.code : null);
  builder.end(outcome, exitReason === null);
  if (exitReason === null) builder.move("ready");
  else shutDownAgent(builder, exitReason);
}

function shutDownAgent(builder: StepBuilder, reason: string): void {
  builder.move("deactivating", reason);
  builder.effect({ kind: "deactivate" });
}

/** Ends the turn and kills the agent after it violated the protocol or timed out. */
function killAgent(builder: StepBuilder, outcome: TurnOutcome, reason: string): void {
  dismissRequests(builder, SYSTEM_USER);
  builder.end(outcome);
  builder.move("deactivating", reason);
  builder.effect({ kind: "kill" });
}

/** Kills an agent that exceeded a limit outside of a turn. A turn that has started since then fails. */
function agentFailed(builder: StepBuilder, { code, message }: TurnFailure): void {
  const { state } = builder;
  const outcome = { kind: "failed", code, message } as const;
  if (state.status === "activating") {
    builder.end(outcome);
    abandonStart(builder, "error", code);
  } else if (state.status === "ready" || state.status === "running" || state.status === "waiting") {
    killAgent(builder, outcome, code);
  }
}

function agentExited(builder: StepBuilder, failure: TurnFailure | null): void {
  const { status, active, closing } = builder.state;
  const reason = failure?.code;
  if (status === "deactivating") {
    builder.move("inactive");
  } else if (status === "ready") {
    builder.move(failure === null ? "inactive" : "error", reason);
  } else if (active !== null && (status === "running" || status === "waiting")) {
    dismissRequests(builder, SYSTEM_USER);
    builder.end({ kind: "failed", ...(failure ?? { code: "AGENT_FAILED", message: "The agent exited during the turn." }) });
    if (closing === null) {
      builder.move("error", reason ?? "AGENT_FAILED");
    } else {
      builder.move("deactivating", closing);
      builder.move("inactive");
    }
  }
}

/** On shutdown and archiving, gives the agent time to finish, so that its output and files are stored. On deletion, stops it at once. */
function close(builder: StepBuilder, reason: ClosingReason): void {
  const { status, active } = builder.state;
  if (status === "activating") {
    abandon(builder, reason);
  } else if (active !== null && (reason === "shutdown" || reason === "archived")) {
    cancel(builder, active.turn.turnId, SYSTEM_USER, LIMITS.agentShutdownTimeout);
  } else if (status === "ready" || status === "running" || status === "waiting") {
    dismissRequests(builder, SYSTEM_USER);
    builder.end({ kind: "cancelled" });
    shutDownAgent(builder, reason);
  }
}

/** Whether an effect is executed before its events are committed. Effects that stop the agent must not wait for the disk. */
export function isUrgent({ kind }: Effect): boolean {
  return kind === "cancel" || kind === "kill" || kind === "abandon" || kind === "deactivate";
}
