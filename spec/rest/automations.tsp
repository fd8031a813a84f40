using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Automations", #{ description: "Work that agents do by a schedule, at an event, or on request." })
namespace Diminuendo;

/** ID of an automation, assigned by the gateway. */
scalar AutomationId extends Uuid;

/** ID of a run of an automation, assigned by the gateway. */
scalar AutomationRunId extends Uuid;

/** Name of an automation. */
@minLength(1)
@maxLength(200)
scalar AutomationName extends string;

/**
 * Cron pattern with five fields: minute, hour, day of the month, month, day of the week. For example, `0 9 * * MON-FRI` is 9:00 on
 * weekdays.
 */
@minLength(1)
@maxLength(200)
scalar CronPattern extends string;

/** Name of a time zone in the IANA database, for example `Europe/Vienna`. */
@maxLength(64)
@pattern("^[A-Z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$")
scalar TimeZone extends string;

/**
 * Starts runs by the clock of a time zone. When the clock goes forward, times that do not exist run when the gap ends. When it goes back, times
 * that occur twice run once. Patterns for every hour, or every second hour and so on, follow real time instead.
 */
model ScheduleTrigger {
  type: "schedule";
  cron: CronPattern;

  /** Time zone of the pattern. */
  timeZone: TimeZone;
}

/** Day of the week. */
enum Weekday {
  MON,
  TUE,
  WED,
  THU,
  FRI,
  SAT,
  SUN,
}

/** Hours of the day in which runs may start. */
model ActiveHours {
  /** Start time. */
  from: TimeOfDay;

  /** End. If it is not after `from`, it is on the next day. */
  to: TimeOfDay;

  /** Days on which the hours begin. By default all. */
  @minItems(1)
  @maxItems(7)
  days?: Weekday[];

  /** Time zone of the hours. */
  timeZone: TimeZone;
}

/**
 * Starts a run at regular intervals, first one interval after the triggers were set. With `activeHours`, the first run is at their start
 * instead, on each day.
 */
model IntervalTrigger {
  type: "interval";

  /** Time from one run to the next, in seconds. */
  @minValue(1)
  @maxValue(31536000)
  seconds: safeint;

  /** Hours of the day in which runs may start. By default always. */
  activeHours?: ActiveHours;
}

/**
 * Starts a run for each new entry of the tenant's journal that the creator of the automation may read. Entries about its own runs and their
 * sessions start none. Automations can trigger each other: such a chain has each of them once, and ends after three runs.
 */
model EventTrigger {
  type: "event";

  /** Prefixes of the types of entries. */
  @minItems(1)
  @maxItems(20)
  types: EntryTypePrefix[];
}

/** Rules by which a service signs its requests. With `none`, only the secret in the URL protects the automation. */
enum WebhookScheme {
  none,
  github,
  slack,
  stripe,

  /** Standard Webhooks, which many services use. */
  standard,
}

/** Text that a field of a request may have. */
@maxLength(200)
scalar ConditionValue extends string;

/** Condition for a request of another service: one of its fields has one of several values. */
model WebhookCondition {
  /** Name of the field as in a placeholder, for example `body.action` or `headers.x-github-event`. */
  @maxLength(200)
  @pattern("^(body|headers)([.][A-Za-z0-9_-]+)+$")
  field: string;

  /** Values, of which the field must have one. Compared as text, so `7` and `true` also match a number and a boolean. */
  @minItems(1)
  @maxItems(20)
  values: ConditionValue[];
}

/** Starts a run for each request that another service sends to `webhookUrl`. An automation has at most one such trigger. */
model WebhookTrigger {
  type: "webhook";
  scheme: WebhookScheme;

  /** Conditions that a request has to meet. Others start no run. */
  @maxItems(10)
  conditions?: WebhookCondition[];
}

/** Condition for starting runs. */
union AutomationTrigger {
  schedule: ScheduleTrigger,
  interval: IntervalTrigger,
  event: EventTrigger,
  webhook: WebhookTrigger,
}

/** Session in which runs work: one session of the automation's own, which continues the conversation, or a new one for each run. */
enum AutomationSession {
  own,
  new,
}

/**
 * Rule for a run that is due while an earlier one has not ended: skip it, start it afterwards, or start it at once. If 100 runs have not
 * ended, a webhook fails with `RATE_LIMITED`, so that its sender can repeat it, and any other run is skipped.
 */
enum OverlapPolicy {
  skip,
  queue,
  allow,
}

/**
 * Rule for runs that were missed by more than a minute because the gateway was not running: start none, the newest one, or up to ten, the
 * oldest first.
 */
enum CatchUpPolicy {
  none,
  one,
  all,
}

