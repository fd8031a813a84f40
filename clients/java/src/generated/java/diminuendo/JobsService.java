// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.util.List;

/** The endpoints of {@link Services#jobs}. */
public final class JobsService {
  private final Caller caller;

  JobsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the jobs that run on behalf of the caller, newest first. With {@code automation:manage}, lists all jobs of the tenant.
   * <p>{@code GET /api/v1/jobs}. Requires {@code automation:read}.
   */
  public JobPage list(JobsListParams params, CallOption... options) {
    return caller.fetch(JobPage.class, new Call("GET", "/api/v1/jobs", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("state", params.state()).query("type", params.type()));
  }

  /**
   * Lists the jobs that run on behalf of the caller, newest first. With {@code automation:manage}, lists all jobs of the tenant.
   * <p>{@code GET /api/v1/jobs}. Requires {@code automation:read}.
   */
  public JobPage list(CallOption... options) {
    return caller.fetch(JobPage.class, new Call("GET", "/api/v1/jobs", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/jobs}, and loads the pages on demand. */
  public Items<Job> listAll(JobsListParams params, CallOption... options) {
    return new Items<>(caller, Job.class, () -> new Call("GET", "/api/v1/jobs", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("state", params.state()).query("type", params.type()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/jobs}, and loads the pages on demand. */
  public Items<Job> listAll(CallOption... options) {
    return new Items<>(caller, Job.class, () -> new Call("GET", "/api/v1/jobs", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns a job. Fails with {@code NOT_FOUND} if it does not exist, or belongs to another user and the caller lacks {@code automation:manage}.
   * <p><code>GET /api/v1/jobs/{jobId}</code>. Requires {@code automation:read}.
   */
  public Job read(String jobId, CallOption... options) {
    return caller.fetch(Job.class, new Call("GET", "/api/v1/jobs/{jobId}", Call.Mode.PLAIN, options, 200).path("jobId", jobId));
  }

  /**
   * Repeats <code>GET /api/v1/jobs/{jobId}</code> until the work has ended, and returns it.
   * <p>The work has ended if {@code state} is {@code done}, {@code dead} or {@code cancelled}.
   */
  public Job waitFor(String jobId, CallOption... options) {
    return caller.waitFor(Job.class, new WorkEnds("state", List.of("done", "dead", "cancelled"), List.of()), new Call("GET", "/api/v1/jobs/{jobId}", Call.Mode.PLAIN, options, 200).path("jobId", jobId));
  }

  /**
   * Cancels a job. If it is running, it is interrupted, and its result is discarded. Cancelling a cancelled job changes nothing. Fails with
   * {@code CONFLICT} if the job has ended otherwise, or if a schedule, a turn, a comparison or a review depends on it: stop that instead.
   * <p><code>POST /api/v1/jobs/{jobId}/cancel</code>. Requires {@code automation:write}.
   */
  public Job cancel(String jobId, CallOption... options) {
    return caller.fetch(Job.class, new Call("POST", "/api/v1/jobs/{jobId}/cancel", Call.Mode.KEYED, options, 200).path("jobId", jobId));
  }

  /**
   * Runs a job now that waits, is dead or was cancelled. Fails with {@code CONFLICT} if it is running or done, or if another job has taken its
   * place.
   * <p><code>POST /api/v1/jobs/{jobId}/retry</code>. Requires {@code automation:write}.
   */
  public Job retry(String jobId, CallOption... options) {
    return caller.fetch(Job.class, new Call("POST", "/api/v1/jobs/{jobId}/retry", Call.Mode.KEYED, options, 200).path("jobId", jobId));
  }

  /**
   * Runs all dead jobs of a type again: those of the caller, and with {@code automation:manage} those of the tenant.
   * <p>{@code POST /api/v1/jobs/retry}. Requires {@code automation:write}.
   */
  public RetriedJobs retryAll(JobRetry body, CallOption... options) {
    return caller.fetch(RetriedJobs.class, new Call("POST", "/api/v1/jobs/retry", Call.Mode.KEYED, options, 200).json(body));
  }
}
