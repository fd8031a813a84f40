// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Extent of an export. */
public final class ExportExtent {
  public static final String TENANT = "tenant";
  public static final String SESSIONS = "sessions";
  public static final String SESSION = "session";

  private ExportExtent() {}
}