/**
 * Rule for sending the answer of the agent to the creator of an automation, by the channels of their notification settings: never, always, or
 * unless there is nothing to report. For the last one, the gateway asks the agent to answer `NOTHING_TO_REPORT` if there is nothing that
 * somebody has to know.
 */
enum AutomationReport {
  `never`,
  always,
  findings,
}

/** Triggers of an automation. Without any, it runs only on request. */
@maxItems(10)
model AutomationTriggers is AutomationTrigger[];

/**
 * Maximum duration of a run in minutes. A run that exceeds it is stopped and fails. Time in which a workflow waits for the decision of a person
 * does not count.
 */
@minValue(1)
@maxValue(1440)
scalar TimeoutMinutes extends safeint;

/**
 * Prompt of each run. Placeholders are replaced with data of the trigger, always as plain text: `{{time}}` with the planned time,
 * `{{event.subject}}` with a field of the journal's entry, `{{body.issue.title}}` with a field of a webhook's body.
 */
scalar PromptTemplate extends Prompt;

/** Secret with which a service signs its requests. It is stored encrypted and never returned. */
@minLength(1)
@maxLength(2000)
@secret
scalar WebhookSecret extends string;

/** Whether an automation reacts to its triggers. */
enum AutomationState {
  active,
  paused,
}

/**
 * Work that an agent does by a schedule, at an event, or on request.
 *
 * If several triggers plan the same time, the automation runs once. The end of a turn triggers no run if the work continues by itself, in
 * the background or after a usage limit. With the session `own`, another agent, project, `settings`, `git` or `hosts` begin a new session.
 *
 * In a prompt, missing values are empty, and placeholders with other names are left alone. Placeholders within the inserted data stay as
 * they are. If a prompt would exceed 100,000 characters, the longest data loses its middle, but the prompt's own text is never shortened.
 *
 * `NOTHING_TO_REPORT` counts as the first or last line of an answer. It does not count below the last of several headings if another
 * section has text.
 *
 * A run shuts down its agents when it ends or waits for a decision, unless somebody has the session open or has queued a turn in it. When
 * the creator leaves the tenant, the runs are cancelled, and results that still wait are not posted at GitHub.
 *
 * At a daily limit, the creator gets one notification, and raising the limit releases the queued runs. Runs that a person starts count too.
 * With `overlap: allow`, each working run reserves its `maxCost`, or without one the rest of the day's credits.
 *
 * An automation does not trigger itself. These start no run of it:
 *
 * - Entries of the journal about its runs, their sessions and their notifications, even if a webhook of the gateway sends them to its URL.
 * - Webhooks of GitHub about the results that the gateway has posted for it.
 * - Webhooks about its agents' pushes to the project's repository, and about the checks of these commits and of its pull requests. A push
 *   with the agent's own login is not recognized, and a person's merge of the commit does start a run.
 * - Its notifications that return from a chat within two days, unless a person has added to the text.
 *
 * Automations can start each other in these ways. Such a chain has each automation once, and ends after three runs.
 */
model Automation {
  id: AutomationId;
  name: AutomationName;

  /** Agent that does the work. Absent for the default agent of the project or the gateway. */
  agentType?: AgentType;

  /** Project of the sessions. */
  projectId?: ProjectId;

  /** Prompt of each run. Absent for a workflow. */
  prompt?: PromptTemplate;

  /** Steps of a workflow. Absent for other automations. */
  steps?: AutomationSteps;

  /** Mode, model and other options of the agent. Absent if the defaults apply. */
  settings?: SettingValues;

  /** Permissions of its agents, as they were set. */
  policy?: AutomationPolicy;

  /** Permissions that apply to its agents: `policy`, and the defaults for its triggers. */
  effectivePolicy?: EffectivePolicy;

  session: AutomationSession;
  triggers: AutomationTriggers;
  ...AutomationBrakes;
  overlap: OverlapPolicy;
  catchUp: CatchUpPolicy;
  timeoutMinutes: TimeoutMinutes;
  report: AutomationReport;

  /** Results that the gateway posts at GitHub. Absent if there are none. */
  github?: GithubResults;

  /** Retention of the sessions of its runs. Absent if only that of the tenant applies. */
  retention?: RetentionPolicy;

  /** Present if the runs review pull requests. */
  review?: AutomationReview;

  /** Maximum cost of a run in credits. A run that exceeds it is stopped and fails. Absent if there is no limit. */
  maxCost?: CreditAmount;

  state: AutomationState;

  /** Reason why the gateway has paused the automation. Absent if a user did. */
  problem?: ErrorMessage;

  /**
   * URL for the requests of the webhook trigger. It contains a secret, so only the creator of the automation receives it, when creating or
   * reading the automation, or replacing the URL. Responses that are repeated for an `Idempotency-Key` lack it.
   */
  @maxLength(2000)
  @secret
  webhookUrl?: string;

  /** Planned time of the next run. Absent if no run is planned. */
  nextRunAt?: Instant;

  /** The latest run. Absent before the first one. */
  lastRun?: RecordedRun;

  /** User who created the automation. It acts for this user, with the permissions that they have at the time. */
  createdBy: UserId;

  /** Creation time. */
  createdAt: Instant;

  /** Time of the last change. */
  updatedAt: Instant;
}

