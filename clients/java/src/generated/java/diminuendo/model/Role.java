// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Role of a member in a tenant. */
public final class Role {
  public static final String OWNER = "owner";
  public static final String ADMIN = "admin";
  public static final String BILLING_ADMIN = "billing_admin";
  public static final String MEMBER = "member";
  public static final String VIEWER = "viewer";

  private Role() {}
}
