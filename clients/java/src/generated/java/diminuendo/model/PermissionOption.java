// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A decision that a user can make about a permission request.
 * @param optionId ID of an answer that can be chosen. Unique within the question or permission request.
 * @param name Label of the option.
 * @param kind Effect of the option: allow or reject, this time or always. Values: {@code allow_once}, {@code allow_always}, {@code reject_once}, {@code reject_always}.
 */
public record PermissionOption(
    String optionId,
    String name,
    String kind) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String optionId;
    private String name;
    private String kind;

    private Builder() {}

    /** ID of an answer that can be chosen. Unique within the question or permission request. */
    public Builder optionId(String value) { this.optionId = value; return this; }
    /** Label of the option. */
    public Builder name(String value) { this.name = value; return this; }
    /** Effect of the option: allow or reject, this time or always. Values: {@code allow_once}, {@code allow_always}, {@code reject_once}, {@code reject_always}. */
    public Builder kind(String value) { this.kind = value; return this; }

    public PermissionOption build() { return new PermissionOption(optionId, name, kind); }
  }
}
