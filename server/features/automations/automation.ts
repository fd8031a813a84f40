import type {
  AgentStep,
  AutomationPolicy,
  AutomationReport,
  AutomationReview,
  AutomationSession,
  AutomationState,
  AutomationStep,
  AutomationTrigger,
  CatchUpPolicy,
  ErrorCode,
  GithubResults,
  OverlapPolicy,
  RetentionPolicy,
  RunCause,
  RunHold,
  RunStatus,
  SettingValues,
} from "../../../generated/gateway/types.ts";
import type { StoredPost } from "./posts/stored-post.ts";

/** Prompt, triggers, policies and limits of an automation. */
export interface Definition {
  readonly agentType?: string;
  readonly projectId?: string;
  /** Absent for a workflow. */
  readonly prompt?: string;
  /** Steps of a workflow; absent for other automations. */
  readonly steps?: readonly AutomationStep[];
  readonly settings?: SettingValues;
  /** Absent if a version without policies has written the automation. See `statedPolicy`. */
  readonly policy?: AutomationPolicy;
  readonly session: AutomationSession;
  readonly triggers: readonly AutomationTrigger[];
  readonly overlap: OverlapPolicy;
  readonly maxFailures?: number;
  readonly maxRunsPerDay?: number;
  /** In credits. */
  readonly maxCostPerDay?: string;
  readonly catchUp: CatchUpPolicy;
  readonly timeoutMinutes: number;
  readonly report: AutomationReport;
  readonly github?: GithubResults;
  readonly retention?: RetentionPolicy;
  readonly review?: AutomationReview;
  /** In credits. */
  readonly maxCost?: string;
}

const DEFINITION_FIELDS: Record<keyof Definition, true> = {
  ...{ agentType: true, projectId: true, prompt: true, steps: true, settings: true, policy: true, session: true, triggers: true },
  ...{ overlap: true, maxFailures: true, maxRunsPerDay: true, maxCostPerDay: true, catchUp: true, timeoutMinutes: true },
  ...{ report: true, github: true, retention: true, review: true, maxCost: true },
};

/** Omits the fields that are not part of a definition. An automation that is sent back has its ID and its secret `webhookUrl`. */
export function definedPart<Fields extends object>(fields: Fields): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => Object.hasOwn(DEFINITION_FIELDS, name))) as Fields;
}

/** A stored automation. Times are in Unix milliseconds. */
export interface StoredAutomation {
  /** Position in the order of creation. */
  readonly number: number;
  readonly id: string;
  readonly name: string;
  readonly definition: Definition;
  readonly state: AutomationState;
  /** Reason why the gateway has paused it; null if there is none. */
  readonly problem: string | null;
  /** Time from which intervals count. */
  readonly anchor: number;
  /** The planned time that a job waits for; null if there is none. */
  readonly nextAt: number | null;
  /** Encrypted secrets of the webhook trigger; null without such a trigger. */
  readonly secrets: string | null;
  /** Session in which all runs work; null if each has its own, or before the first run. */
  readonly sessionId: string | null;
  readonly createdBy: string;
  readonly createdAt: number;
  readonly updatedAt: number;
  readonly version: number;
}

/** A stored run of an automation. Times are in Unix milliseconds. */
export interface StoredRun {
  /** Position in the order of creation. */
  readonly number: number;
  readonly id: string;
  readonly automationId: string;
  readonly status: RunStatus;
  readonly cause: RunCause;
  readonly plannedAt: number;
  /** The automation's definition when the run was added, and then when it started. Once the run has ended, it has prompts and questions only with `keepsInput`. */
  readonly definition: Definition;
  /** Data for the prompt. */
  readonly input: Readonly<Record<string, unknown>>;
  /** IDs of the automations whose runs have led to this one, beginning with the first cause. */
  readonly ancestors: readonly string[];
  /** Part of its cost that was counted for the daily limit, in millionths of a credit. */
  readonly countedCost: number;
  /** Equal for all attempts to add the same run; null if nothing identifies its cause, or if it was repeated. */
  readonly delivery: string | null;
  /** ID of the run that this one repeats. */
  readonly retryOf: string | null;
  /** ID of the run that repeats this one. */
  readonly retriedBy: string | null;
  /** Number of automatic repetitions that have led to this run. */
  readonly retries: number;
  /** Whether the run has ended and still has its input. */
  readonly keepsInput: boolean;
  /** Earliest start; null if there is none. */
  readonly notBefore: number | null;
  readonly heldBy: RunHold | null;
  /** Whether somebody has asked for the run during the current pause of its automation. */
  readonly ignoresPause: boolean;
  readonly sessionId: string | null;
  readonly turnId: string | null;
  readonly startedAt: number | null;
  readonly endedAt: number | null;
  /** In credits; null if it is not known. */
  readonly cost: string | null;
  readonly error: { readonly code: ErrorCode; readonly message: string } | null;
  /** First part of the agent's answer; null if there is no answer. */
  readonly answer: string | null;
  /** The result at GitHub; null unless the run has succeeded and its automation posts there. */
  readonly github: StoredPost | null;
  readonly nothingToReport: boolean;
}

/** Returns the agent that a step names itself, or through the step whose session it continues. Pure. */
export function stepAgent(step: AgentStep, steps: readonly AutomationStep[]): string | undefined {
  const continued = steps.find(({ name }) => name === step.continues);
  return continued?.type === "agent" ? stepAgent(continued, steps) : step.agentType;
}
