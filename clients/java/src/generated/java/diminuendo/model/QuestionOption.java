// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * An answer that a user can choose for a question.
 * @param optionId ID of an answer that can be chosen. Unique within the question or permission request.
 * @param name Label of the option.
 * @param description Explanation of the option. Optional.
 */
public record QuestionOption(
    String optionId,
    String name,
    String description) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String optionId;
    private String name;
    private String description;

    private Builder() {}

    /** ID of an answer that can be chosen. Unique within the question or permission request. */
    public Builder optionId(String value) { this.optionId = value; return this; }
    /** Label of the option. */
    public Builder name(String value) { this.name = value; return this; }
    /** Explanation of the option. Optional. */
    public Builder description(String value) { this.description = value; return this; }

    public QuestionOption build() { return new QuestionOption(optionId, name, description); }
  }
}
