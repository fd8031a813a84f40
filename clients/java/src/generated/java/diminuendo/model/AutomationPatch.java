// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.OrNull;
import java.util.List;

/**
 * Request body for changing an automation. Omitted fields stay unchanged.
 * @param name Name of an automation. Optional.
 * @param agentType Agent that does the work; null for the default agent. Optional.
 * @param projectId Project of the sessions; null for none. Optional.
 * @param prompt Prompt of each run. Replaces the steps of a workflow. Optional.
 * @param steps All steps of a workflow. They replace the prompt. Optional.
 * @param settings All settings of the agent; null for the defaults. Optional.
 * @param policy The whole policy: fields that it omits get their defaults. It also applies to runs that are queued. Optional.
 * @param session Session in which runs work: one session of the automation's own, which continues the conversation, or a new one for each run. See {@link AutomationSession}. Optional.
 * @param triggers All triggers. Intervals restart. Optional.
 * @param webhookSecret Secret of the webhook trigger. Optional.
 * @param maxFailures Number of failed runs in a row that pause the automation; null for {@code automationFailures}. Optional.
 * @param maxRunsPerDay Maximum number of runs that start on a day in UTC; null for no limit. Optional.
 * @param maxCostPerDay Maximum cost of the runs of a day in UTC, in credits; null for no limit. A new amount is checked like {@code maxCost}. Optional.
 * @param overlap Rule for a run that is due while an earlier one has not ended: skip it, start it afterwards, or start it at once. If 100 runs have not
 * ended, a webhook fails with {@code RATE_LIMITED}, so that its sender can repeat it, and any other run is skipped. See {@link OverlapPolicy}. Optional.
 * @param catchUp Rule for runs that were missed by more than a minute because the gateway was not running: start none, the newest one, or up to ten, the
 * oldest first. See {@link CatchUpPolicy}. Optional.
 * @param timeoutMinutes Maximum duration of a run in minutes. A run that exceeds it is stopped and fails. Time in which a workflow waits for the decision of a person
 * does not count. Optional.
 * @param report Rule for sending the answer of the agent to the creator of an automation, by the channels of their notification settings: never, always, or
 * unless there is nothing to report. For the last one, the gateway asks the agent to answer {@code NOTHING_TO_REPORT} if there is nothing that
 * somebody has to know. See {@link AutomationReport}. Optional.
 * @param github Results that the gateway posts at GitHub, with all fields; null for none. Optional.
 * @param retention The whole retention policy, checked as in {@code NewAutomation}; null for none. It also applies to earlier runs. Optional.
 * @param review Makes the runs review pull requests; null for ordinary turns. Optional.
 * @param maxCost Maximum cost of a run in credits; null for no limit. A new amount is checked as in {@code NewAutomation}. Optional.
 */
