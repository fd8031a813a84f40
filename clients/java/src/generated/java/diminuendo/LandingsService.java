// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.util.List;

/** The endpoints of {@link Services#landings}. */
public final class LandingsService {
  private final Caller caller;

  LandingsService(Caller caller) { this.caller = caller; }

  /**
   * Lands the work of a session. Commits its files, except personal ones, and records them as approved. The gateway then merges them with
   * the base, tests the result, lets the agent repair it, writes the base, and archives the session. Another prompt or a rewind stops it.
   * <p>Writing the base at a server also requires {@code credential:manage}, which is checked again at the merge. Fails with {@code CONFLICT} if the files
   * differ from {@code tree}. Fails with {@code INVALID_STATE} if the session has an open landing, no changes or no way to land, or if the way needs
   * a test command that the repository lacks.
   * <p>With {@code task}, it approves the work in advance. The landing waits for {@code after}, runs the task, and lets a reviewer read all changes.
   * <p>Guidance during a task or a repair and archiving stop it too. It waits through a usage limit. If the work builds on commits of a folder that are
   * not pushed, push those before you land at the server. Outside of development mode, the base has to be checked out in the folder.
   * <p>Landings that wait for the same folder or server are tested together. Each has its own commit in the base, which moves only to a tested one.
   * <p>It waits for a running review of the session. The test of each reproduced finding has to pass on the merge, unless it is dismissed.
   * <p>If the base of a pull request has moved, the test command tests the new merge. Without a test command, or if the server demands it, the
   * branch is updated and the checks run again. If the server has a merge queue, that queue tests and merges the work.
   * <p><code>POST /api/v1/sessions/{sessionId}/landings</code>. Requires {@code session:write} and {@code session:read}.
   */
  public Landing create(String sessionId, NewLanding body, CallOption... options) {
    return caller.fetch(Landing.class, new Call("POST", "/api/v1/sessions/{sessionId}/landings", Call.Mode.SLOW, options, 201).path("sessionId", sessionId).json(body));
  }

