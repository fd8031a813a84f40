// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Status of the result of a run at GitHub.
 * <ul>
 * <li>{@code pending}: the gateway posts it as soon as it can.
 * <li>{@code posted}: GitHub has it.
 * <li>{@code skipped}: there was nothing to post, or no place for it.
 * <li>{@code failed}: GitHub has rejected it, or could not be reached for a day.
 * </ul>
 */
public final class GithubPostStatus {
  public static final String PENDING = "pending";
  public static final String POSTED = "posted";
  public static final String SKIPPED = "skipped";
  public static final String FAILED = "failed";

  private GithubPostStatus() {}
}
