// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Way in which a server merges a pull request.
 * <ul>
 * <li>{@code merge}: with a merge commit.
 * <li>{@code squash}: as one commit.
 * <li>{@code rebase}: with copies of its commits on top of the base.
 * <li>{@code fastForward}: by moving the base to its newest commit.
 * </ul>
 */
public final class MergeMethod {
  public static final String MERGE = "merge";
  public static final String SQUASH = "squash";
  public static final String REBASE = "rebase";
  public static final String FAST_FORWARD = "fastForward";

  private MergeMethod() {}
}