  /**
   * Lists landings, newest first.
   * <p>{@code GET /api/v1/landings}. Requires {@code session:read}.
   */
  public LandingPage list(LandingsListParams params, CallOption... options) {
    return caller.fetch(LandingPage.class, new Call("GET", "/api/v1/landings", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("sessionId", params.sessionId()).query("job", params.job()).query("open", params.open()));
  }

  /**
   * Lists landings, newest first.
   * <p>{@code GET /api/v1/landings}. Requires {@code session:read}.
   */
  public LandingPage list(CallOption... options) {
    return caller.fetch(LandingPage.class, new Call("GET", "/api/v1/landings", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/landings}, and loads the pages on demand. */
  public Items<Landing> listAll(LandingsListParams params, CallOption... options) {
    return new Items<>(caller, Landing.class, () -> new Call("GET", "/api/v1/landings", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("sessionId", params.sessionId()).query("job", params.job()).query("open", params.open()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/landings}, and loads the pages on demand. */
  public Items<Landing> listAll(CallOption... options) {
    return new Items<>(caller, Landing.class, () -> new Call("GET", "/api/v1/landings", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns a landing.
   * <p><code>GET /api/v1/sessions/{sessionId}/landings/{landingId}</code>. Requires {@code session:read}.
   */
  public Landing read(String sessionId, String landingId, CallOption... options) {
    return caller.fetch(Landing.class, new Call("GET", "/api/v1/sessions/{sessionId}/landings/{landingId}", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).path("landingId", landingId));
  }

  /**
   * Repeats <code>GET /api/v1/sessions/{sessionId}/landings/{landingId}</code> until the work has ended, and returns it.
   * <p>The work has ended if {@code state} is {@code landed}, {@code ready} or {@code stopped}.
   * A wait also ends for a person, if {@code state} is {@code held} or {@code needsPerson} is true.
   */
  public Landing waitFor(String sessionId, String landingId, CallOption... options) {
    return caller.waitFor(Landing.class, new WorkEnds("state", List.of("landed", "ready", "stopped"), List.of("held")), new Call("GET", "/api/v1/sessions/{sessionId}/landings/{landingId}", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).path("landingId", landingId));
  }

  /**
   * Continues a held landing. The present files and their tests become the approved ones, and the limits of rounds and cost begin again.
   * Its {@code blocking} findings are dismissed. It requires the same permissions as a new landing.
   * <p>With {@code isTaskDue}, it approves no files. The agent starts or continues its task, without the sessions of {@code after} that have held it.
   * <p>Fails with {@code INVALID_STATE} unless the landing is held, or if conflicts are resolved only in part.
   * <p><code>POST /api/v1/sessions/{sessionId}/landings/{landingId}/approve</code>. Requires {@code session:write} and {@code session:read}.
   */
  public Landing approve(String sessionId, String landingId, LandingApproval body, CallOption... options) {
    return caller.fetch(Landing.class, new Call("POST", "/api/v1/sessions/{sessionId}/landings/{landingId}/approve", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).path("landingId", landingId).json(body));
  }

  /**
   * Rejects the repair of a held landing. The session returns to the work that was approved or pushed last, and the agent tries again with
   * the comment. The limits of rounds and cost begin again. It requires the same permissions as a new landing.
   * <p>With {@code isApprovedInAdvance}, nothing is undone. The agent gets the comment, and continues from the present files.
   * <p>Fails with {@code INVALID_STATE} unless the landing is held after a task or a repair, or if that repair was pushed or a person has edited the files.
   * <p><code>POST /api/v1/sessions/{sessionId}/landings/{landingId}/reject</code>. Requires {@code session:write} and {@code session:read}.
   */
  public Landing reject(String sessionId, String landingId, LandingRejection body, CallOption... options) {
    return caller.fetch(Landing.class, new Call("POST", "/api/v1/sessions/{sessionId}/landings/{landingId}/reject", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).path("landingId", landingId).json(body));
  }

  /**
   * Lets a reviewer read the new code of a held landing. That approves no code, and the limits of rounds and cost continue. It requires the
   * same permissions as a new landing, and those of a review.
   * <p>Fails with {@code INVALID_STATE} unless the landing is held with the reason {@code unread}, and with {@code CONFLICT} if the files have changed since.
   * <p><code>POST /api/v1/sessions/{sessionId}/landings/{landingId}/review</code>. Requires {@code session:create} and {@code session:write} and {@code session:read}.
   */
  public Landing review(String sessionId, String landingId, LandingReview body, CallOption... options) {
    return caller.fetch(Landing.class, new Call("POST", "/api/v1/sessions/{sessionId}/landings/{landingId}/review", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).path("landingId", landingId).json(body));
  }

  /**
   * Gives a landing the repository's present commands and time limit, and lets one that waits try again now. That approves no code. It
   * requires the same permissions as a new landing.
   * <p>A landing with {@code continuesOnRetry} continues at once. Its tests and those of the base run again, although their failures are
   * remembered. Any other landing changes only if its commands or time limit differ. Its merge is then tested again, after the end of a
   * turn, review or fix command that is running. One that is held stays held.
   * <p>Fails with {@code INVALID_STATE} if the landing has ended, if its merge was sent, if it is held for another reason and has these commands
   * already, or if the repository has no test command that it needs.
   * <p><code>POST /api/v1/sessions/{sessionId}/landings/{landingId}/retry</code>. Requires {@code session:write} and {@code session:read}.
   */
  public Landing retry(String sessionId, String landingId, CallOption... options) {
    return caller.fetch(Landing.class, new Call("POST", "/api/v1/sessions/{sessionId}/landings/{landingId}/retry", Call.Mode.KEYED, options, 200).path("sessionId", sessionId).path("landingId", landingId));
  }

  /**
   * Stops a landing. Ends its tests, its repair and the review of that. Changes nothing if it has ended. If the merge was sent already, the state stays {@code merging}
   * until the gateway knows the result, and then becomes {@code landed} or {@code stopped}.
   * <p>If it is held with an unread repair of files that a person has approved, the session returns to the work that was approved or pushed last; see {@code discardId}. The repair
   * stays if it was pushed or a person has edited the files, and {@code message} then has the reason.
   * <p><code>POST /api/v1/sessions/{sessionId}/landings/{landingId}/stop</code>. Requires {@code session:write} and {@code session:read}.
   */
  public Landing stop(String sessionId, String landingId, CallOption... options) {
    return caller.fetch(Landing.class, new Call("POST", "/api/v1/sessions/{sessionId}/landings/{landingId}/stop", Call.Mode.KEYED, options, 200).path("sessionId", sessionId).path("landingId", landingId));
  }
}
