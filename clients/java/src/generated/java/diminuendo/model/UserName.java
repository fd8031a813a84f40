// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The name under which a user is shown.
 * @param userId User ID: the claim {@code sub} of the access token. A REST request that names a member can have their email address in its place.
 * @param name Name of the user's account at the gateway, up to 200 characters, or else their email address. Callers without {@code member:read} get only the part of another
 * user's address before the <code>&#64;</code>. Absent if neither is known, or if the user has never been a member of the tenant. Optional.
 */
public record UserName(
    String userId,
    String name) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String userId;
    private String name;

    private Builder() {}

    /** User ID: the claim {@code sub} of the access token. A REST request that names a member can have their email address in its place. */
    public Builder userId(String value) { this.userId = value; return this; }
    /**
     * Name of the user's account at the gateway, up to 200 characters, or else their email address. Callers without {@code member:read} get only the part of another
     * user's address before the <code>&#64;</code>. Absent if neither is known, or if the user has never been a member of the tenant. Optional.
     */
    public Builder name(String value) { this.name = value; return this; }

    public UserName build() { return new UserName(userId, name); }
  }
}
