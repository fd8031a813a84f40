// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for connecting a service. Secrets that are omitted stay unchanged, settings that are omitted are reset.
 * @param token Access token of the service. Required for a new connection, and for another {@code url}, unless {@code appId} is given. Optional.
 * @param privateKey Private key of the GitHub App that {@code appId} names: the content of its {@code .pem} file. It is stored encrypted and never returned. Optional.
 * @param appToken App-level token of Slack, by which the gateway receives events without a public address. Optional.
 * @param signingSecret Secret with which Slack or Linear signs the requests that it sends to the gateway. Optional.
 * @param url URL of the service's API, for an installation of one's own such as GitHub Enterprise Server. By default the public service. Optional.
 * @param appId App ID or client ID of a GitHub App. The gateway then acts as this App, with {@code privateKey} in place of {@code token}. Optional.
 * @param agentType Agent of the sessions that people start at the service. By default that of the project, or the default one of the gateway. Optional.
 * @param projectId Project of these sessions. Optional.
 * @param strangers Member with whose permissions people act who are not members of the tenant. The caller must have all of these permissions. By default,
 * such people are rejected. Optional.
 * @param pullRequests If true, the gateway commits and pushes the changes of these sessions after each finished turn, and opens a pull request. It acts for
 * the member who has sent the last prompt. Private sessions and those of direct messages are excluded. By default, only people open
 * pull requests. Optional.
 * @param label Name of a label in Linear. Issues that have it are for the agent, like those that are assigned to the gateway's user. Optional.
 * @param workingState State in Linear to which an issue moves when the agent begins to work. By default it stays. Optional.
 * @param doneState State in Linear to which an issue moves when the agent has answered. A session with a repository must also have an open pull request.
 * By default the issue stays. Optional.
 */
public record NewIntegration(
    String token,
    String privateKey,
    String appToken,
    String signingSecret,
    String url,
    String appId,
    String agentType,
    String projectId,
    String strangers,
    Boolean pullRequests,
    String label,
    String workingState,
    String doneState) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "NewIntegration[token=" + (token == null ? null : "***") + ", privateKey=" + (privateKey == null ? null : "***") + ", appToken=" + (appToken == null ? null : "***") + ", signingSecret=" + (signingSecret == null ? null : "***") + ", url=" + url + ", appId=" + appId + ", agentType=" + agentType + ", projectId=" + projectId + ", strangers=" + strangers + ", pullRequests=" + pullRequests + ", label=" + label + ", workingState=" + workingState + ", doneState=" + doneState + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String token;
    private String privateKey;
    private String appToken;
    private String signingSecret;
    private String url;
    private String appId;
    private String agentType;
    private String projectId;
    private String strangers;
    private Boolean pullRequests;
    private String label;
    private String workingState;
    private String doneState;

    private Builder() {}

    /** Access token of the service. Required for a new connection, and for another {@code url}, unless {@code appId} is given. Optional. */
    public Builder token(String value) { this.token = value; return this; }
    /** Private key of the GitHub App that {@code appId} names: the content of its {@code .pem} file. It is stored encrypted and never returned. Optional. */
    public Builder privateKey(String value) { this.privateKey = value; return this; }
    /** App-level token of Slack, by which the gateway receives events without a public address. Optional. */
    public Builder appToken(String value) { this.appToken = value; return this; }
    /** Secret with which Slack or Linear signs the requests that it sends to the gateway. Optional. */
    public Builder signingSecret(String value) { this.signingSecret = value; return this; }
    /** URL of the service's API, for an installation of one's own such as GitHub Enterprise Server. By default the public service. Optional. */
    public Builder url(String value) { this.url = value; return this; }
    /** App ID or client ID of a GitHub App. The gateway then acts as this App, with {@code privateKey} in place of {@code token}. Optional. */
    public Builder appId(String value) { this.appId = value; return this; }
    /** Agent of the sessions that people start at the service. By default that of the project, or the default one of the gateway. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Project of these sessions. Optional. */
    public Builder projectId(String value) { this.projectId = value; return this; }
    /**
     * Member with whose permissions people act who are not members of the tenant. The caller must have all of these permissions. By default,
     * such people are rejected. Optional.
     */
    public Builder strangers(String value) { this.strangers = value; return this; }
    /**
     * If true, the gateway commits and pushes the changes of these sessions after each finished turn, and opens a pull request. It acts for
     * the member who has sent the last prompt. Private sessions and those of direct messages are excluded. By default, only people open
     * pull requests. Optional.
     */
    public Builder pullRequests(boolean value) { this.pullRequests = value; return this; }
    /** Name of a label in Linear. Issues that have it are for the agent, like those that are assigned to the gateway's user. Optional. */
    public Builder label(String value) { this.label = value; return this; }
    /** State in Linear to which an issue moves when the agent begins to work. By default it stays. Optional. */
    public Builder workingState(String value) { this.workingState = value; return this; }
    /**
     * State in Linear to which an issue moves when the agent has answered. A session with a repository must also have an open pull request.
     * By default the issue stays. Optional.
     */
    public Builder doneState(String value) { this.doneState = value; return this; }

    public NewIntegration build() { return new NewIntegration(token, privateKey, appToken, signingSecret, url, appId, agentType, projectId, strangers, pullRequests, label, workingState, doneState); }
  }
}
