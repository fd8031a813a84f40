// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Work in a session that is found as a message. */
public final class SearchActivity {
  public static final String TOOL_CALL = "tool_call";
  public static final String FILE_CHANGE = "file_change";

  private SearchActivity() {}
}
