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
 * the member who has sent the last prompt. Sessions of direct messages are excluded. By default, only people open pull requests. Optional.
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
    String doneState) {}
