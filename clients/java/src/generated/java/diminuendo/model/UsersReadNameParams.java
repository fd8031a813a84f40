// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Parameters of {@code GET /api/v1/users/name}.
 * @param userId The user to name.
 */
public record UsersReadNameParams(
    String userId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String userId;

    private Builder() {}

    /** The user to name. */
    public Builder userId(String value) { this.userId = value; return this; }

    public UsersReadNameParams build() { return new UsersReadNameParams(Objects.requireNonNull(userId, "userId is required")); }
  }
}
