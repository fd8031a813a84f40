// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A member of an exported tenant.
 * @param userId User ID: the claim {@code sub} of the access token. A REST request that names a member can have their email address in its place.
 * @param email Email address. Absent if the gateway does not know it, or nobody has confirmed it. Optional.
 * @param role Name of a role: a predefined one, such as {@code member}, or a custom one.
 */
public record ArchivedMember(
    String userId,
    String email,
    String role) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String userId;
    private String email;
    private String role;

    private Builder() {}

    /** User ID: the claim {@code sub} of the access token. A REST request that names a member can have their email address in its place. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** Email address. Absent if the gateway does not know it, or nobody has confirmed it. Optional. */
    public Builder email(String value) { this.email = value; return this; }
    /** Name of a role: a predefined one, such as {@code member}, or a custom one. */
    public Builder role(String value) { this.role = value; return this; }

    public ArchivedMember build() { return new ArchivedMember(userId, email, role); }
  }
}
