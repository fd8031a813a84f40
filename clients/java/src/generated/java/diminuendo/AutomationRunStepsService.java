// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#automationRunSteps}. */
public final class AutomationRunStepsService {
  private final Caller caller;

  AutomationRunStepsService(Caller caller) { this.caller = caller; }

  /**
   * Approves or rejects a step that waits for a decision. Everybody with {@code automation:write} can decide. Fails with {@code INVALID_STATE} if the step
   * does not wait.
   * <p><code>POST /api/v1/automation-runs/{runId}/steps/{step}/decide</code>. Requires {@code automation:write}.
   */
  public RecordedRun decide(String runId, String step, StepDecision body, CallOption... options) {
    return caller.fetch(RecordedRun.class, new Call("POST", "/api/v1/automation-runs/{runId}/steps/{step}/decide", Call.Mode.KEYED, options, 200).path("runId", runId).path("step", step).json(body));
  }
}
