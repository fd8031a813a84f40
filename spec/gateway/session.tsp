using Protocol;

namespace Diminuendo;

/** Status of a session. Each change is reported by one `session_state` event. */
@states
enum SessionStatus {
  /** No agent is running. Status of new sessions, and of sessions whose agent was running when the gateway restarted. */
  inactive,

  /** The agent is starting. */
  @live activating,

  /** The agent is running and idle. */
  @live ready,

  /** A turn is running. */
  @live running,

  /** The running turn waits for a user to answer a question or permission request. */
  @live waiting,

  /** The agent is shutting down. */
  @live deactivating,

  /** The agent failed or could not be started. The next turn starts it again. */
  error,
}

@@moves(SessionStatus.inactive, SessionStatus.activating);
@@moves(SessionStatus.activating, SessionStatus.ready, SessionStatus.error, SessionStatus.inactive);
@@moves(SessionStatus.ready, SessionStatus.running, SessionStatus.deactivating, SessionStatus.inactive, SessionStatus.error);
@@moves(SessionStatus.running, SessionStatus.ready, SessionStatus.waiting, SessionStatus.error, SessionStatus.deactivating);
@@moves(SessionStatus.waiting, SessionStatus.running, SessionStatus.ready, SessionStatus.error, SessionStatus.deactivating);
@@moves(SessionStatus.deactivating, SessionStatus.inactive, SessionStatus.error);
@@moves(SessionStatus.error, SessionStatus.inactive, SessionStatus.activating, SessionStatus.deactivating);

/** A cost in a currency. */
model Cost {
  /** Amount of money or credits. */
  amount: Decimal;

  /** ISO 4217 currency code, or `credits`. */
  @minLength(1)
  @maxLength(16)
  currency: string;
}

/** Total usage of a session. Failed turns are not included; `GET /api/v1/billing/usage` includes them. */
model SessionUsage {
  /** Input tokens of all turns. */
  inputTokens: Count;

  /** Output tokens of all turns. */
  outputTokens: Count;

  /**
   * Cost of all turns in the currency of the first turn that reported a cost; costs in other currencies are not
   * included. Null until a turn reports a cost.
   */
  cost: Cost | null;
}

/** Usage of a turn as reported by the agent. */
model TurnUsage {
  /** Input tokens, including cached ones; 0 if the agent reported none. */
  inputTokens: Count;

  /** Output tokens, including those of the agent's reasoning; 0 if the agent reported none. */
  outputTokens: Count;

  /** Number of the input tokens that the model provider read from its cache. Absent if the agent does not report it. */
  cachedInputTokens?: Count;

  /** Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none. */
  cacheWriteTokens?: Count;

  /**
   * Usage by model. Absent if the agent does not report it. May add up to more than the totals: some agents report the
   * requests of their subagents only here.
   */
  @maxItems(50)
  models?: ModelUsage[];

  /** Cost of the turn. Absent if the agent reported none. */
  cost?: Cost;

  /**
   * True if the key proxy has counted the tokens in the provider's responses. False if it has counted only those of commands, in addition
   * to the agent's report. Absent if the agent has reported all of them.
   */
  meteredByProxy?: boolean;

  /** Credits that the turn was charged. Absent if it is not charged. */
  credits?: Decimal;

  /** Price of a turn that is not charged because the tenant was never granted credits. It counts against budgets and `maxCost`. */
  unchargedCredits?: Decimal;
}

/** Tokens that a turn has used with one model. */
model ModelUsage {
  /** Name of the model, as the agent reports it. */
  @minLength(1)
  @maxLength(200)
  `model`: string;

  /** Input tokens, including cached ones. */
  inputTokens: Count;

  /** Output tokens, including those of reasoning. */
  outputTokens: Count;

  /** Number of the input tokens that were read from a cache. Absent if the agent does not report it. */
  cachedInputTokens?: Count;

  /** Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none. */
  cacheWriteTokens?: Count;

  /** Credits that these tokens were charged. Absent if they were not charged by themselves. */
  credits?: Decimal;

  /** Price of these tokens in a turn that is not charged. Absent if they have no price by themselves. */
  unchargedCredits?: Decimal;
}

/** Owner of a repository at GitHub: a user or an organization. */
@minLength(1)
@maxLength(100)
@pattern("^[A-Za-z0-9][A-Za-z0-9_-]*$")
scalar RepositoryOwner extends string;

/** Name of a repository at GitHub. */
@minLength(1)
@maxLength(100)
@pattern("^(?!\\.\\.?$)[A-Za-z0-9._-]+$")
scalar RepositoryName extends string;

/** Name of a branch or tag. */
@minLength(1)
@maxLength(250)
@pattern("^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$")
scalar GitReference extends string;

