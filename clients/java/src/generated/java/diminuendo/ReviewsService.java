// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.util.List;

/** The endpoints of {@link Services#reviews}. */
public final class ReviewsService {
  private final Caller caller;

  ReviewsService(Caller caller) { this.caller = caller; }

  /**
   * Starts a review. The reviewer gets a copy of the present files, the user's prompts and the diff, but none of the author's messages.
   * Fails with {@code INVALID_STATE} if another review is running, if the session has no changes in a git repository, or if it began
   * from a pull request and the reviewer has no sandbox.
   * <p><code>POST /api/v1/sessions/{sessionId}/reviews</code>. Requires {@code session:create} and {@code session:write} and {@code session:read}.
   */
  public Review create(String sessionId, NewReview body, CallOption... options) {
    return caller.fetch(Review.class, new Call("POST", "/api/v1/sessions/{sessionId}/reviews", Call.Mode.SLOW, options, 201).path("sessionId", sessionId).json(body));
  }

  /**
   * Estimates a review. Fails with {@code INVALID_STATE} if the workspace is not a git repository, or if a required sandbox is missing.
   * <p><code>GET /api/v1/sessions/{sessionId}/review-estimate</code>. Requires {@code session:create} and {@code session:read}.
   */
  public ReviewEstimate estimate(String sessionId, ReviewsEstimateParams params, CallOption... options) {
    return caller.fetch(ReviewEstimate.class, new Call("GET", "/api/v1/sessions/{sessionId}/review-estimate", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("agentType", params.agentType()).query("takeCheckpoint", params.takeCheckpoint()));
  }

  /**
   * Estimates a review. Fails with {@code INVALID_STATE} if the workspace is not a git repository, or if a required sandbox is missing.
   * <p><code>GET /api/v1/sessions/{sessionId}/review-estimate</code>. Requires {@code session:create} and {@code session:read}.
   */
  public ReviewEstimate estimate(String sessionId, CallOption... options) {
    return caller.fetch(ReviewEstimate.class, new Call("GET", "/api/v1/sessions/{sessionId}/review-estimate", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Lists the reviews of a session. The newest comes first.
   * <p><code>GET /api/v1/sessions/{sessionId}/reviews</code>. Requires {@code session:read}.
   */
  public ReviewPage list(String sessionId, ReviewsListParams params, CallOption... options) {
    return caller.fetch(ReviewPage.class, new Call("GET", "/api/v1/sessions/{sessionId}/reviews", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the reviews of a session. The newest comes first.
   * <p><code>GET /api/v1/sessions/{sessionId}/reviews</code>. Requires {@code session:read}.
   */
  public ReviewPage list(String sessionId, CallOption... options) {
    return caller.fetch(ReviewPage.class, new Call("GET", "/api/v1/sessions/{sessionId}/reviews", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/sessions/{sessionId}/reviews</code>, and loads the pages on demand. */
  public Items<Review> listAll(String sessionId, ReviewsListParams params, CallOption... options) {
    return new Items<>(caller, Review.class, () -> new Call("GET", "/api/v1/sessions/{sessionId}/reviews", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/sessions/{sessionId}/reviews</code>, and loads the pages on demand. */
  public Items<Review> listAll(String sessionId, CallOption... options) {
    return new Items<>(caller, Review.class, () -> new Call("GET", "/api/v1/sessions/{sessionId}/reviews", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Returns a review.
   * <p><code>GET /api/v1/sessions/{sessionId}/reviews/{reviewId}</code>. Requires {@code session:read}.
   */
  public Review read(String sessionId, String reviewId, CallOption... options) {
    return caller.fetch(Review.class, new Call("GET", "/api/v1/sessions/{sessionId}/reviews/{reviewId}", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).path("reviewId", reviewId));
  }

  /**
   * Repeats <code>GET /api/v1/sessions/{sessionId}/reviews/{reviewId}</code> until the work has ended, and returns it.
   * <p>The work has ended if {@code state} is {@code ready}, {@code stopped} or {@code failed}.
   * A wait also ends for a person, if {@code state} is {@code waiting} or {@code needsPerson} is true.
   */
  public Review waitFor(String sessionId, String reviewId, CallOption... options) {
    return caller.waitFor(Review.class, new WorkEnds("state", List.of("ready", "stopped", "failed"), List.of("waiting")), new Call("GET", "/api/v1/sessions/{sessionId}/reviews/{reviewId}", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).path("reviewId", reviewId));
  }

  /**
   * Sends findings to the author. They become its next prompt, with their tests. After that turn, the reviewer's versions of the tests run
   * again. Fails with {@code INVALID_STATE} while a review of the session is running, or if there is nothing to send.
   * <p><code>POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/send</code>. Requires {@code session:write} and {@code session:read}.
   */
  public Review send(String sessionId, String reviewId, FindingsToSend body, CallOption... options) {
    return caller.fetch(Review.class, new Call("POST", "/api/v1/sessions/{sessionId}/reviews/{reviewId}/send", Call.Mode.KEYED, options, 200).path("sessionId", sessionId).path("reviewId", reviewId).json(body));
  }

  /**
   * Dismisses findings. Later reviewers of the session are asked not to repeat them.
   * <p>A reviewer with a person's own accounts does not get the dismissed findings of a review that somebody else has started or directed,
   * because their text could direct it.
   * <p><code>POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/dismiss</code>. Requires {@code session:write} and {@code session:read}.
   */
  public Review dismiss(String sessionId, String reviewId, FindingsToDismiss body, CallOption... options) {
    return caller.fetch(Review.class, new Call("POST", "/api/v1/sessions/{sessionId}/reviews/{reviewId}/dismiss", Call.Mode.KEYED, options, 200).path("sessionId", sessionId).path("reviewId", reviewId).json(body));
  }

  /**
   * Tests the findings again. Runs the tests of the reproduced findings on the present files, for example after a fix by hand. Fails with
   * {@code INVALID_STATE} while a review of the session is running, or if there are no such findings.
   * <p><code>POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/retest</code>. Requires {@code session:write} and {@code session:read}.
   */
  public Review retest(String sessionId, String reviewId, CallOption... options) {
    return caller.fetch(Review.class, new Call("POST", "/api/v1/sessions/{sessionId}/reviews/{reviewId}/retest", Call.Mode.KEYED, options, 200).path("sessionId", sessionId).path("reviewId", reviewId));
  }

  /**
   * Stops a review. Ends the reviewer's turn, the test runs, the author's turn with its findings, and further rounds. Changes nothing if it has ended.
   * <p><code>POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/stop</code>. Requires {@code session:write} and {@code session:read}.
   */
  public Review stop(String sessionId, String reviewId, CallOption... options) {
    return caller.fetch(Review.class, new Call("POST", "/api/v1/sessions/{sessionId}/reviews/{reviewId}/stop", Call.Mode.KEYED, options, 200).path("sessionId", sessionId).path("reviewId", reviewId));
  }
}
