// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A gateway that has taken over claims of another one.
 * @param id ID of a gateway. Each start of its process has a new one.
 * @param name Host name and public port, for example {@code gateway-1:8080}. A later gateway can have the same name.
 * @param count Number of claims that it has taken over.
 */
public record TakeoverReceiver(
    String id,
    String name,
    long count) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private long count;

    private Builder() {}

    /** ID of a gateway. Each start of its process has a new one. */
    public Builder id(String value) { this.id = value; return this; }
    /** Host name and public port, for example {@code gateway-1:8080}. A later gateway can have the same name. */
    public Builder name(String value) { this.name = value; return this; }
    /** Number of claims that it has taken over. */
    public Builder count(long value) { this.count = value; return this; }

    public TakeoverReceiver build() { return new TakeoverReceiver(id, name, count); }
  }
}