/**
 * A repository at GitHub, as a short form of a `SourceReference`.
 *
 * The gateway looks it up through the tenant's GitHub integration, and registers it unless it is registered. That needs no
 * `integration:manage`. The new repository is named `owner/name`, has no credential and no commands, and is not trusted. The request fails
 * with `INTEGRATION_NOT_CONNECTED` if GitHub is not connected, with `NOT_FOUND` if the repository or `ref` does not exist, and with
 * `CONFLICT` if the tenant cannot register more `repositories`.
 *
 * If the owner has renamed a registered repository, naming it by its former name updates its location.
 *
 * A project or an import can name a repository before GitHub is connected. Its location then has the server `github.invalid`, until it is
 * used with a connection.
 */
model RepositoryReference {
  owner: RepositoryOwner;
  name: RepositoryName;

  /** Branch or tag to check out. By default the repository's default branch. */
  ref?: GitReference;
}

/** Instructions that the agent of a session receives. */
@minLength(1)
@maxLength(20000)
scalar SessionInstructions extends string;

/** Audience of a session. */
enum SessionVisibility {
  /** All members of the tenant who have `session:read`. */
  tenant,

  /** Its creator and its `members`. For all others, requests fail as if it did not exist. */
  private,
}

/** Users who are invited to a private session. */
@maxItems(100)
model SessionMembers is UserId[];

/** A conversation with one agent in one workspace. */
model Session {
  id: SessionId;

  /** Display name of the session. */
  name: SessionName;

  agentType: AgentType;
  status: SessionStatus;

  /** Project that the session belongs to; null if it belongs to none. */
  projectId: ProjectId | null;

  /** Custom data of the client. The gateway only stores it. */
  metadata: Record<unknown>;

  /** Instructions that the session was created with. Absent if it has none. */
  instructions?: SessionInstructions;

  /** Limits that an automation has set for the session. Absent if it has none. */
  restrictions?: SessionRestrictions;

  /** True if the session is archived. It then accepts no turns. */
  archived: boolean;

  /** Creation time. */
  createdAt: Instant;

  /**
   * Time of the last change to the session or of the last event in its log, whichever is later. A `session_state` with
   * `deactivating` or `inactive`, `sandbox.removed`, `checkpoint.created`, `files_unstored` and `files_stored` do not count, so sessions
   * keep their order when the gateway restarts or somebody reads their changes. Archiving by a retention policy does not count either.
   */
  updatedAt: Instant;

  /** `seq` of the newest event of the log; 0 if the log is empty. */
  lastSeq: Count;

  /** User who created the session. */
  createdBy: UserId;

  /** Audience of the session. Absent if it is `tenant`. */
  visibility?: SessionVisibility;

  /** Users who are invited. Absent if there are none. */
  members?: SessionMembers;

  /**
   * Session whose comparison or review has created this one; absent for other sessions. As long as that session exists, an attempt has
   * its audience, or a part of it if the attempt was restricted separately.
   */
  attemptOf?: SessionId;

  /**
   * True for a private session whose creator sees it only if they are among `members`; absent otherwise. They were removed from the tenant,
   * or have lost access to the session `attemptOf`.
   */
  excludesCreator?: boolean;

  usage: SessionUsage;

  /**
   * Absolute path of the folder on the client's machine for which the session was opened over `/acp`. Absent if it was
   * opened for none.
   */
  cwd?: string;

  /**
   * True if the workspace is the folder `cwd` itself, which is the project of an editor on the gateway's machine; absent otherwise.
   * Deleting the session leaves that folder as it is. A fork or an import has its own workspace.
   */
  inPlace?: boolean;

  /**
   * Ignored folders of the original session that its fork lacks, wholly or in part, at most `rewindPreviewPaths`. Only the response to a
   * fork has this field, and only if there are any.
   */
  missingFolders?: WorkspacePath[];

  /** Registered repository that is in the workspace. Absent if the session began without one. */
  source?: SessionSource;

  /** Size of the changes against the merge base, as of the newest checkpoint. Absent if there is none. */
  changes?: ChangeTotals;

  /** The newest pull request of the session, as the gateway has seen it last. Absent if it has none. */
  pullRequest?: SessionPullRequest;

  /**
   * True once the session has used a personal key or sign-in of its creator; absent before. Requests that direct its agent then fail with
   * `FORBIDDEN` for other members, API keys and automations. They can still read, stop, fork, archive and delete it.
   */
  isPersonal?: boolean;

  /** True while changes to its files are only on one disk; absent otherwise. See `files_unstored`. Lists of sessions may omit it. */
  hasUnstoredFiles?: boolean;

  /** True while its agent is open in a terminal; absent otherwise. It then accepts no turns. */
  isInTerminal?: boolean;

  /**
   * Failure of the latest turn, until the next one starts or the session is rewound; absent otherwise. It outlasts restarts of the gateway.
   * A fork or an import begins without one.
   */
  failure?: FailedTurn;

  /** State of the review that is running for the session. Absent if none is running. */
  reviewState?: ReviewState;

  /** The latest landing of the session. Absent if it has none. */
  landing?: LandingStatus;
}
