// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for deciding a step.
 * @param approved Whether the run continues.
 * @param comment Comment for the steps that follow. Default: {@code ""}. Optional.
 */
public record StepDecision(
    boolean approved,
    String comment) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Boolean approved;
    private String comment;

    private Builder() {}

    /** Whether the run continues. */
    public Builder approved(boolean value) { this.approved = value; return this; }
    /** Comment for the steps that follow. Default: {@code ""}. Optional. */
    public Builder comment(String value) { this.comment = value; return this; }

    public StepDecision build() { return new StepDecision(Objects.requireNonNull(approved, "approved is required"), comment); }
  }
}
