// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * State of a landing. The last three are final.
 * <ul>
 * <li>{@code queued}: it waits for other landings of the same repository and base.
 * <li>{@code waiting}: something other than the work prevents it, such as an earlier task or a base whose tests fail. It continues by itself.
 * <li>{@code working}: the session's agent does its task.
 * <li>{@code testing}: the gateway merges the work with the base, runs the fix command if necessary, and tests the result, alone or together with other landings.
 * <li>{@code reviewing}: it waits for a review of its session, or its reviewer reads new code. It does not block other landings meanwhile.
 * <li>{@code repairing}: the session's agent resolves conflicts, or works on failures and comments.
 * <li>{@code checking}: the work is being pushed, or its pull request waits for checks and reviews.
 * <li>{@code merging}: the gateway writes the base, or the server's merge queue has the pull request.
 * <li>{@code held}: a person has to approve or stop it.
 * <li>{@code landed}: the base has the work.
 * <li>{@code ready}: the checks of the pull request have passed, and {@code stopBeforeMerge} leaves it open.
 * <li>{@code stopped}: it has ended without a merge.
 * </ul>
 */
public final class LandingState {
  public static final String QUEUED = "queued";
  public static final String WAITING = "waiting";
  public static final String WORKING = "working";
  public static final String TESTING = "testing";
  public static final String REVIEWING = "reviewing";
  public static final String REPAIRING = "repairing";
  public static final String CHECKING = "checking";
  public static final String MERGING = "merging";
  public static final String HELD = "held";
  public static final String LANDED = "landed";
  public static final String READY = "ready";
  public static final String STOPPED = "stopped";

  private LandingState() {}
}
