using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Integrations", #{ description: "Connections to other services, such as GitHub." })
namespace Diminuendo;

/** Name of a service that tenants can connect, for example `github`. */
@minLength(1)
@maxLength(64)
@pattern("^[a-z][a-z0-9_-]*$")
scalar IntegrationName extends string;

/** Secret of a connection. It is stored encrypted and never returned. */
@minLength(1)
@maxLength(2000)
@secret
scalar IntegrationSecret extends string;

/** Name of a label or a state in Linear. */
@minLength(1)
@maxLength(100)
scalar LinearName extends string;

/** Settings of a connection. Each service uses some of them. */
model IntegrationSettings {
  /** URL of the service's API, for an installation of one's own such as GitHub Enterprise Server. By default the public service. */
  @maxLength(500)
  @pattern("^https?://[^\\s?#@]+$")
  url?: string;

  /** App ID or client ID of a GitHub App. The gateway then acts as this App, with `privateKey` in place of `token`. */
  @minLength(1)
  @maxLength(64)
  @pattern("^[A-Za-z0-9.]+$")
  appId?: string;

  /** Agent of the sessions that people start at the service. By default that of the project, or the default one of the gateway. */
  agentType?: AgentType;

  /** Project of these sessions. */
  projectId?: ProjectId;

  /**
   * Member with whose permissions people act who are not members of the tenant. The caller must have all of these permissions. By default,
   * such people are rejected.
   */
  strangers?: UserId;

  /**
   * If true, the gateway commits and pushes the changes of these sessions after each finished turn, and opens a pull request. It acts for
   * the member who has sent the last prompt. Sessions of direct messages are excluded. By default, only people open pull requests.
   */
  pullRequests?: boolean;

  /** Name of a label in Linear. Issues that have it are for the agent, like those that are assigned to the gateway's user. */
  label?: LinearName;

  /** State in Linear to which an issue moves when the agent begins to work. By default it stays. */
  workingState?: LinearName;

  /**
   * State in Linear to which an issue moves when the agent has answered. A session with a repository must also have an open pull request.
   * By default the issue stays.
   */
  doneState?: LinearName;
}

/** The latest failure of a connection. */
model IntegrationFailure {
  message: ErrorMessage;

  /** Time of the failure. */
  at: Instant;
}

/** A service that the tenant can connect. */
model Integration {
  name: IntegrationName;

  /** Whether the tenant has connected the service. The other fields are absent otherwise. */
  connected: boolean;

  /** Account that the gateway uses at the service. */
  @maxLength(500)
  account?: string;

  /** Member who connected the service. */
  connectedBy?: UserId;

  /** Time at which the service was connected. */
  connectedAt?: Instant;

  /** The latest failure. Absent if the connection has worked since. */
  failure?: IntegrationFailure;

  ...IntegrationSettings;
}

/** A page of integrations, by name. */
model IntegrationPage is Page<Integration>;

/** Request body for connecting a service. Secrets that are omitted stay unchanged, settings that are omitted are reset. */
model NewIntegration {
  /** Access token of the service. Required for a new connection, and for another `url`, unless `appId` is given. */
  token?: IntegrationSecret;

  /** Private key of the GitHub App that `appId` names: the content of its `.pem` file. It is stored encrypted and never returned. */
  @minLength(1)
  @maxLength(16000)
  @secret
  privateKey?: string;

  /** App-level token of Slack, by which the gateway receives events without a public address. */
  appToken?: IntegrationSecret;

  /** Secret with which Slack or Linear signs the requests that it sends to the gateway. */
  signingSecret?: IntegrationSecret;

  ...IntegrationSettings;
}

/** Data of the journal's entries about integrations. Their subject is `integrations/{name}`. */
@journalEntries
model IntegrationEntries {
  /** A service was connected. */
  `integration.connected`: {};

  /** The settings or secrets of a connection were changed. */
  `integration.changed`: {};

  /** A service was disconnected. */
  `integration.disconnected`: {};

  /** An issue was created at GitHub. */
  `issue.created`: GithubItemData;

  /** An issue or pull request at GitHub was commented on. */
  `comment.created`: GithubItemData;

  /** A pull request was created at GitHub. */
  `pull_request.created`: GithubItemData;
}

/** Data of entries about issues and pull requests. */
model GithubItemData {
  owner: RepositoryOwner;
  repository: RepositoryName;
  number: GithubNumber;
}

@route("/api/v1/integrations")
@tag("Integrations")
interface Integrations {
  /** Lists the services that the tenant can connect, by name, with the state of each connection. */
  @summary("Lists integrations")
  @get
  @permission(Permission.configRead)
  list(...PageRequest): IntegrationPage | Problem;

  /** Returns an integration. Fails with `NOT_FOUND` if the gateway does not support the service. */
  @get
  @route("/{integration}")
  @permission(Permission.configRead)
  @raises(ErrorCode.NOT_FOUND)
  read(@path integration: IntegrationName): Versioned<Integration> | NotModified | Problem;

  /**
   * Connects a service, or changes its connection. The gateway asks the service first, and fails with `INVALID_MESSAGE` if the service
   * rejects the token or the key.
   */
  @summary("Connects a service")
  @put
  @route("/{integration}")
  @permission(Permission.integrationManage)
  @stepUp
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT,
    ErrorCode.PRECONDITION_FAILED, ErrorCode.INTEGRATION_UNAVAILABLE
  )
  write(@path integration: IntegrationName, ...VersionedRequest, @body body: NewIntegration): Versioned<Integration> | Problem;

  /** Disconnects a service and deletes its secrets. Fails with `NOT_FOUND` if it is not connected. */
  @summary("Disconnects a service")
  @delete
  @route("/{integration}")
  @permission(Permission.integrationManage)
  @stepUp
  @raises(ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED)
  delete(@path integration: IntegrationName, ...VersionedRequest): Deleted | Problem;
}
