// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Request body for creating an automation.
 * @param name Name of an automation.
 * @param agentType Agent that does the work. By default that of the project, or the default agent of the gateway. Optional.
 * @param projectId Project of the sessions. Optional.
 * @param prompt Prompt of each run. Required unless there are {@code steps}. Optional.
 * @param steps Steps of a workflow, in place of {@code prompt}. They have their own sessions for each run, whatever {@code session} is. Optional.
 * @param settings Mode, model and other options of the agent, with which each run begins. They take precedence over those of the project. If the agent does
 * not offer a value, runs fail, and the message names the values on offer. Optional.
 * @param policy Permissions of the agents of an automation. An automation with a webhook or event trigger reads text of strangers, so its defaults are
 * {@code reject}, {@code dismiss} and {@code read}. Those of others are {@code ask}, {@code ask} and {@code write}. Unknown fields fail with {@code INVALID_MESSAGE}. Optional.
 * @param session Session in which runs work: one session of the automation's own, which continues the conversation, or a new one for each run. Default: {@code "new"}. See {@link AutomationSession}. Optional.
 * @param triggers Triggers of an automation. Without any, it runs only on request. Default: {@code []}. Optional.
 * @param webhookSecret Secret of the webhook trigger. Required for every scheme except {@code none}. Optional.
 * @param overlap By default {@code queue} if a trigger is an event or a webhook, because each of these brings its own work; otherwise {@code skip}. See {@link OverlapPolicy}. Optional.
 * @param maxFailures Number of failed runs in a row that pause the automation. By default {@code automationFailures}. Optional.
 * @param maxRunsPerDay Maximum number of runs that start on a day in UTC. By default there is no limit. Optional.
 * @param maxCostPerDay Maximum cost of the runs of a day in UTC, in credits. The run that exceeds it is stopped and fails; further runs stay {@code queued} until the
 * next day. Like {@code maxCost}, it requires agents with a price. By default there is no limit.
 * <p>It includes the repairs of their landings, and the automatic reviews of their turns. These count on the day on which they spend the
 * credits, and are not part of a run's {@code cost}. At the limit, the landing is held and the review fails. Optional.
 * @param catchUp Rule for runs that were missed by more than a minute because the gateway was not running: start none, the newest one, or up to ten, the
 * oldest first.
 * <p>Default: {@code "one"}. See {@link CatchUpPolicy}. Optional.
 * @param timeoutMinutes Maximum duration of a run in minutes. A run that exceeds it is stopped and fails. Time in which a workflow waits for the decision of a person
 * does not count.
 * <p>Default: {@code 60}. Optional.
 * @param report Rule for sending the answer of the agent to the creator of an automation, by the channels of their notification settings: never, always, or
 * unless there is nothing to report. For the last one, the gateway asks the agent to answer {@code NOTHING_TO_REPORT} if there is nothing that
 * somebody has to know.
 * <p>Default: {@code "never"}. See {@link AutomationReport}. Optional.
 * @param github Results that the gateway posts at GitHub. By default none. Optional.
 * @param retention Retention of the sessions of its runs, unless a person has continued or changed them. That of the tenant applies in any case.
 * Requires new sessions for each run, and the permissions to archive or delete them. Optional.
 * @param review Makes the runs review pull requests. Optional.
 * @param maxCost Maximum cost of a run in credits, whether or not they are charged. By default there is no limit. Fails with {@code INVALID_MESSAGE} if
 * an agent of the automation has no price. Optional.
 */
