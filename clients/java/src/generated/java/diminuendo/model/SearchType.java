// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Kind of a search result. */
public final class SearchType {
  public static final String SESSION = "session";
  public static final String MESSAGE = "message";
  public static final String FILE = "file";
  public static final String SKILL = "skill";
  public static final String AUTOMATION = "automation";
  public static final String SETTING = "setting";
  public static final String ENTRY = "entry";

  private SearchType() {}
}
