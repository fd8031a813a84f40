// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * A switch that is on for a share of the tenants.
 * @param name Name of a flag, for example {@code new-editor}.
 * @param percentage Share of the tenants for which the flag is on, in percent. A hash of the flag's name and the tenant's ID selects them, so raising the
 * percentage switches the flag off for none.
 * @param description Purpose of the flag. Optional.
 * @param onFor Tenants for which the flag is on, whatever the percentage. Optional.
 * @param offFor Tenants for which the flag is off, whatever the percentage. Optional.
 */
public record Flag(
    String name,
    double percentage,
    String description,
    List<String> onFor,
    List<String> offFor) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private Double percentage;
    private String description;
    private List<String> onFor;
    private List<String> offFor;

    private Builder() {}

    /** Name of a flag, for example {@code new-editor}. */
    public Builder name(String value) { this.name = value; return this; }
    /**
     * Share of the tenants for which the flag is on, in percent. A hash of the flag's name and the tenant's ID selects them, so raising the
     * percentage switches the flag off for none.
     */
    public Builder percentage(double value) { this.percentage = value; return this; }
    /** Purpose of the flag. Optional. */
    public Builder description(String value) { this.description = value; return this; }
    /** Tenants for which the flag is on, whatever the percentage. Optional. */
    public Builder onFor(List<String> value) { this.onFor = value; return this; }
    /** Tenants for which the flag is off, whatever the percentage. Optional. */
    public Builder offFor(List<String> value) { this.offFor = value; return this; }

    public Flag build() { return new Flag(Objects.requireNonNull(name, "name is required"), Objects.requireNonNull(percentage, "percentage is required"), description, onFor, offFor); }
  }
}
