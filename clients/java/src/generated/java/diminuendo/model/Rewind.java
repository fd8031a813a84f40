// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for rewinding turns.
 * @param turnId First turn to rewind.
 * @param confirm Confirms the deletions and the changes of the repository that the preview of the rewind shows. In a session that works in place, a
 * rewind that would delete a file or change HEAD, a branch or the index fails with {@code CONFLICT} without it. Other sessions do not need it.
 * <p>Default: {@code false}. Optional.
 */
public record Rewind(
    String turnId,
    Boolean confirm) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String turnId;
    private Boolean confirm;

    private Builder() {}

    /** First turn to rewind. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /**
     * Confirms the deletions and the changes of the repository that the preview of the rewind shows. In a session that works in place, a
     * rewind that would delete a file or change HEAD, a branch or the index fails with {@code CONFLICT} without it. Other sessions do not need it.
     * <p>Default: {@code false}. Optional.
     */
    public Builder confirm(boolean value) { this.confirm = value; return this; }

    public Rewind build() { return new Rewind(Objects.requireNonNull(turnId, "turnId is required"), confirm); }
  }
}
