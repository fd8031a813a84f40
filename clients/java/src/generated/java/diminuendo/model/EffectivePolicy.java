// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The policy of an automation with its defaults.
 * @param permissions Answer to the agent's permission requests. Values: {@code reject}, {@code allow}, {@code ask}.
 * @param questions Answer to the agent's questions. Values: {@code dismiss}, {@code ask}.
 * @param git Whether the agent can only fetch, or also push. Values: {@code read}, {@code write}.
 * @param hosts The only hosts that the agent can reach. Absent if it reaches all that the operator permits. Optional.
 */
public record EffectivePolicy(
    String permissions,
    String questions,
    String git,
    List<String> hosts) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String permissions;
    private String questions;
    private String git;
    private List<String> hosts;

    private Builder() {}

    /** Answer to the agent's permission requests. Values: {@code reject}, {@code allow}, {@code ask}. */
    public Builder permissions(String value) { this.permissions = value; return this; }
    /** Answer to the agent's questions. Values: {@code dismiss}, {@code ask}. */
    public Builder questions(String value) { this.questions = value; return this; }
    /** Whether the agent can only fetch, or also push. Values: {@code read}, {@code write}. */
    public Builder git(String value) { this.git = value; return this; }
    /** The only hosts that the agent can reach. Absent if it reaches all that the operator permits. Optional. */
    public Builder hosts(List<String> value) { this.hosts = value; return this; }

    public EffectivePolicy build() { return new EffectivePolicy(permissions, questions, git, hosts); }
  }
}
