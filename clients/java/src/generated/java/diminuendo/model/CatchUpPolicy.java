// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Rule for runs that were missed by more than a minute because the gateway was not running: start none, the newest one, or up to ten, the
 * oldest first.
 */
public final class CatchUpPolicy {
  public static final String NONE = "none";
  public static final String ONE = "one";
  public static final String ALL = "all";

  private CatchUpPolicy() {}
}
