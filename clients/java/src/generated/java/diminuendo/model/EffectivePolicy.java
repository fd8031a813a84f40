// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The policy of an automation with its defaults.
 * <p>An automation that was stored or exported without {@code policy} has {@code ask}, {@code ask} and {@code write}.
 * <p>With {@code git: read}, the gateway's git proxy rejects every push. Git is also configured not to push elsewhere, but a program can undo that.
 * People can still push the session's work.
 * <p>With {@code hosts}, the session's repository and the other destinations that need no entry stay reachable, even if the list is empty. An agent
 * with a sign-in needs the hosts of its provider. A run fails if its agent has lost its sandbox. {@code git} and {@code hosts} stay with the session
 * after the run, and also apply in its terminals, forks and exports.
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
