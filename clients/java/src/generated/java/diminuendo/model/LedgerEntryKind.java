// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Kind of a ledger entry. */
public final class LedgerEntryKind {
  public static final String GRANT = "grant";
  public static final String RESERVATION = "reservation";
  public static final String RELEASE = "release";
  public static final String SPENDING = "spending";

  private LedgerEntryKind() {}
}
