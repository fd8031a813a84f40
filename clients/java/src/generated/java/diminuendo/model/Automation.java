// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * Work that an agent does by a schedule, at an event, or on request.
 * <p>If several triggers plan the same time, the automation runs once. The end of a turn triggers no run if the work continues by itself, in
 * the background or after a usage limit. With the session {@code own}, another agent, project, {@code settings}, {@code git} or {@code hosts} begin a new session.
 * <p>In a prompt, missing values are empty, and placeholders with other names are left alone. Placeholders within the inserted data stay as
 * they are. If a prompt would exceed 100,000 characters, the longest data loses its middle, but the prompt's own text is never shortened.
 * <p>{@code NOTHING_TO_REPORT} counts as the first or last line of an answer. It does not count below the last of several headings if another
 * section has text.
 * <p>A run shuts down its agents when it ends or waits for a decision, unless somebody has the session open or has queued a turn in it. When
 * the creator leaves the tenant, the runs are cancelled, and results that still wait are not posted at GitHub.
 * <p>At a daily limit, the creator gets one notification, and raising the limit releases the queued runs. Runs that a person starts count too.
 * With {@code overlap: allow}, each working run reserves its {@code maxCost}, or without one the rest of the day's credits.
 * <p>An automation does not trigger itself. These start no run of it:
 * <ul>
 * <li>Entries of the journal about its runs, their sessions and their notifications, even if a webhook of the gateway sends them to its URL.
 * <li>Webhooks of GitHub about the results that the gateway has posted for it.
 * <li>Webhooks about its agents' pushes to the project's repository, and about the checks of these commits and of its pull requests. A push with the agent's own login is not recognized, and a person's merge of the commit does start a run.
 * <li>Its notifications that return from a chat within two days, unless a person has added to the text.
 * </ul>
 * <p>Automations can start each other in these ways. Such a chain has each automation once, and ends after three runs.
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
 * next day. Like {@code maxCost}, it requires agents with a price. By default there is no limit.
 * <p>It includes the repairs of their landings, and the automatic reviews of their turns. These count on the day on which they spend the
 * credits, and are not part of a run's {@code cost}. At the limit, the landing is held and the review fails. Optional.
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
    Instant updatedAt) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "Automation[id=" + id + ", name=" + name + ", agentType=" + agentType + ", projectId=" + projectId + ", prompt=" + prompt + ", steps=" + steps + ", settings=" + settings + ", policy=" + policy + ", effectivePolicy=" + effectivePolicy + ", session=" + session + ", triggers=" + triggers + ", maxFailures=" + maxFailures + ", maxRunsPerDay=" + maxRunsPerDay + ", maxCostPerDay=" + maxCostPerDay + ", overlap=" + overlap + ", catchUp=" + catchUp + ", timeoutMinutes=" + timeoutMinutes + ", report=" + report + ", github=" + github + ", retention=" + retention + ", review=" + review + ", maxCost=" + maxCost + ", state=" + state + ", problem=" + problem + ", webhookUrl=" + (webhookUrl == null ? null : "***") + ", nextRunAt=" + nextRunAt + ", lastRun=" + lastRun + ", createdBy=" + createdBy + ", createdAt=" + createdAt + ", updatedAt=" + updatedAt + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String agentType;
    private String projectId;
    private String prompt;
    private List<AutomationStep> steps;
    private SettingValues settings;
    private AutomationPolicy policy;
    private EffectivePolicy effectivePolicy;
    private String session;
    private List<AutomationTrigger> triggers;
    private Long maxFailures;
    private Long maxRunsPerDay;
    private String maxCostPerDay;
    private String overlap;
    private String catchUp;
    private long timeoutMinutes;
    private String report;
    private GithubResults github;
    private RetentionPolicy retention;
    private AutomationReview review;
    private String maxCost;
    private String state;
    private String problem;
    private String webhookUrl;
    private Instant nextRunAt;
    private RecordedRun lastRun;
    private String createdBy;
    private Instant createdAt;
    private Instant updatedAt;

    private Builder() {}

    /** ID of an automation, assigned by the gateway. */
    public Builder id(String value) { this.id = value; return this; }
    /** Name of an automation. */
    public Builder name(String value) { this.name = value; return this; }
    /** Agent that does the work. Absent for the default agent of the project or the gateway. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Project of the sessions. Optional. */
    public Builder projectId(String value) { this.projectId = value; return this; }
    /** Prompt of each run. Absent for a workflow. Optional. */
    public Builder prompt(String value) { this.prompt = value; return this; }
    /** Steps of a workflow. Absent for other automations. Optional. */
    public Builder steps(List<AutomationStep> value) { this.steps = value; return this; }
    /** Mode, model and other options of the agent. Absent if the defaults apply. Optional. */
    public Builder settings(SettingValues value) { this.settings = value; return this; }
    /** Permissions of its agents, as they were set. Optional. */
    public Builder policy(AutomationPolicy value) { this.policy = value; return this; }
    /** Permissions that apply to its agents: {@code policy}, and the defaults for its triggers. Optional. */
    public Builder effectivePolicy(EffectivePolicy value) { this.effectivePolicy = value; return this; }
    /** Session in which runs work: one session of the automation's own, which continues the conversation, or a new one for each run. See {@link AutomationSession}. */
    public Builder session(String value) { this.session = value; return this; }
    /** Triggers of an automation. Without any, it runs only on request. */
    public Builder triggers(List<AutomationTrigger> value) { this.triggers = value; return this; }
    /** Number of failed runs in a row that pause the automation. By default {@code automationFailures}. Optional. */
    public Builder maxFailures(long value) { this.maxFailures = value; return this; }
    /** Maximum number of runs that start on a day in UTC. By default there is no limit. Optional. */
    public Builder maxRunsPerDay(long value) { this.maxRunsPerDay = value; return this; }
    /**
     * Maximum cost of the runs of a day in UTC, in credits. The run that exceeds it is stopped and fails; further runs stay {@code queued} until the
     * next day. Like {@code maxCost}, it requires agents with a price. By default there is no limit.
     * <p>It includes the repairs of their landings, and the automatic reviews of their turns. These count on the day on which they spend the
     * credits, and are not part of a run's {@code cost}. At the limit, the landing is held and the review fails. Optional.
     */
    public Builder maxCostPerDay(String value) { this.maxCostPerDay = value; return this; }
    /**
     * Rule for a run that is due while an earlier one has not ended: skip it, start it afterwards, or start it at once. If 100 runs have not
     * ended, a webhook fails with {@code RATE_LIMITED}, so that its sender can repeat it, and any other run is skipped. See {@link OverlapPolicy}.
     */
    public Builder overlap(String value) { this.overlap = value; return this; }
    /**
     * Rule for runs that were missed by more than a minute because the gateway was not running: start none, the newest one, or up to ten, the
     * oldest first. See {@link CatchUpPolicy}.
     */
    public Builder catchUp(String value) { this.catchUp = value; return this; }
    /**
     * Maximum duration of a run in minutes. A run that exceeds it is stopped and fails. Time in which a workflow waits for the decision of a person
     * does not count.
     */
    public Builder timeoutMinutes(long value) { this.timeoutMinutes = value; return this; }
    /**
     * Rule for sending the answer of the agent to the creator of an automation, by the channels of their notification settings: never, always, or
     * unless there is nothing to report. For the last one, the gateway asks the agent to answer {@code NOTHING_TO_REPORT} if there is nothing that
     * somebody has to know. See {@link AutomationReport}.
     */
    public Builder report(String value) { this.report = value; return this; }
    /** Results that the gateway posts at GitHub. Absent if there are none. Optional. */
    public Builder github(GithubResults value) { this.github = value; return this; }
    /** Retention of the sessions of its runs. Absent if only that of the tenant applies. Optional. */
    public Builder retention(RetentionPolicy value) { this.retention = value; return this; }
    /** Present if the runs review pull requests. Optional. */
    public Builder review(AutomationReview value) { this.review = value; return this; }
    /** Maximum cost of a run in credits. A run that exceeds it is stopped and fails. Absent if there is no limit. Optional. */
    public Builder maxCost(String value) { this.maxCost = value; return this; }
    /** Whether an automation reacts to its triggers. See {@link AutomationState}. */
    public Builder state(String value) { this.state = value; return this; }
    /** Reason why the gateway has paused the automation. Absent if a user did. Optional. */
    public Builder problem(String value) { this.problem = value; return this; }
    /**
     * URL for the requests of the webhook trigger. It contains a secret, so only the creator of the automation receives it, when creating or
     * reading the automation, or replacing the URL. Responses that are repeated for an {@code Idempotency-Key} lack it. Optional.
     */
    public Builder webhookUrl(String value) { this.webhookUrl = value; return this; }
    /** Planned time of the next run. Absent if no run is planned. Optional. */
    public Builder nextRunAt(Instant value) { this.nextRunAt = value; return this; }
    /** The latest run. Absent before the first one. Optional. */
    public Builder lastRun(RecordedRun value) { this.lastRun = value; return this; }
    /** User who created the automation. It acts for this user, with the permissions that they have at the time. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** Creation time. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** Time of the last change. */
    public Builder updatedAt(Instant value) { this.updatedAt = value; return this; }

    public Automation build() { return new Automation(id, name, agentType, projectId, prompt, steps, settings, policy, effectivePolicy, session, triggers, maxFailures, maxRunsPerDay, maxCostPerDay, overlap, catchUp, timeoutMinutes, report, github, retention, review, maxCost, state, problem, webhookUrl, nextRunAt, lastRun, createdBy, createdAt, updatedAt); }
  }
}
