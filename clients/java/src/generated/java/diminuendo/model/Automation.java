// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * Work that an agent does by a schedule, at an event, or on request.
 * @param id ID of an automation, assigned by the gateway.
 * @param name Name of an automation.
 * @param agentType Agent that does the work. Absent for the default agent of the project or the gateway. Optional.
 * @param projectId Project of the sessions. Optional.
 * @param prompt Prompt of each run. Absent for a workflow. Optional.
 * @param steps Steps of a workflow. Absent for other automations. Optional.
 * @param settings Mode, model and other options of the agent. Absent if the defaults apply. Optional.
 * @param policy Permissions of its agents, as they were set. Optional.
 * @param effectivePolicy Permissions that apply to its agents: {@code policy}, and the defaults for its triggers. Optional.
 * @param session Session in which runs work: one session of the automation's own, which continues the conversation, or a new one for each run. See {@link AutomationSession}.
 * @param triggers Triggers of an automation. Without any, it runs only on request.
 * @param maxFailures Number of failed runs in a row that pause the automation. By default {@code automationFailures}. Optional.
 * @param maxRunsPerDay Maximum number of runs that start on a day in UTC. By default there is no limit. Optional.
 * @param maxCostPerDay Maximum cost of the runs of a day in UTC, in credits. The run that exceeds it is stopped and fails; further runs stay {@code queued} until the
 * next day. Like {@code maxCost}, it requires agents with a price. By default there is no limit. Optional.
 * @param overlap Rule for a run that is due while an earlier one has not ended: skip it, start it afterwards, or start it at once. If 100 runs have not
 * ended, a webhook fails with {@code RATE_LIMITED}, so that its sender can repeat it, and any other run is skipped. See {@link OverlapPolicy}.
 * @param catchUp Rule for runs that were missed by more than a minute because the gateway was not running: start none, the newest one, or up to ten, the
 * oldest first. See {@link CatchUpPolicy}.
 * @param timeoutMinutes Maximum duration of a run in minutes. A run that exceeds it is stopped and fails. Time in which a workflow waits for the decision of a person
 * does not count.
 * @param report Rule for sending the answer of the agent to the creator of an automation, by the channels of their notification settings: never, always, or
 * unless there is nothing to report. For the last one, the gateway asks the agent to answer {@code NOTHING_TO_REPORT} if there is nothing that
 * somebody has to know. See {@link AutomationReport}.
 * @param github Results that the gateway posts at GitHub. Absent if there are none. Optional.
 * @param retention Retention of the sessions of its runs. Absent if only that of the tenant applies. Optional.
 * @param review Present if the runs review pull requests. Optional.
 * @param maxCost Maximum cost of a run in credits. A run that exceeds it is stopped and fails. Absent if there is no limit. Optional.
 * @param state Whether an automation reacts to its triggers. See {@link AutomationState}.
 * @param problem Reason why the gateway has paused the automation. Absent if a user did. Optional.
 * @param webhookUrl URL for the requests of the webhook trigger. It contains a secret, so only the creator of the automation receives it, when creating or
 * reading the automation, or replacing the URL. Responses that are repeated for an {@code Idempotency-Key} lack it. Optional.
 * @param nextRunAt Planned time of the next run. Absent if no run is planned. Optional.
 * @param lastRun The latest run. Absent before the first one. Optional.
 * @param createdBy User who created the automation. It acts for this user, with the permissions that they have at the time.
 * @param createdAt Creation time.
 * @param updatedAt Time of the last change.
 */
public record Automation(
    String id,
    String name,
    String agentType,
    String projectId,
    String prompt,
    List<AutomationStep> steps,
    SettingValues settings,
    AutomationPolicy policy,
    EffectivePolicy effectivePolicy,
    String session,
    List<AutomationTrigger> triggers,
    Long maxFailures,
    Long maxRunsPerDay,
    String maxCostPerDay,
    String overlap,
    String catchUp,
    long timeoutMinutes,
    String report,
    GithubResults github,
    RetentionPolicy retention,
    AutomationReview review,
    String maxCost,
    String state,
    String problem,
    String webhookUrl,
    Instant nextRunAt,
    RecordedRun lastRun,
    String createdBy,
    Instant createdAt,
    Instant updatedAt) {}