public record AutomationPatch(
    String name,
    OrNull<String> agentType,
    OrNull<String> projectId,
    String prompt,
    List<AutomationStep> steps,
    OrNull<SettingValues> settings,
    AutomationPolicy policy,
    String session,
    List<AutomationTrigger> triggers,
    String webhookSecret,
    OrNull<Long> maxFailures,
    OrNull<Long> maxRunsPerDay,
    OrNull<String> maxCostPerDay,
    String overlap,
    String catchUp,
    Long timeoutMinutes,
    String report,
    OrNull<GithubResults> github,
    OrNull<RetentionPolicy> retention,
    OrNull<AutomationReview> review,
    OrNull<String> maxCost) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "AutomationPatch[name=" + name + ", agentType=" + agentType + ", projectId=" + projectId + ", prompt=" + prompt + ", steps=" + steps + ", settings=" + settings + ", policy=" + policy + ", session=" + session + ", triggers=" + triggers + ", webhookSecret=" + (webhookSecret == null ? null : "***") + ", maxFailures=" + maxFailures + ", maxRunsPerDay=" + maxRunsPerDay + ", maxCostPerDay=" + maxCostPerDay + ", overlap=" + overlap + ", catchUp=" + catchUp + ", timeoutMinutes=" + timeoutMinutes + ", report=" + report + ", github=" + github + ", retention=" + retention + ", review=" + review + ", maxCost=" + maxCost + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private OrNull<String> agentType;
    private OrNull<String> projectId;
    private String prompt;
    private List<AutomationStep> steps;
    private OrNull<SettingValues> settings;
    private AutomationPolicy policy;
    private String session;
    private List<AutomationTrigger> triggers;
    private String webhookSecret;
    private OrNull<Long> maxFailures;
    private OrNull<Long> maxRunsPerDay;
    private OrNull<String> maxCostPerDay;
    private String overlap;
    private String catchUp;
    private Long timeoutMinutes;
    private String report;
    private OrNull<GithubResults> github;
    private OrNull<RetentionPolicy> retention;
    private OrNull<AutomationReview> review;
    private OrNull<String> maxCost;

    private Builder() {}

    /** Name of an automation. Optional. */
    public Builder name(String value) { this.name = value; return this; }
    /** Agent that does the work; null for the default agent. Optional. */
    public Builder agentType(String value) { this.agentType = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code agentType}. */
    public Builder agentTypeAsNull() { this.agentType = new OrNull<>(null); return this; }
    /** Project of the sessions; null for none. Optional. */
    public Builder projectId(String value) { this.projectId = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code projectId}. */
    public Builder projectIdAsNull() { this.projectId = new OrNull<>(null); return this; }
    /** Prompt of each run. Replaces the steps of a workflow. Optional. */
    public Builder prompt(String value) { this.prompt = value; return this; }
    /** All steps of a workflow. They replace the prompt. Optional. */
    public Builder steps(List<AutomationStep> value) { this.steps = value; return this; }
    /** All settings of the agent; null for the defaults. Optional. */
    public Builder settings(SettingValues value) { this.settings = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code settings}. */
    public Builder settingsAsNull() { this.settings = new OrNull<>(null); return this; }
    /** The whole policy: fields that it omits get their defaults. It also applies to runs that are queued. Optional. */
    public Builder policy(AutomationPolicy value) { this.policy = value; return this; }
    /** Session in which runs work: one session of the automation's own, which continues the conversation, or a new one for each run. See {@link AutomationSession}. Optional. */
    public Builder session(String value) { this.session = value; return this; }
    /** All triggers. Intervals restart. Optional. */
    public Builder triggers(List<AutomationTrigger> value) { this.triggers = value; return this; }
    /** Secret of the webhook trigger. Optional. */
    public Builder webhookSecret(String value) { this.webhookSecret = value; return this; }
    /** Number of failed runs in a row that pause the automation; null for {@code automationFailures}. Optional. */
    public Builder maxFailures(long value) { this.maxFailures = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code maxFailures}. */
    public Builder maxFailuresAsNull() { this.maxFailures = new OrNull<>(null); return this; }
    /** Maximum number of runs that start on a day in UTC; null for no limit. Optional. */
    public Builder maxRunsPerDay(long value) { this.maxRunsPerDay = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code maxRunsPerDay}. */
    public Builder maxRunsPerDayAsNull() { this.maxRunsPerDay = new OrNull<>(null); return this; }
    /** Maximum cost of the runs of a day in UTC, in credits; null for no limit. A new amount is checked like {@code maxCost}. Optional. */
    public Builder maxCostPerDay(String value) { this.maxCostPerDay = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code maxCostPerDay}. */
    public Builder maxCostPerDayAsNull() { this.maxCostPerDay = new OrNull<>(null); return this; }
    /**
     * Rule for a run that is due while an earlier one has not ended: skip it, start it afterwards, or start it at once. If 100 runs have not
     * ended, a webhook fails with {@code RATE_LIMITED}, so that its sender can repeat it, and any other run is skipped. See {@link OverlapPolicy}. Optional.
     */
    public Builder overlap(String value) { this.overlap = value; return this; }
    /**
     * Rule for runs that were missed by more than a minute because the gateway was not running: start none, the newest one, or up to ten, the
     * oldest first. See {@link CatchUpPolicy}. Optional.
     */
    public Builder catchUp(String value) { this.catchUp = value; return this; }
    /**
     * Maximum duration of a run in minutes. A run that exceeds it is stopped and fails. Time in which a workflow waits for the decision of a person
     * does not count. Optional.
     */
    public Builder timeoutMinutes(long value) { this.timeoutMinutes = value; return this; }
    /**
     * Rule for sending the answer of the agent to the creator of an automation, by the channels of their notification settings: never, always, or
     * unless there is nothing to report. For the last one, the gateway asks the agent to answer {@code NOTHING_TO_REPORT} if there is nothing that
     * somebody has to know. See {@link AutomationReport}. Optional.
     */
    public Builder report(String value) { this.report = value; return this; }
    /** Results that the gateway posts at GitHub, with all fields; null for none. Optional. */
    public Builder github(GithubResults value) { this.github = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code github}. */
    public Builder githubAsNull() { this.github = new OrNull<>(null); return this; }
    /** The whole retention policy, checked as in {@code NewAutomation}; null for none. It also applies to earlier runs. Optional. */
    public Builder retention(RetentionPolicy value) { this.retention = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code retention}. */
    public Builder retentionAsNull() { this.retention = new OrNull<>(null); return this; }
    /** Makes the runs review pull requests; null for ordinary turns. Optional. */
    public Builder review(AutomationReview value) { this.review = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code review}. */
    public Builder reviewAsNull() { this.review = new OrNull<>(null); return this; }
    /** Maximum cost of a run in credits; null for no limit. A new amount is checked as in {@code NewAutomation}. Optional. */
    public Builder maxCost(String value) { this.maxCost = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code maxCost}. */
    public Builder maxCostAsNull() { this.maxCost = new OrNull<>(null); return this; }

    public AutomationPatch build() { return new AutomationPatch(name, agentType, projectId, prompt, steps, settings, policy, session, triggers, webhookSecret, maxFailures, maxRunsPerDay, maxCostPerDay, overlap, catchUp, timeoutMinutes, report, github, retention, review, maxCost); }
  }
}
