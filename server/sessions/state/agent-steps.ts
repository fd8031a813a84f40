import { isDeepStrictEqual } from "node:util";
import type { AgentCommand, AgentStarting, SettingValues } from "../../../generated/gateway/types.ts";
import type { AgentSettings } from "../../agents/runtime/agent-settings.ts";
import type { TurnFailure } from "../../agents/runtime/turn-outcome.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { type SessionState, type StepBuilder, SYSTEM_USER } from "./session-state.ts";

/* Steps of the state machine for the start, the end and the settings of the agent. */

/** Settings of an agent that has not reported any. */
const NO_SETTINGS: AgentSettings = { modes: null, options: [] };

/** Whether no agent is running, starting or shutting down. */
export function isDown({ status }: Pick<SessionState, "status">): boolean {
  return status === "inactive" || status === "error";
}

/** Starts the agent. */
export function startAgent(builder: StepBuilder): void {
  const activation = builder.state.activations + 1;
  builder.move("activating");
  builder.set({ activations: activation, isAgentOutdated: false, isYielding: false });
  builder.effect({ kind: "activate", activation });
}

/** Sends the active turn to the agent, which must be ready. */
export function promptActive(builder: StepBuilder): void {
  const { active } = builder.state;
  if (active === null) return;
  builder.move("running");
  builder.setActive({ phase: "prompted" });
  builder.effect({ kind: "prompt", turn: active.turn });
}

/** Starts a turn for activity of the agent without a prompt. If a turn is active, the activity belongs to that turn. */
export function startUnpromptedTurn(
  builder: StepBuilder,
  { turnId, chargedTo }: { turnId: string; chargedTo?: string | undefined },
  now: number,
): void {
  const { status, active, closing, isPrepared } = builder.state;
  if (status !== "ready" || active !== null || closing !== null || isPrepared) return;
  builder.begin({ turnId, text: "", userId: SYSTEM_USER, position: 0, startedBy: "agent", ...omitUndefined({ chargedTo }) }, now);
  promptActive(builder);
}

/** Starts the agent on request, independently of any turn. @param isAhead whether the start belongs to the next turn instead */
export function activate(builder: StepBuilder, isAhead = false): void {
  if (builder.state.closing !== null) return;
  if (isDown(builder.state)) startAgent(builder);
  if (builder.state.status === "activating" && !isAhead) builder.set({ isAgentWanted: true });
}

/** Progress of the start of an agent. */
export type StartReport = Readonly<Pick<AgentStarting, "elapsedMs" | "output" | "isWaiting" | "workerLabels">>;

/** Reports that the agent is still starting, with the output of its program. */
export function reportStart(builder: StepBuilder, { elapsedMs, output, isWaiting, workerLabels }: StartReport): void {
  const { status, active } = builder.state;
  if (status !== "activating") return;
  const turn = active === null ? {} : { turnId: active.turn.turnId };
  const lacksWorker: boolean = workerLabels !== undefined;
  if (lacksWorker !== (active?.lacksWorker ?? false)) builder.setActive({ lacksWorker });
  builder.emit({ type: "agent.starting", ...turn, elapsedMs, ...omitUndefined({ output, isWaiting, workerLabels }) });
}

/** Handles a failed start of the agent. The turn that it was started for fails, too. */
export function activationFailed(builder: StepBuilder, { code, message, pause }: TurnFailure): void {
  builder.end({ kind: "failed", code, message, ...omitUndefined({ pause }) });
  builder.set({ isAgentWanted: false });
  builder.move("error", code);
}

/** Whether reports of the agent are accepted: it is starting or running. */
function acceptsReports({ status }: SessionState): boolean {
  return status === "activating" || status === "ready" || status === "running" || status === "waiting";
}

/** Whether settings differ from the current ones. */
export function areNewSettings(state: Pick<SessionState, "settings">, settings: AgentSettings): boolean {
  return !isDeepStrictEqual(settings, state.settings ?? NO_SETTINGS);
}

/** Whether commands differ from the current ones. */
export function areNewCommands(state: Pick<SessionState, "commands">, commands: readonly AgentCommand[]): boolean {
  return !isDeepStrictEqual(commands, state.commands);
}

/** Settings reported by the agent. */
export interface SettingsReport {
  readonly settings: AgentSettings;
  /** User who changed them, if any. */
  readonly userId?: string;
  /** Values that this user has chosen. */
  readonly chosen?: SettingValues;
}

/** Updates the settings of the agent if they have changed, or if a user has chosen one. */
export function updateSettings(builder: StepBuilder, { settings, userId, chosen }: SettingsReport): void {
  if (!acceptsReports(builder.state) || (chosen === undefined && !areNewSettings(builder.state, settings))) return;
  builder.set({ settings });
  builder.emit({ type: "settings.updated", ...settings, options: [...settings.options], ...omitUndefined({ userId, chosen }) });
}

/** Updates the commands of the agent if they have changed. */
export function updateCommands(builder: StepBuilder, commands: readonly AgentCommand[]): void {
  if (!acceptsReports(builder.state) || !areNewCommands(builder.state, commands)) return;
  builder.set({ commands });
  builder.emit({ type: "commands.updated", commands: [...commands] });
}

/** Abandons the start of the agent. */
export function abandonStart(builder: StepBuilder, status: "inactive" | "error", reason: string): void {
  builder.set({ isAgentWanted: false });
  builder.move(status, reason);
  builder.effect({ kind: "abandon" });
}
