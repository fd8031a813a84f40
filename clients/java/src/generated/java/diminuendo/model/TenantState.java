// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** State of a tenant. */
public final class TenantState {
  public static final String ACTIVE = "active";
  public static final String SUSPENDED = "suspended";
  public static final String ARCHIVED = "archived";
  public static final String PURGING = "purging";
  public static final String PURGED = "purged";

  private TenantState() {}
}
