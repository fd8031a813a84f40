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
   * the member who has sent the last prompt. Private sessions and those of direct messages are excluded. By default, only people open
   * pull requests.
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
   *
   * **GitHub**
   *
   * - GitHub does not offer the permission Checks to fine-grained tokens. The gateway then reads the jobs of GitHub Actions and the commit
   *   statuses. Annotations and the check runs of other services need an App or a classic token.
   * - An App writes as `NAME[bot]`. Its key may also be on one line with `\n` for line ends, in Base64, or in PKCS #8. To replace the key,
   *   connect again with the ID and the new key. Changing between a token and an App deletes the other secret.
   * - New permissions and installations need no restart, but a long list of repositories can be a minute old. A public repository without
   *   the App can still be registered and cloned. A renamed or transferred repository keeps working under its former name.
   * - If a pull request is part of a stack, merge those below it first. The gateway offers no automatic merge for a stack.
   *
   * **Slack**
   *
   * - A workspace belongs to one tenant. To receive events over HTTP, switch off Socket Mode, pass `signingSecret` in place of `appToken`,
   *   and enter `https://GATEWAY/hooks/slack/TENANT` as the request URL of events and of interactivity.
   * - A message that follows a question and mentions nobody is its answer. It can have a number, several numbers such as `1, 3` where that
   *   is allowed, or free text. If the agent asks several questions at once, write one line for each.
   * - The agent receives a message with forwarded messages and up to 5 files of 4 MiB. After the first message, it also receives what
   *   programs have posted meanwhile. Slack's rate limit can delay those posts to a later message, and a restart of the gateway then drops
   *   them. Attachments above 40,000 characters and earlier messages above 20,000 lose their middle, and the prompt says so.
   * - The bot's posts mention nobody. If Slack rejects the buttons of a request, answer it in the console.
   * - The bot works in channels that are shared by Slack Connect or within Enterprise Grid. People of all workspaces of your organization
   *   act as members. `strangers` does not apply to people of other companies, and their earlier messages are marked as theirs.
   *
   * **Linear**
   *
   * - A comment answers a question in the same way as a message in Slack. The gateway's comments mention nobody, and a link on the issue
   *   shows the agent's progress.
   * - The gateway downloads the uploads of an issue itself, and attaches up to 5 files of 4 MiB to each prompt, images first. The prompt
   *   names the files that are missing.
   * - If a rule or an integration assigns or labels an issue, the agent works for the issue's creator. If no person has created it, the
   *   agent works for `strangers`, or does not begin.
   * - If an issue is assigned or labelled again, its session gets another turn with the current issue and its comments.
   * - The gateway never changes the state of an issue that is completed, cancelled or a duplicate. It still answers comments in the issue's
   *   session, but only a new assignment starts a session.
   *
   * **Pull requests**
   *
   * - With `pullRequests`, turns from the console are delivered too. The member who has sent the last prompt must still have
   *   `session:write`. Nothing is delivered after a failed or stopped turn, or while work runs in the background.
   * - The title is the name of the session, and the description is the agent's answer. Later turns add commits and change neither text.
   */
  @summary("Connects a service")
  @put
  @route("/{integration}")
  @permission(Permission.integrationManage)
  @stepUp
  @namesMembers("strangers")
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
  delete(@path integration: IntegrationName, ...VersionedRequest, ...IdempotentRequest): Deleted | Problem;
}
