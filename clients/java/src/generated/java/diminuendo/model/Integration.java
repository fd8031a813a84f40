// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A service that the tenant can connect.
 * @param name Name of a service that tenants can connect, for example {@code github}.
 * @param connected Whether the tenant has connected the service. The other fields are absent otherwise.
 * @param account Account that the gateway uses at the service. Optional.
 * @param connectedBy Member who connected the service. Optional.
 * @param connectedAt Time at which the service was connected. Optional.
 * @param failure The latest failure. Absent if the connection has worked since. Optional.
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
public record Integration(
    String name,
    boolean connected,
    String account,
    String connectedBy,
    Instant connectedAt,
    IntegrationFailure failure,
    String url,
    String appId,
    String agentType,
    String projectId,
    String strangers,
    Boolean pullRequests,
    String label,
    String workingState,
    String doneState) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private boolean connected;
    private String account;
    private String connectedBy;
    private Instant connectedAt;
    private IntegrationFailure failure;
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

    /** Name of a service that tenants can connect, for example {@code github}. */
    public Builder name(String value) { this.name = value; return this; }
    /** Whether the tenant has connected the service. The other fields are absent otherwise. */
    public Builder connected(boolean value) { this.connected = value; return this; }
    /** Account that the gateway uses at the service. Optional. */
    public Builder account(String value) { this.account = value; return this; }
    /** Member who connected the service. Optional. */
    public Builder connectedBy(String value) { this.connectedBy = value; return this; }
    /** Time at which the service was connected. Optional. */
    public Builder connectedAt(Instant value) { this.connectedAt = value; return this; }
    /** The latest failure. Absent if the connection has worked since. Optional. */
    public Builder failure(IntegrationFailure value) { this.failure = value; return this; }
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

    public Integration build() { return new Integration(name, connected, account, connectedBy, connectedAt, failure, url, appId, agentType, projectId, strangers, pullRequests, label, workingState, doneState); }
  }
}
