// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Number of items that a request has changed.
 * @param changed Number of changed items.
 */
public record InboxChange(
    long changed) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long changed;

    private Builder() {}

    /** Number of changed items. */
    public Builder changed(long value) { this.changed = value; return this; }

    public InboxChange build() { return new InboxChange(changed); }
  }
}
