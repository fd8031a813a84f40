// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A project or session for which a skill is enabled or disabled; the whole tenant if neither is given.
 * @param projectId Project ID, assigned by the gateway. Optional.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. Optional.
 */
public record SkillScope(
    String projectId,
    String sessionId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String projectId;
    private String sessionId;

    private Builder() {}

    /** Project ID, assigned by the gateway. Optional. */
    public Builder projectId(String value) { this.projectId = value; return this; }
    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }

    public SkillScope build() { return new SkillScope(projectId, sessionId); }
  }
}
