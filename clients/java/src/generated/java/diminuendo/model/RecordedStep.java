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
    String question,
    String comment,
    String decidedBy,
    Instant decideUntil,
    Instant startedAt,
    Instant endedAt,
    String cost,
    RunError error) {}
