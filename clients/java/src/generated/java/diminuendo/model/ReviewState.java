// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * State of a review.
 * <ul>
 * <li>{@code reviewing}: the reviewer works. A review returns to this state once if the reviewer has to repair tests.
 * <li>{@code waiting}: the reviewer needs a permission or an answer in its session, or has a pause that only a person ends.
 * <li>{@code testing}: the gateway runs the tests of the findings.
 * <li>{@code ready}: the results are complete.
 * <li>{@code fixing}: the author has received findings, and its turn has not ended.
 * <li>{@code confirming}: the gateway runs the reviewer's tests on the present files.
 * <li>{@code stopped}: a user has stopped it before its findings were tested.
 * <li>{@code failed}: it has no findings, and {@code message} has the reason.
 * </ul>
 */
public final class ReviewState {
  public static final String REVIEWING = "reviewing";
  public static final String WAITING = "waiting";
  public static final String TESTING = "testing";
  public static final String READY = "ready";
  public static final String FIXING = "fixing";
  public static final String CONFIRMING = "confirming";
  public static final String STOPPED = "stopped";
  public static final String FAILED = "failed";

  private ReviewState() {}
}
