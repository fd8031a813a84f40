// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.util.List;

/** The endpoints of {@link Services#comparisons}. */
public final class ComparisonsService {
  private final Caller caller;

  ComparisonsService(Caller caller) { this.caller = caller; }

  /**
   * Starts a comparison. Each attempt is a fork of the session that receives the prompt. For a new task, create a session without turns
   * first. If an agent is unknown, or credits or a budget do not cover all attempts together, nothing is created.
   * <p>A comparison continues after a restart of the gateway. Changes are compared only in a git repository, and without the files that
   * checkpoints skip. If a later turn or a rewind changes the files of an attempt, its results are outdated until a retest.
   * <p><code>POST /api/v1/sessions/{sessionId}/comparisons</code>. Requires {@code session:create} and {@code session:write}.
   */
  public Comparison create(String sessionId, NewComparison body, CallOption... options) {
    return caller.fetch(Comparison.class, new Call("POST", "/api/v1/sessions/{sessionId}/comparisons", Call.Mode.SLOW, options, 201).path("sessionId", sessionId).json(body));
  }

  /**
   * Estimates a comparison. Returns the credits that it would reserve and the number of its test runs, and changes nothing.
   * <p>{@code POST /api/v1/comparisons/estimate}. Requires {@code session:create}.
   */
  public ComparisonEstimate estimate(ComparisonEstimateRequest body, CallOption... options) {
    return caller.fetch(ComparisonEstimate.class, new Call("POST", "/api/v1/comparisons/estimate", Call.Mode.KEYED, options, 200).json(body));
  }

