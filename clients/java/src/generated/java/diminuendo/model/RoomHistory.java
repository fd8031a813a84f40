// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Storage of the events of a name. Without it, events are kept for {@code roomRetention}, so that clients can resume.
 * @param enabled Whether the room stores these events.
 * @param limit Number of newest events that the room stores.
 */
public record RoomHistory(
    boolean enabled,
    long limit) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Boolean enabled;
    private Long limit;

    private Builder() {}

    /** Whether the room stores these events. */
    public Builder enabled(boolean value) { this.enabled = value; return this; }
    /** Number of newest events that the room stores. */
    public Builder limit(long value) { this.limit = value; return this; }

    public RoomHistory build() { return new RoomHistory(Objects.requireNonNull(enabled, "enabled is required"), Objects.requireNonNull(limit, "limit is required")); }
  }
}
