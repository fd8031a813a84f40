// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Limits that an automation or a review has set for a session. They cannot be changed, and forks inherit them.
 * @param git Present if the session's programs can fetch, but not push. Values: {@code read}. Optional.
 * @param hosts The only hosts that the session's programs can reach. Absent if they reach all that the operator permits. Optional.
 * @param credentials Present if the session has other people's code. It then needs a sandbox, and gets no copied files, no access to the remote, no MCP
 * servers, and no stored credential except the key of its agent's model.
 * <p>Values: {@code none}. Optional.
 */
public record SessionRestrictions(
    String git,
    List<String> hosts,
    String credentials) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String git;
    private List<String> hosts;
    private String credentials;

    private Builder() {}

    /** Present if the session's programs can fetch, but not push. Values: {@code read}. Optional. */
    public Builder git(String value) { this.git = value; return this; }
    /** The only hosts that the session's programs can reach. Absent if they reach all that the operator permits. Optional. */
    public Builder hosts(List<String> value) { this.hosts = value; return this; }
    /**
     * Present if the session has other people's code. It then needs a sandbox, and gets no copied files, no access to the remote, no MCP
     * servers, and no stored credential except the key of its agent's model.
     * <p>Values: {@code none}. Optional.
     */
    public Builder credentials(String value) { this.credentials = value; return this; }

    public SessionRestrictions build() { return new SessionRestrictions(git, hosts, credentials); }
  }
}
