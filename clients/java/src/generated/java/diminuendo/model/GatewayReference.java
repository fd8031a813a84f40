// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Identifies a gateway for programs and for people.
 * @param id ID of a gateway. Each start of its process has a new one.
 * @param name Host name and public port, for example {@code gateway-1:8080}. A later gateway can have the same name.
 */
public record GatewayReference(
    String id,
    String name) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;

    private Builder() {}

    /** ID of a gateway. Each start of its process has a new one. */
    public Builder id(String value) { this.id = value; return this; }
    /** Host name and public port, for example {@code gateway-1:8080}. A later gateway can have the same name. */
    public Builder name(String value) { this.name = value; return this; }

    public GatewayReference build() { return new GatewayReference(id, name); }
  }
}