/** A page of automations, newest first. */
model AutomationPage is Page<Automation>;

/** Request body for creating an automation. */
model NewAutomation {
  name: AutomationName;

  /** Agent that does the work. By default that of the project, or the default agent of the gateway. */
  agentType?: AgentType;

  /** Project of the sessions. */
  projectId?: ProjectId;

  /** Prompt of each run. Required unless there are `steps`. */
  prompt?: PromptTemplate;

  /** Steps of a workflow, in place of `prompt`. They have their own sessions for each run, whatever `session` is. */
  steps?: AutomationSteps;

  /**
   * Mode, model and other options of the agent, with which each run begins. They take precedence over those of the project. If the agent does
   * not offer a value, runs fail, and the message names the values on offer.
   */
  @maxJsonBytes(32768)
  settings?: SettingValues;

  policy?: AutomationPolicy;
  session?: AutomationSession = AutomationSession.new;
  triggers?: AutomationTriggers = #[];

  /** Secret of the webhook trigger. Required for every scheme except `none`. */
  webhookSecret?: WebhookSecret;

  /** By default `queue` if a trigger is an event or a webhook, because each of these brings its own work; otherwise `skip`. */
  overlap?: OverlapPolicy;

  ...AutomationBrakes;
  catchUp?: CatchUpPolicy = CatchUpPolicy.one;
  timeoutMinutes?: TimeoutMinutes = 60;
  report?: AutomationReport = AutomationReport.`never`;

  /** Results that the gateway posts at GitHub. By default none. */
  github?: GithubResults;

  /**
   * Retention of the sessions of its runs, unless a person has continued or changed them. That of the tenant applies in any case.
   * Requires new sessions for each run, and the permissions to archive or delete them.
   */
  retention?: RetentionPolicy;

  /** Makes the runs review pull requests. */
  review?: AutomationReview;

  /**
   * Maximum cost of a run in credits, whether or not they are charged. By default there is no limit. Fails with `INVALID_MESSAGE` if
   * an agent of the automation has no price.
   */
  maxCost?: CreditAmount;
}

/** Request body for changing an automation. Omitted fields stay unchanged. */
model AutomationPatch {
  name?: AutomationName;

  /** Agent that does the work; null for the default agent. */
  agentType?: AgentType | null;

  /** Project of the sessions; null for none. */
  projectId?: ProjectId | null;

  /** Prompt of each run. Replaces the steps of a workflow. */
  prompt?: PromptTemplate;

  /** All steps of a workflow. They replace the prompt. */
  steps?: AutomationSteps;

  /** All settings of the agent; null for the defaults. */
  @maxJsonBytes(32768)
  settings?: SettingValues | null;

  /** The whole policy: fields that it omits get their defaults. It also applies to runs that are queued. */
  policy?: AutomationPolicy;

  session?: AutomationSession;

  /** All triggers. Intervals restart. */
  triggers?: AutomationTriggers;

  /** Secret of the webhook trigger. */
  webhookSecret?: WebhookSecret;

  ...AutomationBrakesPatch;
  overlap?: OverlapPolicy;
  catchUp?: CatchUpPolicy;
  timeoutMinutes?: TimeoutMinutes;
  report?: AutomationReport;

  /** Results that the gateway posts at GitHub, with all fields; null for none. */
  github?: GithubResults | null;

  /** The whole retention policy, checked as in `NewAutomation`; null for none. It also applies to earlier runs. */
  retention?: RetentionPolicy | null;

  /** Makes the runs review pull requests; null for ordinary turns. */
  review?: AutomationReview | null;

  /** Maximum cost of a run in credits; null for no limit. A new amount is checked as in `NewAutomation`. */
  maxCost?: CreditAmount | null;
}

/** Planned times of runs. */
model PlannedRuns {
  /** Planned times, the next one first. */
  items: Instant[];
}

/** Request body for previewing triggers. */
model TriggerPreview {
  triggers: AutomationTriggers;

  /** Number of times. */
  @minValue(1)
  @maxValue(100)
  count?: safeint = 10;
}

