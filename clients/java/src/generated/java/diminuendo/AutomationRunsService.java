// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.util.List;

/** The endpoints of {@link Services#automationRuns}. */
public final class AutomationRunsService {
  private final Caller caller;

  AutomationRunsService(Caller caller) { this.caller = caller; }

  /**
   * Returns a run.
   * <p><code>GET /api/v1/automation-runs/{runId}</code>. Requires {@code automation:read}.
   */
  public RecordedRun read(String runId, CallOption... options) {
    return caller.fetch(RecordedRun.class, new Call("GET", "/api/v1/automation-runs/{runId}", Call.Mode.PLAIN, options, 200).path("runId", runId));
  }

  /**
   * Repeats <code>GET /api/v1/automation-runs/{runId}</code> until the work has ended, and returns it.
   * <p>The work has ended if {@code status} is {@code succeeded}, {@code failed}, {@code cancelled}, {@code skipped} or {@code missed}.
   * A wait also ends for a person, if {@code status} is {@code waiting} or {@code needsPerson} is true.
   */
  public RecordedRun waitFor(String runId, CallOption... options) {
    return caller.waitFor(RecordedRun.class, new WorkEnds("status", List.of("succeeded", "failed", "cancelled", "skipped", "missed"), List.of("waiting")), new Call("GET", "/api/v1/automation-runs/{runId}", Call.Mode.PLAIN, options, 200).path("runId", runId));
  }

  /**
   * Cancels a run, and stops its turn. Fails with {@code INVALID_STATE} if the run has ended. For automations of others, requires
   * {@code automation:manage}.
   * <p><code>POST /api/v1/automation-runs/{runId}/cancel</code>. Requires {@code automation:write}.
   */
  public RecordedRun cancel(String runId, CallOption... options) {
    return caller.fetch(RecordedRun.class, new Call("POST", "/api/v1/automation-runs/{runId}/cancel", Call.Mode.KEYED, options, 200).path("runId", runId));
  }

  /**
   * Adds a run that repeats a failed, cancelled or skipped one, with its input and the current settings of the automation. It starts even if
   * the automation is paused. A workflow keeps the steps that have succeeded, unless they were changed. Only the creator of the automation
   * can repeat a run. Fails with {@code INVALID_STATE} if the run is not {@code retryable}, and with {@code RATE_LIMITED} if the queue is full.
   * <p><code>POST /api/v1/automation-runs/{runId}/retry</code>. Requires {@code automation:write} and {@code session:create} and {@code session:write}.
   */
  public RecordedRun retry(String runId, CallOption... options) {
    return caller.fetch(RecordedRun.class, new Call("POST", "/api/v1/automation-runs/{runId}/retry", Call.Mode.KEYED, options, 202).path("runId", runId));
  }
}