public record NewAutomation(
    String name,
    String agentType,
    String projectId,
    String prompt,
    List<AutomationStep> steps,
    SettingValues settings,
    AutomationPolicy policy,
    String session,
    List<AutomationTrigger> triggers,
    String webhookSecret,
    String overlap,
    Long maxFailures,
    Long maxRunsPerDay,
    String maxCostPerDay,
    String catchUp,
    Long timeoutMinutes,
    String report,
    GithubResults github,
    RetentionPolicy retention,
    AutomationReview review,
    String maxCost) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "NewAutomation[name=" + name + ", agentType=" + agentType + ", projectId=" + projectId + ", prompt=" + prompt + ", steps=" + steps + ", settings=" + settings + ", policy=" + policy + ", session=" + session + ", triggers=" + triggers + ", webhookSecret=" + (webhookSecret == null ? null : "***") + ", overlap=" + overlap + ", maxFailures=" + maxFailures + ", maxRunsPerDay=" + maxRunsPerDay + ", maxCostPerDay=" + maxCostPerDay + ", catchUp=" + catchUp + ", timeoutMinutes=" + timeoutMinutes + ", report=" + report + ", github=" + github + ", retention=" + retention + ", review=" + review + ", maxCost=" + maxCost + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String agentType;
    private String projectId;
    private String prompt;
    private List<AutomationStep> steps;
    private SettingValues settings;
    private AutomationPolicy policy;
    private String session;
    private List<AutomationTrigger> triggers;
    private String webhookSecret;
    private String overlap;
    private Long maxFailures;
    private Long maxRunsPerDay;
    private String maxCostPerDay;
    private String catchUp;
    private Long timeoutMinutes;
    private String report;
    private GithubResults github;
    private RetentionPolicy retention;
    private AutomationReview review;
    private String maxCost;

    private Builder() {}

    /** Name of an automation. */
    public Builder name(String value) { this.name = value; return this; }
    /** Agent that does the work. By default that of the project, or the default agent of the gateway. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Project of the sessions. Optional. */
    public Builder projectId(String value) { this.projectId = value; return this; }
    /** Prompt of each run. Required unless there are {@code steps}. Optional. */
    public Builder prompt(String value) { this.prompt = value; return this; }
    /** Steps of a workflow, in place of {@code prompt}. They have their own sessions for each run, whatever {@code session} is. Optional. */
    public Builder steps(List<AutomationStep> value) { this.steps = value; return this; }
    /**
     * Mode, model and other options of the agent, with which each run begins. They take precedence over those of the project. If the agent does
     * not offer a value, runs fail, and the message names the values on offer. Optional.
     */
    public Builder settings(SettingValues value) { this.settings = value; return this; }
    /**
     * Permissions of the agents of an automation. An automation with a webhook or event trigger reads text of strangers, so its defaults are
     * {@code reject}, {@code dismiss} and {@code read}. Those of others are {@code ask}, {@code ask} and {@code write}. Unknown fields fail with {@code INVALID_MESSAGE}. Optional.
     */
    public Builder policy(AutomationPolicy value) { this.policy = value; return this; }
    /** Session in which runs work: one session of the automation's own, which continues the conversation, or a new one for each run. Default: {@code "new"}. See {@link AutomationSession}. Optional. */
    public Builder session(String value) { this.session = value; return this; }
    /** Triggers of an automation. Without any, it runs only on request. Default: {@code []}. Optional. */
    public Builder triggers(List<AutomationTrigger> value) { this.triggers = value; return this; }
    /** Secret of the webhook trigger. Required for every scheme except {@code none}. Optional. */
    public Builder webhookSecret(String value) { this.webhookSecret = value; return this; }
    /** By default {@code queue} if a trigger is an event or a webhook, because each of these brings its own work; otherwise {@code skip}. See {@link OverlapPolicy}. Optional. */
    public Builder overlap(String value) { this.overlap = value; return this; }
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
     * Rule for runs that were missed by more than a minute because the gateway was not running: start none, the newest one, or up to ten, the
     * oldest first.
     * <p>Default: {@code "one"}. See {@link CatchUpPolicy}. Optional.
     */
    public Builder catchUp(String value) { this.catchUp = value; return this; }
    /**
     * Maximum duration of a run in minutes. A run that exceeds it is stopped and fails. Time in which a workflow waits for the decision of a person
     * does not count.
     * <p>Default: {@code 60}. Optional.
     */
    public Builder timeoutMinutes(long value) { this.timeoutMinutes = value; return this; }
    /**
     * Rule for sending the answer of the agent to the creator of an automation, by the channels of their notification settings: never, always, or
     * unless there is nothing to report. For the last one, the gateway asks the agent to answer {@code NOTHING_TO_REPORT} if there is nothing that
     * somebody has to know.
     * <p>Default: {@code "never"}. See {@link AutomationReport}. Optional.
     */
    public Builder report(String value) { this.report = value; return this; }
    /** Results that the gateway posts at GitHub. By default none. Optional. */
    public Builder github(GithubResults value) { this.github = value; return this; }
    /**
     * Retention of the sessions of its runs, unless a person has continued or changed them. That of the tenant applies in any case.
     * Requires new sessions for each run, and the permissions to archive or delete them. Optional.
     */
    public Builder retention(RetentionPolicy value) { this.retention = value; return this; }
    /** Makes the runs review pull requests. Optional. */
    public Builder review(AutomationReview value) { this.review = value; return this; }
    /**
     * Maximum cost of a run in credits, whether or not they are charged. By default there is no limit. Fails with {@code INVALID_MESSAGE} if
     * an agent of the automation has no price. Optional.
     */
    public Builder maxCost(String value) { this.maxCost = value; return this; }

    public NewAutomation build() { return new NewAutomation(Objects.requireNonNull(name, "name is required"), agentType, projectId, prompt, steps, settings, policy, session, triggers, webhookSecret, overlap, maxFailures, maxRunsPerDay, maxCostPerDay, catchUp, timeoutMinutes, report, github, retention, review, maxCost); }
  }
}
