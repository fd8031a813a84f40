using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** Name of a step, by which other steps refer to it. */
@pattern("^[a-z][a-z0-9_]{0,39}$")
scalar StepName extends string;

/**
 * Earlier steps that have to succeed before a step starts. By default, this is the step before it. Steps that wait for the same ones work in
 * parallel; with an empty list, a step starts at once.
 */
@maxItems(20)
model EarlierSteps is StepName[];

/** Work of an agent. The step succeeds when the agent has ended its turn. */
model AgentStep {
  type: "agent";
  name: StepName;
  after?: EarlierSteps;

  /** Agent that does the work. By default that of the automation. */
  agentType?: AgentType;

  /**
   * Prompt of the step. In addition to the placeholders of automations, `{{steps.NAME.result}}` is replaced with the answer of an earlier
   * agent, or with the comment of a person who has approved something.
   */
  prompt: PromptTemplate;

  /** Earlier step whose session continues, with its agent and files. By default, the step has its own session. */
  continues?: StepName;

  /**
   * Mode, model and other options of the agent. They take precedence over those of the automation, which do not apply to a step with another
   * agent. Such a step therefore needs this field if the automation has settings.
   */
  @maxJsonBytes(32768)
  settings?: SettingValues;
}

/** Decision of a person. The step succeeds when somebody approves it. */
model ApprovalStep {
  type: "approval";
  name: StepName;
  after?: EarlierSteps;

  /** Question to the person, with the placeholders of a prompt. */
  question: PromptTemplate;

  /** Time for the decision in hours. After it, the step counts as rejected. */
  @minValue(1)
  @maxValue(720)
  withinHours?: safeint = 168;
}

/** Step of a workflow. */
union AutomationStep {
  agent: AgentStep,
  approval: ApprovalStep,
}

/** Steps of a workflow. Each follows all steps to which it refers. */
@minItems(1)
@maxItems(20)
model AutomationSteps is AutomationStep[];

/**
 * Status of a step.
 * - `pending`: it waits for earlier steps.
 * - `running`: the agent works.
 * - `waiting`: it waits for the decision of a person.
 * - `succeeded`: the agent has ended its turn, or somebody has approved the step.
 * - `failed`: `error` has the reason.
 * - `rejected`: somebody has rejected the step, or nobody has decided in time.
 * - `skipped`: an earlier step has not succeeded.
 * - `cancelled`: the run was cancelled or has failed before the step had ended.
 */
enum StepStatus {
  pending,
  running,
  waiting,
  succeeded,
  failed,
  rejected,
  skipped,
  cancelled,
}

/** A step of a run. */
model RecordedStep {
  name: StepName;

  /** Whether an agent works or a person decides. */
  type: "agent" | "approval";

  after: EarlierSteps;
  status: StepStatus;

  /** Session in which the agent works. Absent for approvals, and before the step has started. */
  sessionId?: SessionId;

  /** Turn of the agent. Absent before it was accepted. */
  turnId?: TurnId;

  /**
   * Answer of the agent, while the step after it waits for a decision. Absent if the caller lacks `session:read`, or cannot see a session of
   * the run.
   */
  answer?: string;

  /** Question to the person who decides. Absent before the step has started, and if the caller cannot see a session of the run. */
  question?: string;

  /** Comment of the person who has decided. Absent if there is none. */
  comment?: string;

  /** User who has decided. Absent for other steps, and if nobody has decided in time. */
  decidedBy?: UserId;

  /** Time until which somebody can decide. Absent for other steps. */
  decideUntil?: Instant;

  /** Start time. Absent if the step has not started. */
  startedAt?: Instant;

  /** End time. Absent if the step has not ended. */
  endedAt?: Instant;

  /** Cost in credits, whether or not they were charged. Absent if the step has not ended, or if its turn was free. */
  cost?: Decimal;

  /** Reason of the failure. Absent for other steps. */
  error?: RunError;
}

/** Request body for deciding a step. */
model StepDecision {
  /** Whether the run continues. */
  approved: boolean;

  /** Comment for the steps that follow. */
  @maxLength(10000)
  comment?: string = "";
}

@route("/api/v1/automation-runs/{runId}/steps/{step}")
@tag("Automations")
interface AutomationRunSteps {
  /**
   * Approves or rejects a step that waits for a decision. Everybody with `automation:write` can decide. Fails with `INVALID_STATE` if the step
   * does not wait.
   */
  @summary("Approves or rejects a step")
  @post
  @route("/decide")
  @permission(Permission.automationWrite)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.INVALID_STATE, ErrorCode.CONFLICT)
  decide(@path runId: AutomationRunId, @path step: StepName, ...IdempotentRequest, @body body: StepDecision): RecordedRun | Problem;
}
