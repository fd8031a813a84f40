// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Permissions of the agents of an automation. An automation with a webhook or event trigger reads text of strangers, so its defaults are
 * {@code reject}, {@code dismiss} and {@code read}. Those of others are {@code ask}, {@code ask} and {@code write}. Unknown fields fail with {@code INVALID_MESSAGE}.
 * @param permissions Answer to the agent's permission requests. The agent's mode decides what it asks for.
 * <ul>
 * <li>{@code reject}: rejects each request.
 * <li>{@code allow}: allows each request once. A request that can only be allowed permanently is rejected.
 * <li>{@code ask}: leaves the request open, and notifies the creator of the automation.
 * </ul> Optional.
 * @param questions Answer to the agent's questions: dismiss each one, or leave it open and notify the creator of the automation. Values: {@code dismiss}, {@code ask}. Optional.
 * @param git Whether the agent can only fetch, or also push as in any other session. Values: {@code read}, {@code write}. Optional.
 * @param hosts The only hosts that the agent can reach. By default all that the operator permits. Fails with {@code INVALID_MESSAGE} for a host that the
 * operator does not permit, and if an agent of the automation has no sandbox. Optional.
 * @param land Lands the changes of each successful run, as work that is approved in advance. Off by default. Saving, starting or resuming it requires
 * the permissions of that landing. It needs a project, and excludes {@code steps}, {@code review}, the session {@code own} and the post {@code pullRequest}. Optional.
 */
public record AutomationPolicy(
    String permissions,
    String questions,
    String git,
    List<String> hosts,
    AutomationLanding land) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String permissions;
    private String questions;
    private String git;
    private List<String> hosts;
    private AutomationLanding land;

    private Builder() {}

    /**
     * Answer to the agent's permission requests. The agent's mode decides what it asks for.
     * <ul>
     * <li>{@code reject}: rejects each request.
     * <li>{@code allow}: allows each request once. A request that can only be allowed permanently is rejected.
     * <li>{@code ask}: leaves the request open, and notifies the creator of the automation.
     * </ul> Optional.
     */
    public Builder permissions(String value) { this.permissions = value; return this; }
    /** Answer to the agent's questions: dismiss each one, or leave it open and notify the creator of the automation. Values: {@code dismiss}, {@code ask}. Optional. */
    public Builder questions(String value) { this.questions = value; return this; }
    /** Whether the agent can only fetch, or also push as in any other session. Values: {@code read}, {@code write}. Optional. */
    public Builder git(String value) { this.git = value; return this; }
    /**
     * The only hosts that the agent can reach. By default all that the operator permits. Fails with {@code INVALID_MESSAGE} for a host that the
     * operator does not permit, and if an agent of the automation has no sandbox. Optional.
     */
    public Builder hosts(List<String> value) { this.hosts = value; return this; }
    /**
     * Lands the changes of each successful run, as work that is approved in advance. Off by default. Saving, starting or resuming it requires
     * the permissions of that landing. It needs a project, and excludes {@code steps}, {@code review}, the session {@code own} and the post {@code pullRequest}. Optional.
     */
    public Builder land(AutomationLanding value) { this.land = value; return this; }

    public AutomationPolicy build() { return new AutomationPolicy(permissions, questions, git, hosts, land); }
  }
}
