// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A step of the agent's plan.
 * @param content Description of the step.
 * @param priority Importance of the step. Values: {@code high}, {@code medium}, {@code low}.
 * @param status Progress of the step. Values: {@code pending}, {@code in_progress}, {@code completed}.
 */
public record PlanEntry(
    String content,
    String priority,
    String status) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String content;
    private String priority;
    private String status;

    private Builder() {}

    /** Description of the step. */
    public Builder content(String value) { this.content = value; return this; }
    /** Importance of the step. Values: {@code high}, {@code medium}, {@code low}. */
    public Builder priority(String value) { this.priority = value; return this; }
    /** Progress of the step. Values: {@code pending}, {@code in_progress}, {@code completed}. */
    public Builder status(String value) { this.status = value; return this; }

    public PlanEntry build() { return new PlanEntry(content, priority, status); }
  }
}