  /**
   * Lists comparisons, newest first.
   * <p>{@code GET /api/v1/comparisons}. Requires {@code session:read}.
   */
  public ComparisonPage list(ComparisonsListParams params, CallOption... options) {
    return caller.fetch(ComparisonPage.class, new Call("GET", "/api/v1/comparisons", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("sessionId", params.sessionId()).query("state", params.state()));
  }

  /**
   * Lists comparisons, newest first.
   * <p>{@code GET /api/v1/comparisons}. Requires {@code session:read}.
   */
  public ComparisonPage list(CallOption... options) {
    return caller.fetch(ComparisonPage.class, new Call("GET", "/api/v1/comparisons", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/comparisons}, and loads the pages on demand. */
  public Items<Comparison> listAll(ComparisonsListParams params, CallOption... options) {
    return new Items<>(caller, Comparison.class, () -> new Call("GET", "/api/v1/comparisons", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("sessionId", params.sessionId()).query("state", params.state()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/comparisons}, and loads the pages on demand. */
  public Items<Comparison> listAll(CallOption... options) {
    return new Items<>(caller, Comparison.class, () -> new Call("GET", "/api/v1/comparisons", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns a comparison.
   * <p><code>GET /api/v1/comparisons/{comparisonId}</code>. Requires {@code session:read}.
   */
  public Comparison read(String comparisonId, CallOption... options) {
    return caller.fetch(Comparison.class, new Call("GET", "/api/v1/comparisons/{comparisonId}", Call.Mode.PLAIN, options, 200).path("comparisonId", comparisonId));
  }

  /**
   * Repeats <code>GET /api/v1/comparisons/{comparisonId}</code> until the work has ended, and returns it.
   * <p>The work has ended if {@code state} is {@code ready}, {@code stopped} or {@code kept}.
   * A wait also ends for a person, if {@code needsPerson} is true.
   */
  public Comparison waitFor(String comparisonId, CallOption... options) {
    return caller.waitFor(Comparison.class, new WorkEnds("state", List.of("ready", "stopped", "kept"), List.of()), new Call("GET", "/api/v1/comparisons/{comparisonId}", Call.Mode.PLAIN, options, 200).path("comparisonId", comparisonId));
  }

  /**
   * Returns a test run. It has the whole stored output.
   * <p><code>GET /api/v1/comparisons/{comparisonId}/runs/{runId}</code>. Requires {@code session:read}.
   */
  public TestRun readRun(String comparisonId, String runId, CallOption... options) {
    return caller.fetch(TestRun.class, new Call("GET", "/api/v1/comparisons/{comparisonId}/runs/{runId}", Call.Mode.PLAIN, options, 200).path("comparisonId", comparisonId).path("runId", runId));
  }

  /**
   * Lists the files that differ between two attempts, or between the base and an attempt. Fails with {@code INVALID_STATE} until they have ended.
   * <p><code>GET /api/v1/comparisons/{comparisonId}/changes</code>. Requires {@code session:read}.
   */
  public ComparedFilePage changes(String comparisonId, ComparisonsChangesParams params, CallOption... options) {
    return caller.fetch(ComparedFilePage.class, new Call("GET", "/api/v1/comparisons/{comparisonId}/changes", Call.Mode.PLAIN, options, 200).path("comparisonId", comparisonId).query("from", params.from()).query("to", params.to()).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/comparisons/{comparisonId}/changes</code>, and loads the pages on demand. */
  public Items<ChangedFile> changesAll(String comparisonId, ComparisonsChangesParams params, CallOption... options) {
    return new Items<>(caller, ChangedFile.class, () -> new Call("GET", "/api/v1/comparisons/{comparisonId}/changes", Call.Mode.PLAIN, options, 200).path("comparisonId", comparisonId).query("from", params.from()).query("to", params.to()).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Returns the diff of one file between two attempts, or between the base and an attempt.
   * <p><code>GET /api/v1/comparisons/{comparisonId}/changes/diff</code>. Requires {@code session:read}.
   */
  public FileDiff diff(String comparisonId, ComparisonsDiffParams params, CallOption... options) {
    return caller.fetch(FileDiff.class, new Call("GET", "/api/v1/comparisons/{comparisonId}/changes/diff", Call.Mode.PLAIN, options, 200).path("comparisonId", comparisonId).query("from", params.from()).query("to", params.to()).query("path", params.path()).query("oldPath", params.oldPath()));
  }

  /**
   * Sends failed tests to an attempt. Its next prompt has the output and the source of the existing tests and the others' tests that it fails.
   * The attempts are then compared again. Fails with {@code INVALID_STATE} if it has no such failures.
   * <p><code>POST /api/v1/comparisons/{comparisonId}/feedback</code>. Requires {@code session:write}.
   */
  public Comparison feedback(String comparisonId, AttemptReference body, CallOption... options) {
    return caller.fetch(Comparison.class, new Call("POST", "/api/v1/comparisons/{comparisonId}/feedback", Call.Mode.KEYED, options, 200).path("comparisonId", comparisonId).json(body));
  }

  /**
   * Compares the attempts again. Uses their present files and the repository's present test command.
   * <p><code>POST /api/v1/comparisons/{comparisonId}/retest</code>. Requires {@code session:write}.
   */
  public Comparison retest(String comparisonId, CallOption... options) {
    return caller.fetch(Comparison.class, new Call("POST", "/api/v1/comparisons/{comparisonId}/retest", Call.Mode.KEYED, options, 200).path("comparisonId", comparisonId));
  }

  /**
   * Keeps an attempt. Its session gets the name of the comparison, unless somebody has renamed it. The sessions of the other attempts are
   * archived, and so is the original session if it has no turns and no changes.
   * <p><code>POST /api/v1/comparisons/{comparisonId}/keep</code>. Requires {@code session:archive} and {@code session:write}.
   */
  public Comparison keep(String comparisonId, AttemptReference body, CallOption... options) {
    return caller.fetch(Comparison.class, new Call("POST", "/api/v1/comparisons/{comparisonId}/keep", Call.Mode.SLOW, options, 200).path("comparisonId", comparisonId).json(body));
  }

  /**
   * Stops a comparison. Ends the turns of its attempts and its test runs.
   * <p><code>POST /api/v1/comparisons/{comparisonId}/stop</code>. Requires {@code session:write}.
   */
  public Comparison stop(String comparisonId, CallOption... options) {
    return caller.fetch(Comparison.class, new Call("POST", "/api/v1/comparisons/{comparisonId}/stop", Call.Mode.KEYED, options, 200).path("comparisonId", comparisonId));
  }
}
