// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;

/**
 * Decision of a person. The step succeeds when somebody approves it.
 * @param name Name of a step, by which other steps refer to it.
 * @param after Earlier steps that have to succeed before a step starts. By default, this is the step before it. Steps that wait for the same ones work in
 * parallel; with an empty list, a step starts at once. Optional.
 * @param question Question to the person, with the placeholders of a prompt.
 * @param withinHours Time for the decision in hours. After it, the step counts as rejected. Default: {@code 168}. Optional.
 */
public record ApprovalStep(
    String name,
    List<String> after,
    String question,
    Long withinHours) implements AutomationStep {
  /** Always {@code approval}. */
  @JsonProperty("type") public String type() { return "approval"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private List<String> after;
    private String question;
    private Long withinHours;

    private Builder() {}

    /** Name of a step, by which other steps refer to it. */
    public Builder name(String value) { this.name = value; return this; }
    /**
     * Earlier steps that have to succeed before a step starts. By default, this is the step before it. Steps that wait for the same ones work in
     * parallel; with an empty list, a step starts at once. Optional.
     */
    public Builder after(List<String> value) { this.after = value; return this; }
    /** Question to the person, with the placeholders of a prompt. */
    public Builder question(String value) { this.question = value; return this; }
    /** Time for the decision in hours. After it, the step counts as rejected. Default: {@code 168}. Optional. */
    public Builder withinHours(long value) { this.withinHours = value; return this; }

    public ApprovalStep build() { return new ApprovalStep(Objects.requireNonNull(name, "name is required"), after, Objects.requireNonNull(question, "question is required"), withinHours); }
  }
}
