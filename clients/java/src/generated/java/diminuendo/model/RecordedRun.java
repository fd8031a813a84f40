// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A run of an automation.
 * <p>A run continues after a restart of the gateway, or on another gateway of a cluster. The time and cost limits apply to all steps of a
 * workflow together. A run whose agent waits for an answer holds up the queue until {@code timeoutMinutes}, but the wait for a usage limit does
 * not count towards that time.
 * <p>If the provider is overloaded, briefly unavailable or limits the rate, the gateway repeats the run with a backoff from 5 seconds to 9
 * minutes. Only the last failure is reported and counted. A repeated workflow keeps the steps that have succeeded, with their approvals. It
 * repeats a changed step and those that follow it, and all steps after a change of how its agents work, for example of {@code agentType}.
 * @param id ID of a run of an automation, assigned by the gateway.
 * @param automationId ID of an automation, assigned by the gateway.
 * @param status Status of a run.
 * <ul>
 * <li>{@code queued}: it waits for its start, for example until an earlier run has ended.
 * <li>{@code running}: the agent works.
 * <li>{@code waiting}: a step of the workflow waits for the decision of a person.
 * <li>{@code succeeded}: the agent has finished its work.
 * <li>{@code failed}: {@code error} has the reason.
 * <li>{@code cancelled}: a user has cancelled the run, stopped its turn, or rejected a step.
 * <li>{@code skipped}: an earlier run had not ended.
 * <li>{@code missed}: the gateway was not running at the planned time.
 * </ul> See {@link RunStatus}.
 * @param cause Cause of a run: a trigger, or a user who has started it. See {@link RunCause}.
 * @param plannedAt Time for which the run was planned, or at which its cause occurred.
 * @param heldBy Reason why the run does not start although it is the next one. Absent for other runs. See {@link RunHold}. Optional.
 * @param needsPerson True if it is {@code running}, and its agent waits for an answer, or in a pause that does not end by itself. Only present when a single run is
 * read. Optional.
 * @param retryOf Run that this one repeats, with the same input. Absent for a first run. Optional.
 * @param retriedBy Run that repeats this one. Absent if there is none. Optional.
 * @param retryable Whether {@code retry} can repeat the run. Optional.
 * @param sessionId Session in which the agent works. Absent before it was created, and for workflows. Optional.
 * @param turnId Turn of the agent. Absent before it was accepted, and for workflows. Optional.
 * @param steps Steps of a workflow. Absent for other automations, in lists, and in the responses to {@code run} and {@code cancel}. Optional.
 * @param answer Last message of the agent; for a workflow, in the last step. It ends with {@code …} if it was shortened. Absent if there is no answer, or if
 * the caller cannot see a session of the run. Optional.
 * @param nothingToReport Whether the agent has answered that there is nothing to report. Optional.
 * @param rejected Whether the run is {@code cancelled} because a step was rejected. Optional.
 * @param github The result at GitHub. Absent unless the run has succeeded and its automation posts there. Optional.
 * @param startedAt Start time. Absent if the run has not started. Optional.
 * @param endedAt End time. Absent if the run has not ended. Optional.
 * @param cost Cost in credits, whether or not they were charged. Absent if the run has not ended, or if its turns were free. Optional.
 * @param error Reason of the failure. Absent for other runs. Optional.
 */
