// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A step of a run.
 * @param name Name of a step, by which other steps refer to it.
 * @param type Whether an agent works or a person decides. Values: {@code agent}, {@code approval}.
 * @param after Earlier steps that have to succeed before a step starts. By default, this is the step before it. Steps that wait for the same ones work in
 * parallel; with an empty list, a step starts at once.
 * @param status Status of a step.
 * <ul>
 * <li>{@code pending}: it waits for earlier steps.
 * <li>{@code running}: the agent works.
 * <li>{@code waiting}: it waits for the decision of a person.
 * <li>{@code succeeded}: the agent has ended its turn, or somebody has approved the step.
 * <li>{@code failed}: {@code error} has the reason.
 * <li>{@code rejected}: somebody has rejected the step, or nobody has decided in time.
 * <li>{@code skipped}: an earlier step has not succeeded.
 * <li>{@code cancelled}: the run was cancelled or has failed before the step had ended.
 * </ul> See {@link StepStatus}.
 * @param sessionId Session in which the agent works. Absent for approvals, and before the step has started. Optional.
 * @param turnId Turn of the agent. Absent before it was accepted. Optional.
 * @param answer Answer of the agent, while the step after it waits for a decision. Absent if the caller lacks {@code session:read}, or cannot see a session of
 * the run. Optional.
 * @param question Question to the person who decides. Absent before the step has started, and if the caller cannot see a session of the run. Optional.
 * @param comment Comment of the person who has decided. Absent if there is none. Optional.
 * @param decidedBy User who has decided. Absent for other steps, and if nobody has decided in time. Optional.
 * @param decideUntil Time until which somebody can decide. Absent for other steps. Optional.
 * @param startedAt Start time. Absent if the step has not started. Optional.
 * @param endedAt End time. Absent if the step has not ended. Optional.
 * @param cost Cost in credits, whether or not they were charged. Absent if the step has not ended, or if its turn was free. Optional.
 * @param error Reason of the failure. Absent for other steps. Optional.
 */
public record RecordedStep(
    String name,
    String type,
    List<String> after,
    String status,
    String sessionId,
    String turnId,
    String answer,
    String question,
    String comment,
    String decidedBy,
    Instant decideUntil,
    Instant startedAt,
    Instant endedAt,
    String cost,
    RunError error) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String type;
    private List<String> after;
    private String status;
    private String sessionId;
    private String turnId;
    private String answer;
    private String question;
    private String comment;
    private String decidedBy;
    private Instant decideUntil;
    private Instant startedAt;
    private Instant endedAt;
    private String cost;
    private RunError error;

    private Builder() {}

    /** Name of a step, by which other steps refer to it. */
    public Builder name(String value) { this.name = value; return this; }
    /** Whether an agent works or a person decides. Values: {@code agent}, {@code approval}. */
    public Builder type(String value) { this.type = value; return this; }
    /**
     * Earlier steps that have to succeed before a step starts. By default, this is the step before it. Steps that wait for the same ones work in
     * parallel; with an empty list, a step starts at once.
     */
    public Builder after(List<String> value) { this.after = value; return this; }
    /**
     * Status of a step.
     * <ul>
     * <li>{@code pending}: it waits for earlier steps.
     * <li>{@code running}: the agent works.
     * <li>{@code waiting}: it waits for the decision of a person.
     * <li>{@code succeeded}: the agent has ended its turn, or somebody has approved the step.
     * <li>{@code failed}: {@code error} has the reason.
     * <li>{@code rejected}: somebody has rejected the step, or nobody has decided in time.
     * <li>{@code skipped}: an earlier step has not succeeded.
     * <li>{@code cancelled}: the run was cancelled or has failed before the step had ended.
     * </ul> See {@link StepStatus}.
     */
    public Builder status(String value) { this.status = value; return this; }
    /** Session in which the agent works. Absent for approvals, and before the step has started. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Turn of the agent. Absent before it was accepted. Optional. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /**
     * Answer of the agent, while the step after it waits for a decision. Absent if the caller lacks {@code session:read}, or cannot see a session of
     * the run. Optional.
     */
    public Builder answer(String value) { this.answer = value; return this; }
    /** Question to the person who decides. Absent before the step has started, and if the caller cannot see a session of the run. Optional. */
    public Builder question(String value) { this.question = value; return this; }
    /** Comment of the person who has decided. Absent if there is none. Optional. */
    public Builder comment(String value) { this.comment = value; return this; }
    /** User who has decided. Absent for other steps, and if nobody has decided in time. Optional. */
    public Builder decidedBy(String value) { this.decidedBy = value; return this; }
    /** Time until which somebody can decide. Absent for other steps. Optional. */
    public Builder decideUntil(Instant value) { this.decideUntil = value; return this; }
    /** Start time. Absent if the step has not started. Optional. */
    public Builder startedAt(Instant value) { this.startedAt = value; return this; }
    /** End time. Absent if the step has not ended. Optional. */
    public Builder endedAt(Instant value) { this.endedAt = value; return this; }
    /** Cost in credits, whether or not they were charged. Absent if the step has not ended, or if its turn was free. Optional. */
    public Builder cost(String value) { this.cost = value; return this; }
    /** Reason of the failure. Absent for other steps. Optional. */
    public Builder error(RunError value) { this.error = value; return this; }

    public RecordedStep build() { return new RecordedStep(name, type, after, status, sessionId, turnId, answer, question, comment, decidedBy, decideUntil, startedAt, endedAt, cost, error); }
  }
}
