// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Order of entries. */
public final class EntryOrder {
  public static final String NEWEST = "newest";
  public static final String OLDEST = "oldest";

  private EntryOrder() {}
}
