// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Extent of a host grant: one session, or all sessions of a repository. */
public final class HostGrantScope {
  public static final String SESSION = "session";
  public static final String REPOSITORY = "repository";

  private HostGrantScope() {}
}
