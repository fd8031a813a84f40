// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Authority of the caller above tenants.
 * @param isOperator Whether the caller can use the endpoints for operators.
 */
public record OperatorStatus(
    boolean isOperator) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private boolean isOperator;

    private Builder() {}

    /** Whether the caller can use the endpoints for operators. */
    public Builder isOperator(boolean value) { this.isOperator = value; return this; }

    public OperatorStatus build() { return new OperatorStatus(isOperator); }
  }
}
