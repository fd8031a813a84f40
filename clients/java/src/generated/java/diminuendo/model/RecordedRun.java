// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A run of an automation.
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
 * @param retryOf Run that this one repeats, with the same input. Absent for a first run. Optional.
 * @param retriedBy Run that repeats this one. Absent if there is none. Optional.
 * @param retryable Whether {@code retry} can repeat the run. Optional.
 * @param sessionId Session in which the agent works. Absent before it was created, and for workflows. Optional.
 * @param turnId Turn of the agent. Absent before it was accepted, and for workflows. Optional.
 * @param steps Steps of a workflow. Absent for other automations, in lists, and in the responses to {@code run} and {@code cancel}. Optional.
 * @param answer Last message of the agent; for a workflow, in the last step. It ends with {@code …} if it was shortened. Absent if there is no answer, or if
 * the caller cannot see a session of the run. Optional.
 * @param nothingToReport Whether the agent has answered that there is nothing to report. Optional.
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
    String retryOf,
    String retriedBy,
    Boolean retryable,
    String sessionId,
    String turnId,
    List<RecordedStep> steps,
    String answer,
    Boolean nothingToReport,
    GithubPost github,
    Instant startedAt,
    Instant endedAt,
    String cost,
    RunError error) {}
