// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;

/**
 * Work of an agent. The step succeeds when the agent has ended its turn.
 * @param name Name of a step, by which other steps refer to it.
 * @param after Earlier steps that have to succeed before a step starts. By default, this is the step before it. Steps that wait for the same ones work in
 * parallel; with an empty list, a step starts at once. Optional.
 * @param agentType Agent that does the work. By default that of the automation. Optional.
 * @param prompt Prompt of the step. In addition to the placeholders of automations, <code>{{steps.NAME.result}}</code> is replaced with the answer of an earlier
 * agent, or with the comment of a person who has approved something.
 * @param continues Earlier step whose session continues, with its agent and files. By default, the step has its own session. Optional.
 * @param settings Mode, model and other options of the agent. They take precedence over those of the automation, which do not apply to a step with another
 * agent. Such a step therefore needs this field if the automation has settings. Optional.
 */
public record AgentStep(
    String name,
    List<String> after,
    String agentType,
    String prompt,
    String continues,
    SettingValues settings) implements AutomationStep {
  /** Always {@code agent}. */
  @JsonProperty("type") public String type() { return "agent"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private List<String> after;
    private String agentType;
    private String prompt;
    private String continues;
    private SettingValues settings;

    private Builder() {}

    /** Name of a step, by which other steps refer to it. */
    public Builder name(String value) { this.name = value; return this; }
    /**
     * Earlier steps that have to succeed before a step starts. By default, this is the step before it. Steps that wait for the same ones work in
     * parallel; with an empty list, a step starts at once. Optional.
     */
    public Builder after(List<String> value) { this.after = value; return this; }
    /** Agent that does the work. By default that of the automation. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /**
     * Prompt of the step. In addition to the placeholders of automations, <code>{{steps.NAME.result}}</code> is replaced with the answer of an earlier
     * agent, or with the comment of a person who has approved something.
     */
    public Builder prompt(String value) { this.prompt = value; return this; }
    /** Earlier step whose session continues, with its agent and files. By default, the step has its own session. Optional. */
    public Builder continues(String value) { this.continues = value; return this; }
    /**
     * Mode, model and other options of the agent. They take precedence over those of the automation, which do not apply to a step with another
     * agent. Such a step therefore needs this field if the automation has settings. Optional.
     */
    public Builder settings(SettingValues value) { this.settings = value; return this; }

    public AgentStep build() { return new AgentStep(Objects.requireNonNull(name, "name is required"), after, agentType, Objects.requireNonNull(prompt, "prompt is required"), continues, settings); }
  }
}
