// Generated from spec/common/limits.tsp by `npm run generate`. Do not edit.

export const LIMITS = {
  /** Maximum size of a WebSocket frame or JSON body from an authenticated client. Leaves room for images in prompts. In bytes. */
  frameBytes: 16777216,
  /** Maximum size of a WebSocket frame or JSON body from a client that has not authenticated, also on `/acp`. In bytes. */
  unauthenticatedFrameBytes: 1048576,
  /** Maximum nesting depth of arrays and objects in JSON. In levels. */
  jsonDepth: 64,
  /** Maximum number of array items and object members in a frame or JSON body. An empty array or object counts as having one. In values. */
  jsonValues: 100000,
  /** Maximum number of array items and object members in a body of SCIM or a webhook, a message of an agent, or a request of an agent to a model. In values. */
  bulkJsonValues: 250000,
  /** Maximum number of lines of a file whose diff is shown. In lines. */
  diffLines: 100000,
  /** Maximum number of messages on a connection within `messageWindow`, including `ping`. In messages. */
  messagesPerWindow: 60,
  /** Length of the sliding window for `messagesPerWindow` and `acpSessionCallsPerWindow`. In ms. */
  messageWindow: 10000,
  /** Number of consecutive rate-limited windows after which a connection is closed with `FLOODING`. In windows. */
  limitedWindowsBeforeClose: 5,
  /** Time within which a new connection must authenticate. In ms. */
  authenticateTimeout: 10000,
  /**
   * Maximum number of failed authentication attempts from one address within `authenticationWindow`. Further failures are
   * `AUTH_RATE_LIMITED`. Valid tokens pass regardless and do not count, because many users may share an address. In attempts.
   */
  authenticationAttempts: 10,
  /** Length of the sliding window for `authenticationAttempts`. In ms. */
  authenticationWindow: 60000,
  /** Maximum number of sessions that a connection can join at the same time. In sessions. */
  joinedSessions: 1000,
  /** Maximum length of an error's `message`. In code points. */
  errorMessageLength: 500,
  /** Maximum number of queued turns in a session. The running turn is not counted. In turns. */
  queuedTurns: 20,
  /** Maximum CPU time for compiling an `outputSchema` or the schema of a room's event, and checking one value against it. In ms. */
  schemaCheckTime: 2000,
  /** Interval between heartbeats. In ms. */
  heartbeatInterval: 30000,
  /** Time without any frame or pong from the client after which a connection is closed. In ms. */
  silenceTimeout: 75000,
  /** Maximum time for which an agent's text is buffered before it is sent as a `text_delta`. The first piece after a pause is sent at once. In ms. */
  coalesceTime: 50,
  /** Amount of buffered text that is sent as a `text_delta` without waiting for `coalesceTime`. In bytes. */
  coalesceBytes: 4096,
  /** Minimum time between two events of a progress bar: output that redraws its lines, or a tool call that replaces the same fields. In ms. */
  redrawTime: 100,
  /** Maximum size of the send buffer of a connection. A connection that exceeds it is closed with `SLOW_CONSUMER`. In bytes. */
  sendBufferBytes: 8388608,
  /** Maximum duration of a graceful shutdown of the gateway. In ms. */
  shutdownTime: 10000,
  /** Time that clients should wait before they reconnect after `server_shutdown`. In ms. */
  reconnectAfterShutdown: 1000,
  /** Maximum number of SQLite databases that are open at the same time. In databases. */
  openDatabases: 500,
  /** Maximum size of a file whose content can be read. Encoded as base64, such a file still fits into `sendBufferBytes`. In bytes. */
  fileBytes: 4194304,
  /** Maximum size of a PDF, Word or Excel file whose text is extracted for model agents and search. In bytes. */
  documentBytes: 33554432,
  /** Maximum length of the text that is extracted from a document. In characters. */
  documentTextLength: 4194304,
  /** Maximum CPU time for extracting the text of a document. In ms. */
  documentTime: 15000,
  /** Maximum memory for extracting the text of a document. In bytes. */
  documentMemory: 268435456,
  /** Maximum size of an uploaded file. In bytes. */
  uploadBytes: 1073741824,
  /** Maximum total size of the files in one form. In bytes. */
  uploadFormBytes: 2147483648,
  /** Maximum size of a resumable upload that is the archive of an import. In bytes. */
  importUploadBytes: 53687091200,
  /** Time after its last data at which an unfinished resumable upload is discarded. In ms. */
  resumableUploadTime: 86400000,
  /** Time for which a deleted file can be restored. In ms. */
  deletedFileTime: 604800000,
  /** Maximum number of files in an upload. In files. */
  uploadedFiles: 20,
  /** Time after its upload at which a draft that no prompt has used is deleted, and an import archive is removed. Checked once a day. In ms. */
  unusedUploadTime: 604800000,
  /** Maximum size of a skill as a ZIP archive. In bytes. */
  skillBytes: 10485760,
  /** Maximum total size of the files of a skill. In bytes. */
  skillUnpackedBytes: 52428800,
  /** Maximum number of files of a skill. In files. */
  skillFiles: 500,
  /** Maximum size of the `SKILL.md` of a skill. In bytes. */
  skillTextBytes: 1048576,
  /** Maximum CPU time for reading a skill and its header. In ms. */
  skillCheckTime: 3000,
  /** Maximum size of a file whose versions are stored. For larger files, only size and hash are recorded. In bytes. */
  iterationBytes: 104857600,
  /** Maximum number of files in a workspace that are checked for changes. In a repository, unchanged files of its checkpoints do not count. In files. */
  workspaceFiles: 20000,
  /** Maximum number of files and folders of a workspace or repository that a search by path covers. In files. */
  searchedPaths: 200000,
  /** Maximum number of results of a search by path. In matches. */
  pathMatches: 50,
  /** Maximum total size of the file versions stored for one turn. `files_skipped` reports the files beyond it. In bytes. */
  turnVersionBytes: 2147483648,
  /** Maximum number of files in ignored folders that are stored before a turn, for a rewind. A folder with more entries is not stored. In entries. */
  ignoredFiles: 1000,
  /** Maximum total size of the files in ignored folders that are stored before a turn. The smallest files of a folder come first. In bytes. */
  ignoredBytes: 16777216,
  /** Maximum number of paths in a `session_rewound`. In entries. */
  rewindPaths: 20,
  /** Maximum size of the `changedPaths` of a `checkpoint.created`. In bytes. */
  changedPathsBytes: 65536,
  /** Maximum number of paths in each list of the preview of a rewind. In entries. */
  rewindPreviewPaths: 1000,
  /** Maximum number of commits in the preview of a rewind. In entries. */
  rewindPreviewCommits: 100,
  /** Maximum number of entries in a `file_list`. In entries. */
  listedFiles: 5000,
  /** Maximum size of an event. Of longer output of an agent, a text keeps both ends and a diff keeps its changes. Notes mark the gaps. In bytes. */
  eventBytes: 1048576,
  /** Maximum total size of the events in an `events` reply. The reply may therefore contain fewer than `limit` events. In bytes. */
  eventsPageBytes: 4194304,
  /**
   * Maximum total size of the items in a `history`, `file_list`, `file_history` or `member_list` reply, which may therefore
   * contain fewer items than requested. Larger preferences or settings cannot be read as a whole. In bytes.
   */
  listBytes: 4194304,
  /** Maximum total size of the events of one turn. A turn that exceeds it fails with `AGENT_FAILED`. In bytes. */
  turnBytes: 268435456,
  /** Maximum rate at which the output of an agent is read. Faster agents are throttled. In bytes/s. */
  agentOutputRate: 16777216,
  /**
   * Maximum length of a line that an agent writes to its standard output. A longer report of a tool call is shortened, up to `turnBytes`.
   * Any other longer line fails the turn. In bytes.
   */
  agentLineBytes: 16777216,
  /** Maximum number of registered repositories of a tenant. In repositories. */
  repositories: 200,
  /** Time for cloning the repository of a session. In ms. */
  cloneTimeout: 300000,
  /** Maximum size of a cloned repository with its history. In bytes. */
  cloneBytes: 2147483648,
  /** Time for the set-up command of a repository. In ms. */
  setupTimeout: 1800000,
  /** Size to which each cache of packages is reduced once a day. In bytes. */
  packageCacheBytes: 10737418240,
  /** Replaces `packageCacheBytes` while the disk is low. In bytes. */
  packageCacheBytesOnLowDisk: 1073741824,
  /** Time without use after which a workspace is reduced to what cannot be rebuilt. In ms. */
  workspaceIdle: 604800000,
  /** Replaces `workspaceIdle` while the disk is low, and for an archived session whose files were restored. In ms. */
  workspaceIdleOnLowDisk: 900000,
  /** Maximum length of the output of a set-up command. Of a longer one, the start and the end are kept. In characters. */
  setupOutput: 262144,
  /** Maximum number of files that `copyFiles` gives to a clone. In files. */
  copiedFiles: 1000,
  /** Maximum total size of the files that `copyFiles` gives to a clone. In bytes. */
  copiedBytes: 104857600,
  /** Maximum size of a file that a checkpoint stores, unless the file is staged or committed. In bytes. */
  checkpointFileBytes: 104857600,
  /** Maximum size of the new content of a checkpoint, compressed. In bytes. */
  checkpointBytes: 2147483648,
  /** Time for taking a checkpoint. In ms. */
  checkpointTimeout: 120000,
  /** Time for a commit of a user, including the hooks of the repository. In ms. */
  commitTimeout: 300000,
  /** Time within which an agent must start. The agent catalogue can override it with `startMs`. In ms. */
  agentStartTimeout: 120000,
  /** Time within which the gateway must install an agent program. It does not count towards `agentStartTimeout`. In ms. */
  programInstallTimeout: 900000,
  /** Time within which the sign-in of an agent must be completed. In ms. */
  agentSignInTimeout: 600000,
  /** Maximum number of personal credentials of a member. In credentials. */
  personalCredentials: 100,
  /** Maximum number of permission rules of a member. A further one replaces the oldest. In rules. */
  permissionRules: 500,
  /** Maximum number of host grants of a session, and of all repositories of a tenant together. In grants. */
  hostGrants: 500,
  /**
   * Maximum amount of earlier conversation that is added to the first prompt of an agent that does not know the session. The
   * newest messages are included first, and only whole ones, unless the newest message alone exceeds the limit. In bytes.
   */
  retoldBytes: 262144,
  /**
   * Time without output after which a turn ends once its agent has responded to the prompt, because some agents send text
   * after their response. For an agent that sent nothing after its previous response, the time is 10 ms. In ms.
   */
  lastWordsQuiet: 100,
  /**
   * Maximum time that a turn stays open after its agent has responded to the prompt, even with open tool calls. Open questions
   * extend it. In ms.
   */
  lastWordsTime: 1000,
  /**
   * Time without output after which a turn started by the agent itself ends, if no tool call or request is open, and the agent does not
   * report that it works. In ms.
   */
  unpromptedQuiet: 1000,
  /**
   * Maximum time that a turn started by the agent itself stays open for a tool call without output. While another turn is
   * queued, also the maximum time for an unanswered request. In ms.
   */
  unpromptedHold: 60000,
  /**
   * Time without output from the agent after which a turn fails. Time spent waiting for a user's answer does not count. An answer
   * of a model through the key proxy counts as output. The agent catalogue can override it with `silenceMs`. In ms.
   */
  agentSilence: 600000,
  /** Number of tokens that a model can process in one request, unless the agent catalogue sets `contextTokens`. In tokens. */
  modelContext: 128000,
  /** Maximum length of an answer of an `anthropic` model, unless the agent catalogue sets `outputTokens`. In tokens. */
  modelOutput: 32000,
  /** Time for which a model agent retries a request while the model's endpoint is overloaded or limits the rate of requests. In ms. */
  modelRetryTime: 600000,
  /** Time within which an agent must end a turn that is being stopped. After that, the agent is killed. In ms. */
  agentStopTimeout: 5000,
  /** Time within which an agent must end its turn when the gateway shuts down. After that, the agent is killed. In ms. */
  agentShutdownTimeout: 2000,
  /**
   * Time without a turn after which an agent is shut down and its session becomes `inactive`. The agent catalogue can override it with
   * `idleMs`. In ms.
   */
  agentIdle: 600000,
  /** Time after the last request for a prepared session at which it is discarded. In ms. */
  preparedSessionLifetime: 180000,
  /**
   * Maximum time by which the background work of an agent program, such as a running command, delays its shutdown after `agentIdle`. The
   * agent catalogue can override it with `backgroundMs`. In ms.
   */
  agentBackground: 7200000,
  /**
   * Maximum time after the end of its turn for which a command or sub-agent in the background counts as pending, so that a server does not
   * delay reviews, automations and notifications for ever. A lower `backgroundMs` in the agent catalogue replaces it. In ms.
   */
  backgroundWait: 900000,
  /** Maximum time that guidance waits for a running tool call, if it has to interrupt the agent. In ms. */
  guidanceHold: 300000,
  /** Time for which the agents of a gateway that was killed wait for another one. In ms. */
  agentHostWait: 900000,
  /** Maximum number of API keys of a member. In keys. */
  apiKeys: 100,
  /** Maximum number of applications that a person has allowed by OAuth. A further one replaces the least recently used. In applications. */
  applications: 30,
  /** Maximum length of the ID of an OAuth client. That of a registered client contains its name and its redirect URIs. In characters. */
  oauthClientIdLength: 2000,
  /** Maximum size of the result of an MCP tool, as JSON. Whatever it contains, it fits the 25,000 tokens that common clients accept. In bytes. */
  mcpResultBytes: 24576,
  /** Longest period of a retention policy. In days. */
  retentionDays: 3650,
  /** Maximum number of automations of a tenant. In automations. */
  automations: 1000,
  /** Number of failed runs in a row that pause an automation without `maxFailures`. In runs. */
  automationFailures: 5,
  /** Maximum number of times that the gateway repeats a run whose provider is overloaded. In runs. */
  automationRetries: 5,
  /** Maximum number of rooms of a tenant, without predefined ones and inboxes. In rooms. */
  rooms: 10000,
  /** Maximum number of rooms that a user can create within an hour, unless the operator sets `ROOMS_PER_HOUR`. In rooms. */
  roomsPerHour: 100,
  /** Maximum number of rooms that a connection can join at the same time. In rooms. */
  joinedRooms: 1000,
  /** Maximum number of `write_process` and `resize_process` messages on a connection within `messageWindow`. In messages. */
  processInputsPerWindow: 2000,
  /** Maximum number of users who are invited to a session. In users. */
  sessionMembers: 100,
  /** Maximum number of processes of a session. A new one replaces the oldest that has exited. In processes. */
  sessionProcesses: 8,
  /** Maximum number of running processes in all sessions of a tenant, on each gateway. In processes. */
  tenantProcesses: 64,
  /** Time without a job, output, an attached connection or a turn after which the terminals of a session close. In ms. */
  processIdle: 1800000,
  /** Interval at which the terminal interface of an agent is checked. It ends after one without output and without a client. In ms. */
  agentTerminalIdle: 30000,
  /** Maximum rate at which the output of a process is read. A faster process blocks. In bytes/s. */
  processOutputRate: 1048576,
  /** Amount of unread input from which `write_process` is rejected. In bytes. */
  processInputBytes: 1048576,
  /** Maximum number of lines above the screen in the snapshot of a terminal. It has fewer if it would exceed `eventBytes`. In lines. */
  processScrollback: 2000,
  /** Maximum number of listening ports that are reported for a session. The lowest ones are. In ports. */
  sessionPorts: 32,
  /** Time in which the link to a preview has to be opened. In ms. */
  previewLink: 60000,
  /** Time for which a browser can use a preview after it has opened the link. In ms. */
  previewAccess: 43200000,
  /** Maximum number of open requests and WebSockets in the previews of a session. Further ones get status 503. In connections. */
  previewConnections: 512,
  /** Maximum number of events that a connection can send to rooms within `messageWindow`. Droppable events count separately. In events. */
  triggersPerWindow: 600,
  /** Maximum number of events that a visitor can send to rooms within `messageWindow`, on all connections and over REST together. Droppable ones count towards `triggersPerWindow` instead. In events. */
  visitorEventsPerWindow: 300,
  /** Maximum number of connections and streams with which a visitor can be in a room. Further joins fail with `RATE_LIMITED`. In connections. */
  visitorConnections: 20,
  /** Maximum number of REST requests of a visitor in a minute. In requests. */
  visitorRequestsPerMinute: 120,
  /** Maximum size of a room token. Its rooms can take about 5,000 bytes as JSON. In bytes. */
  roomTokenBytes: 7680,
  /** Maximum size of the `data` of a room's event as JSON. In bytes. */
  roomDataBytes: 65536,
  /** Maximum size of the `meta` of a room's event as JSON. In bytes. */
  roomMetaBytes: 4096,
  /** Time for which a room keeps all its events, including those without `history`. A room with very many events keeps them shorter. In ms. */
  roomRetention: 120000,
  /** Maximum size of the events that a room keeps beyond `roomRetention`. The oldest ones are removed first, whatever `history` says. In bytes. */
  roomHistoryBytes: 67108864,
  /** Time for which people stay in a room after their last connection was lost. In ms. */
  roomAbsence: 10000,
  /** Maximum number of people in a room whose IDs are sent to its clients. In people. */
  roomNamedPeople: 200,
  /** Maximum number of events that wait for the next turn of an agent in a room. Older ones are dropped. In events. */
  roomAgentEvents: 50,
  /** Minimum time between the starts of two turns of an agent in a room. In ms. */
  roomAgentInterval: 1000,
  /** Time after which the turn of an agent in a room is stopped. In ms. */
  roomAgentTurn: 600000,
  /** Time after which a single sign-on ends, unless the tenant sets a shorter one. In ms. */
  singleSignOnAge: 2592000000,
  /** Maximum number of users that the directory of a single sign-on provider can create by SCIM. In users. */
  directoryUsers: 50000,
  /** Maximum number of groups that the directory of a single sign-on provider can create by SCIM. In groups. */
  directoryGroups: 5000,
  /** Maximum size of a user or group in SCIM as JSON, without the members of the group. In bytes. */
  directoryEntryBytes: 16384,
  /** Maximum size of the body of a SCIM request. In bytes. */
  scimBodyBytes: 4194304,
  /** Maximum number of users or groups in a page of a SCIM list. In items. */
  scimPage: 200,
  /** Maximum length of a `userName`, an `externalId` and the `displayName` of a group in SCIM. In characters. */
  scimNameLength: 512,
  /** Maximum length of a SCIM filter. In characters. */
  scimFilterLength: 2000,
  /** Maximum number of operations in a `PATCH` request of SCIM. Fewer are accepted for groups of more than about 1,500 users. In operations. */
  scimOperations: 1000,
  /** Maximum number of requests with one SCIM token in a minute. Further ones get the status 429 with `Retry-After`. In requests. */
  scimRequestsPerMinute: 12000,
  /** Maximum number of custom roles of a tenant. In roles. */
  ownRoles: 100,
  /** Maximum number of members with individual spending limits. In members. */
  memberLimits: 1000,
  /** Maximum number of entries in an exported or imported archive, and of the folders that an import creates. In entries. */
  archiveEntries: 500000,
  /** Maximum size of an entry of an archive before compression. In bytes. */
  archiveEntryBytes: 4000000000,
  /** Maximum total size of the entries of an archive before compression. In bytes. */
  archiveBytes: 53687091200,
  /** Maximum factor by which an archive, or one of its entries, exceeds its compressed size. Applies above 1 MiB. In times. */
  archiveRatio: 200,
  /** Maximum number of sessions or conversations in an archive, and of the lines in each of its other lists. In items. */
  archiveItems: 100000,
  /** Maximum size of a conversation of another product as JSON, and of an archive's list of settings, files or other items. In bytes. */
  archiveJsonBytes: 67108864,
  /** Maximum number of JSON values in such a conversation or list, in a manifest, and in the description of a session. In values. */
  archiveJsonValues: 4000000,
  /** Maximum size of the logs of one session of Claude Code or Codex after decompression, including those of its sub-agents. In bytes. */
  agentLogBytes: 1073741824,
  /** Maximum number of archives within an export of another product. Together they must keep the limits of one archive. In archives. */
  nestedArchives: 100,
  /** Maximum nesting depth of archives within an export of another product. In levels. */
  nestedArchiveDepth: 2,
  /** Maximum number of archives that are kept for a member. A further export removes the oldest one. In archives. */
  keptExports: 3,
  /** Time for which the archive of an export is kept. In ms. */
  exportTime: 604800000,
  /** Maximum number of exports and imports of a member that have not ended. In jobs. */
  openTransfers: 10,
  /** Maximum number of problems that are stored for an export or import. Further ones are only counted. In problems. */
  transferProblems: 10000,
  /** Maximum number of webhooks of a tenant. In webhooks. */
  webhooks: 100,
  /** Maximum number of invitations to a tenant that can be accepted. In invitations. */
  openInvitations: 1000,
  /** Maximum age of a sign-in for actions that fail with `STEP_UP_REQUIRED` otherwise. In ms. */
  stepUpTime: 900000,
  /** Time for which the response to a request with an `Idempotency-Key` is stored. In ms. */
  idempotencyTime: 86400000,
  /** Maximum number of matches that a search ranks and counts. In matches. */
  searchMatches: 1000,
  /** Length of the first part of a file that is searched. A longer message is searched in parts of this length. In characters. */
  searchTextLength: 100000,
  /** Length of the output of a tool call that is searched, beside problems: of a longer one, the last, first and most unusual lines. In characters. */
  searchOutputLength: 2000,
  /** Length of the lines with errors and warnings that are searched in the output of a tool call. In characters. */
  searchProblemLength: 30000,
  /** Maximum number of entries in the token cache. In tokens. */
  tokenCacheSize: 10000,
  /** Maximum time for which a verified token is cached. In ms. */
  tokenCacheTime: 300000,
  /** Maximum size of a message on `/acp`. Leaves room for images in prompts. In bytes. */
  acpFrameBytes: 16777216,
  /**
   * Maximum number of pending calls on an `/acp` connection, without prompts. Beyond it, the gateway stops reading from the
   * connection. In calls.
   */
  acpPendingCalls: 256,
  /**
   * Maximum number of calls on an `/acp` connection within `messageWindow` that create a session, run a turn or start an agent.
   * Further calls fail with `RATE_LIMITED`. In calls.
   */
  acpSessionCallsPerWindow: 60,
  /** Maximum size, as JSON, of the MCP servers that a client passes for a session. In bytes. */
  mcpServersBytes: 262144,
  /** Maximum number of MCP servers that are set for one session, for one agent of a tenant, or for a tenant. In servers. */
  mcpServers: 20,
  /** Maximum number of agents that a tenant adds. In agents. */
  tenantAgents: 100,
  /** Minimum number of attempts in a comparison. In attempts. */
  minComparisonAttempts: 2,
  /** Maximum number of attempts in a comparison. In attempts. */
  comparisonAttempts: 4,
  /** Maximum length of the test file of a finding. In characters. */
  findingTest: 16000,
  /** Maximum time limit that a repository can set for a test run. In ms. */
  testTimeLimit: 3600000,
  /** Time without a request or an open stream after which an `/acp` connection over HTTP is closed. In ms. */
  acpHttpIdle: 60000,
  /** Time for which a link can pair a device. In ms. */
  pairingTime: 300000,
  /** Maximum number of configuration subscriptions of a connection. In subscriptions. */
  configSubscriptions: 1000,
  /** Maximum number of keys that one PATCH of preferences or settings can change. In keys. */
  configPatchKeys: 100,
  /** Time within which the configuration store must respond. In ms. */
  configTimeout: 5000,
} as const;
