import type { DurableEvent, SessionRewound, SessionState, SettingsUpdated, SettingValues } from "../../../../generated/gateway/types.ts";
import { type AgentSettings, PLAN_MODE } from "../../../agents/runtime/agent-settings.ts";

/** The mode or an option of an agent, with a value. */
export interface Setting {
  /** Null for the mode. */
  readonly optionId: string | null;
  readonly value: string | boolean;
  /** Category of the option; `mode` for the mode. */
  readonly category?: string | undefined;
}

/** A setting to apply to an agent that starts. */
export interface WantedSetting extends Setting {
  /** True if no agent of the session has listed this mode or option yet, so its name may be wrong. */
  readonly isUnlisted?: boolean;
  /** True for a default of the agent catalogue. */
  readonly isDefault?: boolean;
  /** For the plan mode, the mode from which to enter it, so that the approval of a plan returns there. */
  readonly enteredFrom?: string;
}

/** The part of an event that determines the chosen settings. */
export type ChoiceEvent =
  | Pick<SettingsUpdated, "type" | "seq" | "modes" | "options" | "userId" | "chosen" | "isReset">
  | Pick<SessionState, "type" | "seq" | "status">
  | Pick<SessionRewound, "type" | "seq" | "afterSeq">;

/**
 * The settings that were chosen for a session, or changed by its running agent, as of an event. The values with which an agent starts are
 * no choices. The log is the only record, so forks and imported sessions have the choices, too.
 */
export interface Choices {
  /** Oldest first. `agentSeq` is the event of a change by the agent itself. */
  readonly changes: readonly { readonly setting: Setting; readonly agentSeq?: number }[];
  /** The last reported value of each setting that an agent has listed. */
  readonly listed: readonly Setting[];
  readonly isStarting: boolean;
  /** The mode from which the plan mode was last entered. */
  readonly modeBeforePlan?: string | undefined;
}

export const NO_CHOICES: Choices = { changes: [], listed: [], isStarting: false };

/** Returns the current values of an agent's settings by their `optionId`. */
export function currentSettings({ modes, options }: AgentSettings): Map<Setting["optionId"], Setting> {
  const mode: Setting[] = modes === null ? [] : [{ optionId: null, value: modes.currentModeId, category: "mode" }];
  return latestSettings([...mode, ...options.map(({ optionId, value, category }) => ({ optionId, value, category }))]);
}

/** Returns the last of the settings with each `optionId`, in their order. */
export function latestSettings<Item extends Setting>(settings: readonly Item[]): Map<Setting["optionId"], Item> {
  const latest = new Map<Setting["optionId"], Item>();
  for (const setting of settings) {
    latest.delete(setting.optionId);
    latest.set(setting.optionId, setting);
  }
  return latest;
}

/** Returns the choices after an event. */
export function addChoiceEvent(choices: Choices, event: ChoiceEvent): Choices {
  if (event.type === "session_state") return { ...choices, isStarting: event.status === "activating" };
  if (event.type === "session_rewound") {
    // A rewind undoes the agent's own changes, for example that it has left its plan mode.
    return { ...choices, changes: choices.changes.filter(({ agentSeq = 0 }) => agentSeq <= event.afterSeq) };
  }
  const before = latestSettings(choices.listed);
  const reported = [...currentSettings(event).values()];
  const listed = [...latestSettings([...choices.listed, ...reported]).values()];
  // A reset without settings also discards the listed ones, which may be those of another agent.
  if (event.isReset) return { ...choices, listed: reported.length === 0 ? [] : listed, changes: [], modeBeforePlan: undefined };
  const isChanged = ({ optionId, value }: Setting) => before.has(optionId) && before.get(optionId)?.value !== value;
  const changed = choices.isStarting ? [] : reported.filter(isChanged);
  const modeBeforePlan = changed.some(isPlanMode) ? String(before.get(null)?.value) : choices.modeBeforePlan;
  if (event.userId === undefined && event.chosen === undefined) {
    return {
      ...choices,
      listed,
      modeBeforePlan,
      changes: [...choices.changes, ...changed.map((setting) => ({ setting, agentSeq: event.seq }))],
    };
  }
  const chosen = latestSettings([...changed, ...settingsIn(event.chosen)]);
  const kept = choices.changes.filter(({ setting }) => !chosen.has(setting.optionId));
  return { ...choices, listed, modeBeforePlan, changes: [...kept, ...[...chosen.values()].map((setting) => ({ setting }))] };
}

/** Like `addChoiceEvent`, for any event of a log. */
export function addLoggedEvent(choices: Choices, event: DurableEvent): Choices {
  const isRelevant = event.type === "settings.updated" || event.type === "session_state" || event.type === "session_rewound";
  return isRelevant ? addChoiceEvent(choices, event) : choices;
}

/** Returns the values that an agent would start with because they were chosen. */
export function chosenValues({ changes }: Choices): SettingValues {
  const latest = latestSettings(changes.map(({ setting }) => setting));
  const mode = latest.get(null);
  const options = [...latest.values()].flatMap(({ optionId, value }) => (optionId === null ? [] : [[optionId, value] as const]));
  return { ...(mode === undefined ? {} : { modeId: String(mode.value) }), options: Object.fromEntries(options) };
}

/** Returns the settings for an agent that starts. Later ones take precedence. @param defaults those of its catalogue entry */
export function wantedSettings({ changes, listed, modeBeforePlan }: Choices, defaults: SettingValues | undefined): WantedSetting[] {
  const known = latestSettings(listed);
  const all = [...settingsIn(defaults).map((setting) => ({ ...setting, isDefault: true })), ...changes.map(({ setting }) => setting)];
  return [...latestSettings(all).values()].map((setting) => ({
    ...setting,
    category: known.get(setting.optionId)?.category ?? setting.category,
    isUnlisted: !known.has(setting.optionId),
    ...(isPlanMode(setting) && modeBeforePlan !== undefined && { enteredFrom: modeBeforePlan }),
  }));
}

function isPlanMode({ optionId, value }: Setting): boolean {
  return optionId === null && value === PLAN_MODE;
}

function settingsIn({ modeId, options = {} }: SettingValues = {}): Setting[] {
  const mode = modeId === undefined ? [] : [{ optionId: null, value: modeId, category: "mode" }];
  return [...mode, ...Object.entries(options).map(([optionId, value]) => ({ optionId, value }))];
}
