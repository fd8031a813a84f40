// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Reason why a server does not merge a pull request now.
 * <ul>
 * <li>{@code draft}: it is not ready for review.
 * <li>{@code conflict}: it conflicts with the base.
 * <li>{@code behind}: it must first be updated from the base.
 * <li>{@code checks}: required checks are running or have failed.
 * <li>{@code review}: it needs an approval, changes are requested, or threads are unresolved.
 * <li>{@code permission}: the token may not merge into the base.
 * <li>{@code checking}: the server has not decided yet.
 * <li>{@code queued}: it is in a merge queue already.
 * <li>{@code other}: another rule of the server.
 * </ul>
 */
public final class MergeBlocker {
  public static final String DRAFT = "draft";
  public static final String CONFLICT = "conflict";
  public static final String BEHIND = "behind";
  public static final String CHECKS = "checks";
  public static final String REVIEW = "review";
  public static final String PERMISSION = "permission";
  public static final String CHECKING = "checking";
  public static final String QUEUED = "queued";
  public static final String OTHER = "other";

  private MergeBlocker() {}
}
