// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for changing a tenant. Omitted fields stay unchanged.
 * @param name Display name of a tenant. It has no control characters, and no white space at its ends. Optional.
 * @param note Text about a tenant that only operators see, for example the reason of a suspension. Optional.
 */
public record TenantPatch(
    String name,
    String note) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String note;

    private Builder() {}

    /** Display name of a tenant. It has no control characters, and no white space at its ends. Optional. */
    public Builder name(String value) { this.name = value; return this; }
    /** Text about a tenant that only operators see, for example the reason of a suspension. Optional. */
    public Builder note(String value) { this.note = value; return this; }

    public TenantPatch build() { return new TenantPatch(name, note); }
  }
}