public record RecordedRun(
    String id,
    String automationId,
    String status,
    String cause,
    Instant plannedAt,
    String heldBy,
    Boolean needsPerson,
    String retryOf,
    String retriedBy,
    Boolean retryable,
    String sessionId,
    String turnId,
    List<RecordedStep> steps,
    String answer,
    Boolean nothingToReport,
    Boolean rejected,
    GithubPost github,
    Instant startedAt,
    Instant endedAt,
    String cost,
    RunError error) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String automationId;
    private String status;
    private String cause;
    private Instant plannedAt;
    private String heldBy;
    private Boolean needsPerson;
    private String retryOf;
    private String retriedBy;
    private Boolean retryable;
    private String sessionId;
    private String turnId;
    private List<RecordedStep> steps;
    private String answer;
    private Boolean nothingToReport;
    private Boolean rejected;
    private GithubPost github;
    private Instant startedAt;
    private Instant endedAt;
    private String cost;
    private RunError error;

    private Builder() {}

    /** ID of a run of an automation, assigned by the gateway. */
    public Builder id(String value) { this.id = value; return this; }
    /** ID of an automation, assigned by the gateway. */
    public Builder automationId(String value) { this.automationId = value; return this; }
    /**
     * Status of a run.
     * <ul>
     * <li>{@code queued}: it waits for its start, for example until an earlier run has ended.
     * <li>{@code running}: the agent works.
     * <li>{@code waiting}: a step of the workflow waits for the decision of a person.
     * <li>{@code succeeded}: the agent has finished its work.
     * <li>{@code failed}: {@code error} has the reason.
     * <li>{@code cancelled}: a user has cancelled the run, stopped its turn, or rejected a step.
     * <li>{@code skipped}: an earlier run had not ended.
     * <li>{@code missed}: the gateway was not running at the planned time.
     * </ul> See {@link RunStatus}.
     */
    public Builder status(String value) { this.status = value; return this; }
    /** Cause of a run: a trigger, or a user who has started it. See {@link RunCause}. */
    public Builder cause(String value) { this.cause = value; return this; }
    /** Time for which the run was planned, or at which its cause occurred. */
    public Builder plannedAt(Instant value) { this.plannedAt = value; return this; }
    /** Reason why the run does not start although it is the next one. Absent for other runs. See {@link RunHold}. Optional. */
    public Builder heldBy(String value) { this.heldBy = value; return this; }
    /**
     * True if it is {@code running}, and its agent waits for an answer, or in a pause that does not end by itself. Only present when a single run is
     * read. Optional.
     */
    public Builder needsPerson(boolean value) { this.needsPerson = value; return this; }
    /** Run that this one repeats, with the same input. Absent for a first run. Optional. */
    public Builder retryOf(String value) { this.retryOf = value; return this; }
    /** Run that repeats this one. Absent if there is none. Optional. */
    public Builder retriedBy(String value) { this.retriedBy = value; return this; }
    /** Whether {@code retry} can repeat the run. Optional. */
    public Builder retryable(boolean value) { this.retryable = value; return this; }
    /** Session in which the agent works. Absent before it was created, and for workflows. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Turn of the agent. Absent before it was accepted, and for workflows. Optional. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** Steps of a workflow. Absent for other automations, in lists, and in the responses to {@code run} and {@code cancel}. Optional. */
    public Builder steps(List<RecordedStep> value) { this.steps = value; return this; }
    /**
     * Last message of the agent; for a workflow, in the last step. It ends with {@code …} if it was shortened. Absent if there is no answer, or if
     * the caller cannot see a session of the run. Optional.
     */
    public Builder answer(String value) { this.answer = value; return this; }
    /** Whether the agent has answered that there is nothing to report. Optional. */
    public Builder nothingToReport(boolean value) { this.nothingToReport = value; return this; }
    /** Whether the run is {@code cancelled} because a step was rejected. Optional. */
    public Builder rejected(boolean value) { this.rejected = value; return this; }
    /** The result at GitHub. Absent unless the run has succeeded and its automation posts there. Optional. */
    public Builder github(GithubPost value) { this.github = value; return this; }
    /** Start time. Absent if the run has not started. Optional. */
    public Builder startedAt(Instant value) { this.startedAt = value; return this; }
    /** End time. Absent if the run has not ended. Optional. */
    public Builder endedAt(Instant value) { this.endedAt = value; return this; }
    /** Cost in credits, whether or not they were charged. Absent if the run has not ended, or if its turns were free. Optional. */
    public Builder cost(String value) { this.cost = value; return this; }
    /** Reason of the failure. Absent for other runs. Optional. */
    public Builder error(RunError value) { this.error = value; return this; }

    public RecordedRun build() { return new RecordedRun(id, automationId, status, cause, plannedAt, heldBy, needsPerson, retryOf, retriedBy, retryable, sessionId, turnId, steps, answer, nothingToReport, rejected, github, startedAt, endedAt, cost, error); }
  }
}
