// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/repositories/{repositoryId}/setup</code>.
 * @param ref Branch or tag to read, or at least 12 digits of a commit that the gateway has fetched, such as that of a pull request. By default the
 * working files of a folder, or the default branch of a URL. Optional.
 * @param agentType Omits {@code consent} if this agent needs none, for example because it already trusts the folder. By default all agents of the tenant count. Optional.
 */
public record RepositorySetupsProposeParams(
    String ref,
    String agentType) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String ref;
    private String agentType;

    private Builder() {}

    /**
     * Branch or tag to read, or at least 12 digits of a commit that the gateway has fetched, such as that of a pull request. By default the
     * working files of a folder, or the default branch of a URL. Optional.
     */
    public Builder ref(String value) { this.ref = value; return this; }
    /** Omits {@code consent} if this agent needs none, for example because it already trusts the folder. By default all agents of the tenant count. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }

    public RepositorySetupsProposeParams build() { return new RepositorySetupsProposeParams(ref, agentType); }
  }
}