@route("/api/v1/automations")
@tag("Automations")
interface Automations {
  /** Lists the automations of the tenant, newest first. */
  @summary("Lists automations")
  @get
  @permission(Permission.automationRead)
  list(...PageRequest): AutomationPage | Problem;

  /**
   * Creates an automation. It acts for the caller, who therefore also needs `session:create` and `session:write`. Fails with `CONFLICT` if
   * the tenant has `automations` automations already.
   */
  @post
  @permission(Permission.automationWrite, Permission.sessionCreate, Permission.sessionWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.AGENT_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT,
    ErrorCode.CONFIG_UNAVAILABLE
  )
  create(...IdempotentRequest, @body body: NewAutomation): Created<Automation> | Problem;

  /** Returns the times at which triggers would start runs if they were set now. Creates nothing. */
  @summary("Previews the times of triggers")
  @post
  @route("/preview")
  @permission(Permission.automationRead)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE)
  preview(...IdempotentRequest, @body body: TriggerPreview): {
    @body body: PlannedRuns;
  } | Problem;

  /** Returns an automation. Its `ETag` also changes with its runs, but `If-Match` compares its settings only. */
  @get
  @route("/{automationId}")
  @permission(Permission.automationRead)
  @raises(ErrorCode.NOT_FOUND)
  read(@path automationId: AutomationId): Versioned<Automation> | NotModified | Problem;

  /** Updates an automation of the caller. Nobody else can, because it acts for its creator. Runs that have started are not affected. */
  @patch(#{ implicitOptionality: false })
  @route("/{automationId}")
  @permission(Permission.automationWrite, Permission.sessionCreate, Permission.sessionWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.AGENT_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT,
    ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFIG_UNAVAILABLE
  )
  @fixedFields("state")
  update(@path automationId: AutomationId, ...VersionedRequest, @body body: AutomationPatch): Versioned<Automation> | Problem;

  /** Deletes an automation with its runs, and stops those that have not ended. For automations of others, requires `automation:manage`. */
  @summary("Deletes an automation")
  @delete
  @route("/{automationId}")
  @permission(Permission.automationWrite)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED)
  delete(@path automationId: AutomationId, ...VersionedRequest, ...IdempotentRequest): Deleted | Problem;

  /** Starts a run of an automation of the caller, even if it is paused. The policy `overlap` applies. */
  @summary("Runs an automation")
  @post
  @route("/{automationId}/run")
  @permission(Permission.automationWrite, Permission.sessionCreate, Permission.sessionWrite)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  run(@path automationId: AutomationId, ...IdempotentRequest): Accepted<RecordedRun> | Problem;

  /**
   * Pauses an automation: its triggers start no runs, and queued runs wait until it is resumed. Runs that have started continue. For
   * automations of others, requires `automation:manage`.
   */
  @summary("Pauses an automation")
  @post
  @route("/{automationId}/pause")
  @permission(Permission.automationWrite)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  pause(@path automationId: AutomationId, ...IdempotentRequest): Automation | Problem;

  /** Resumes a paused automation of the caller, with its queued runs. Runs that were due in the meantime are not made up for. */
  @summary("Resumes an automation")
  @post
  @route("/{automationId}/resume")
  @permission(Permission.automationWrite, Permission.sessionCreate, Permission.sessionWrite)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  resume(@path automationId: AutomationId, ...IdempotentRequest): Automation | Problem;

  /**
   * Replaces the secret in `webhookUrl` of an automation of the caller. The previous URL stops working at once. The response is not stored, so a
   * repeated request replaces the secret again.
   */
  @summary("Rotates an automation's webhook URL")
  @post
  @route("/{automationId}/rotate-url")
  @permission(Permission.automationWrite, Permission.sessionCreate, Permission.sessionWrite)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  rotateUrl(@path automationId: AutomationId): Automation | Problem;

  /** Returns the times at which an automation will run next, as if it were active. Events and webhooks have no planned times. */
  @summary("Returns an automation's next run times")
  @get
  @route("/{automationId}/next")
  @permission(Permission.automationRead)
  @raises(ErrorCode.NOT_FOUND)
  next(
    @path automationId: AutomationId,

    /** Number of times. */
    @query
    @minValue(1)
    @maxValue(100)
    count?: safeint = 10,
  ): PlannedRuns | Problem;

  /** Lists the runs of an automation, newest first. The gateway keeps the last 1000. */
  @summary("Lists the runs of an automation")
  @get
  @route("/{automationId}/runs")
  @permission(Permission.automationRead)
  @raises(ErrorCode.NOT_FOUND)
  runs(@path automationId: AutomationId, ...PageRequest): RecordedRunPage | Problem;
}
