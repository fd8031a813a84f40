// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code POST /api/v1/ag-ui}.
 * @param agentType Agent type of the session. By default that of the project, or else the gateway's default agent. Optional.
 * @param projectId Project of the session, which provides its defaults. Optional.
 * @param visibility Audience of a new session. By default {@code private}. See {@link SessionVisibility}. Optional.
 */
public record AgUiThreadsRunParams(
    String agentType,
    String projectId,
    String visibility) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String agentType;
    private String projectId;
    private String visibility;

    private Builder() {}

    /** Agent type of the session. By default that of the project, or else the gateway's default agent. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Project of the session, which provides its defaults. Optional. */
    public Builder projectId(String value) { this.projectId = value; return this; }
    /** Audience of a new session. By default {@code private}. See {@link SessionVisibility}. Optional. */
    public Builder visibility(String value) { this.visibility = value; return this; }

    public AgUiThreadsRunParams build() { return new AgUiThreadsRunParams(agentType, projectId, visibility); }
  }
}
