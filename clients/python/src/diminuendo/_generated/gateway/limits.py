# Generated from spec/common/limits.tsp by `npm run generate`. Do not edit.

"""Limits of the protocol."""

from typing import Final

FRAME_BYTES: Final = 16777216
"""Maximum size of a WebSocket frame or JSON body from an authenticated client. Leaves room for images in prompts. In bytes."""

UNAUTHENTICATED_FRAME_BYTES: Final = 1048576
"""Maximum size of a WebSocket frame or JSON body from a client that has not authenticated, also on `/acp`. In bytes."""

JSON_DEPTH: Final = 64
"""Maximum nesting depth of arrays and objects in JSON. In levels."""

JSON_VALUES: Final = 100000
"""Maximum number of array items and object members in a frame or JSON body. An empty array or object counts as having one. In values."""

BULK_JSON_VALUES: Final = 250000
"""Maximum number of array items and object members in a body of SCIM or a webhook, a message of an agent, or a request of an agent to a model. In values."""

DIFF_LINES: Final = 100000
"""Maximum number of lines of a file whose diff is shown. In lines."""

MESSAGES_PER_WINDOW: Final = 60
"""Maximum number of messages on a connection within `messageWindow`, including `ping`. In messages."""

MESSAGE_WINDOW: Final = 10000
"""Length of the sliding window for `messagesPerWindow` and `acpSessionCallsPerWindow`. In ms."""

LIMITED_WINDOWS_BEFORE_CLOSE: Final = 5
"""Number of consecutive rate-limited windows after which a connection is closed with `FLOODING`. In windows."""

AUTHENTICATE_TIMEOUT: Final = 10000
"""Time within which a new connection must authenticate. In ms."""

AUTHENTICATION_ATTEMPTS: Final = 10
"""Maximum number of failed authentication attempts from one address within `authenticationWindow`. Further failures are
`AUTH_RATE_LIMITED`. Valid tokens pass regardless and do not count, because many users may share an address. In attempts.
"""

AUTHENTICATION_WINDOW: Final = 60000
"""Length of the sliding window for `authenticationAttempts`. In ms."""

JOINED_SESSIONS: Final = 1000
"""Maximum number of sessions that a connection can join at the same time. In sessions."""

ERROR_MESSAGE_LENGTH: Final = 500
"""Maximum length of an error's `message`. In code points."""

QUEUED_TURNS: Final = 20
"""Maximum number of queued turns in a session. The running turn is not counted. In turns."""

SCHEMA_CHECK_TIME: Final = 2000
"""Maximum CPU time for compiling an `outputSchema` or the schema of a room's event, and checking one value against it. In ms."""

HEARTBEAT_INTERVAL: Final = 30000
"""Interval between heartbeats. In ms."""

SILENCE_TIMEOUT: Final = 75000
"""Time without any frame or pong from the client after which a connection is closed. In ms."""

COALESCE_TIME: Final = 50
"""Maximum time for which an agent's text is buffered before it is sent as a `text_delta`. The first piece after a pause is sent at once. In ms."""

COALESCE_BYTES: Final = 4096
"""Amount of buffered text that is sent as a `text_delta` without waiting for `coalesceTime`. In bytes."""

REDRAW_TIME: Final = 100
"""Minimum time between two events of a progress bar: output that redraws its lines, or a tool call that replaces the same fields. In ms."""

SEND_BUFFER_BYTES: Final = 8388608
"""Maximum size of the send buffer of a connection. A connection that exceeds it is closed with `SLOW_CONSUMER`. In bytes."""

SHUTDOWN_TIME: Final = 10000
"""Maximum duration of a graceful shutdown of the gateway. In ms."""

RECONNECT_AFTER_SHUTDOWN: Final = 1000
"""Time that clients should wait before they reconnect after `server_shutdown`. In ms."""

OPEN_DATABASES: Final = 500
"""Maximum number of SQLite databases that are open at the same time. In databases."""

FILE_BYTES: Final = 4194304
"""Maximum size of a file whose content can be read. Encoded as base64, such a file still fits into `sendBufferBytes`. In bytes."""

DOCUMENT_BYTES: Final = 33554432
"""Maximum size of a PDF, Word or Excel file whose text is extracted for model agents and search. In bytes."""

DOCUMENT_TEXT_LENGTH: Final = 4194304
"""Maximum length of the text that is extracted from a document. In characters."""

DOCUMENT_TIME: Final = 15000
"""Maximum CPU time for extracting the text of a document. In ms."""

DOCUMENT_MEMORY: Final = 268435456
"""Maximum memory for extracting the text of a document. In bytes."""

UPLOAD_BYTES: Final = 1073741824
"""Maximum size of an uploaded file. In bytes."""

UPLOAD_FORM_BYTES: Final = 2147483648
"""Maximum total size of the files in one form. In bytes."""

IMPORT_UPLOAD_BYTES: Final = 53687091200
"""Maximum size of a resumable upload that is the archive of an import. In bytes."""

RESUMABLE_UPLOAD_TIME: Final = 86400000
"""Time after its last data at which an unfinished resumable upload is discarded. In ms."""

DELETED_FILE_TIME: Final = 604800000
"""Time for which a deleted file can be restored. In ms."""

UPLOADED_FILES: Final = 20
"""Maximum number of files in an upload. In files."""

UNUSED_UPLOAD_TIME: Final = 604800000
"""Time after its upload at which a draft that no prompt has used is deleted, and an import archive is removed. Checked once a day. In ms."""

SKILL_BYTES: Final = 10485760
"""Maximum size of a skill as a ZIP archive. In bytes."""

SKILL_UNPACKED_BYTES: Final = 52428800
"""Maximum total size of the files of a skill. In bytes."""

SKILL_FILES: Final = 500
"""Maximum number of files of a skill. In files."""

SKILL_TEXT_BYTES: Final = 1048576
"""Maximum size of the `SKILL.md` of a skill. In bytes."""

SKILL_CHECK_TIME: Final = 3000
"""Maximum CPU time for reading a skill and its header. In ms."""

ITERATION_BYTES: Final = 104857600
"""Maximum size of a file whose versions are stored. For larger files, only size and hash are recorded. In bytes."""

WORKSPACE_FILES: Final = 20000
"""Maximum number of files in a workspace that are checked for changes. In a repository, unchanged files of its checkpoints do not count. In files."""

SEARCHED_PATHS: Final = 200000
"""Maximum number of files and folders of a workspace or repository that a search by path covers. In files."""

PATH_MATCHES: Final = 50
"""Maximum number of results of a search by path. In matches."""

TURN_VERSION_BYTES: Final = 2147483648
"""Maximum total size of the file versions stored for one turn. `files_skipped` reports the files beyond it. In bytes."""

IGNORED_FILES: Final = 1000
"""Maximum number of files in ignored folders that are stored before a turn, for a rewind. A folder with more entries is not stored. In entries."""

IGNORED_BYTES: Final = 16777216
"""Maximum total size of the files in ignored folders that are stored before a turn. The smallest files of a folder come first. In bytes."""

REWIND_PATHS: Final = 20
"""Maximum number of paths in a `session_rewound`. In entries."""

CHANGED_PATHS_BYTES: Final = 65536
"""Maximum size of the `changedPaths` of a `checkpoint.created`. In bytes."""

REWIND_PREVIEW_PATHS: Final = 1000
"""Maximum number of paths in each list of the preview of a rewind. In entries."""

REWIND_PREVIEW_COMMITS: Final = 100
"""Maximum number of commits in the preview of a rewind. In entries."""

LISTED_FILES: Final = 5000
"""Maximum number of entries in a `file_list`. In entries."""

EVENT_BYTES: Final = 1048576
"""Maximum size of an event. Of longer output of an agent, a text keeps both ends and a diff keeps its changes. Notes mark the gaps. In bytes."""

EVENTS_PAGE_BYTES: Final = 4194304
"""Maximum total size of the events in an `events` reply. The reply may therefore contain fewer than `limit` events. In bytes."""

LIST_BYTES: Final = 4194304
"""Maximum total size of the items in a `history`, `file_list`, `file_history` or `member_list` reply, which may therefore
contain fewer items than requested. Larger preferences or settings cannot be read as a whole. In bytes.
"""

TURN_BYTES: Final = 268435456
"""Maximum total size of the events of one turn. A turn that exceeds it fails with `AGENT_FAILED`. In bytes."""

AGENT_OUTPUT_RATE: Final = 16777216
"""Maximum rate at which the output of an agent is read. Faster agents are throttled. In bytes/s."""

AGENT_LINE_BYTES: Final = 16777216
"""Maximum length of a line that an agent writes to its standard output. A longer report of a tool call is shortened, up to `turnBytes`.
Any other longer line fails the turn. In bytes.
"""

REPOSITORIES: Final = 200
"""Maximum number of registered repositories of a tenant. In repositories."""

CLONE_TIMEOUT: Final = 300000
"""Time for cloning the repository of a session. In ms."""

CLONE_BYTES: Final = 2147483648
"""Maximum size of a cloned repository with its history. In bytes."""

SETUP_TIMEOUT: Final = 1800000
"""Time for the set-up command of a repository. In ms."""

PACKAGE_CACHE_BYTES: Final = 10737418240
"""Size to which each cache of packages is reduced once a day. In bytes."""

PACKAGE_CACHE_BYTES_ON_LOW_DISK: Final = 1073741824
"""Replaces `packageCacheBytes` while the disk is low. In bytes."""

WORKSPACE_IDLE: Final = 604800000
"""Time without use after which a workspace is reduced to what cannot be rebuilt. In ms."""

WORKSPACE_IDLE_ON_LOW_DISK: Final = 900000
"""Replaces `workspaceIdle` while the disk is low, and for an archived session whose files were restored. In ms."""

SETUP_OUTPUT: Final = 262144
"""Maximum length of the output of a set-up command. Of a longer one, the start and the end are kept. In characters."""

COPIED_FILES: Final = 1000
"""Maximum number of files that `copyFiles` gives to a clone. In files."""

COPIED_BYTES: Final = 104857600
"""Maximum total size of the files that `copyFiles` gives to a clone. In bytes."""

CHECKPOINT_FILE_BYTES: Final = 104857600
"""Maximum size of a file that a checkpoint stores, unless the file is staged or committed. In bytes."""

CHECKPOINT_BYTES: Final = 2147483648
"""Maximum size of the new content of a checkpoint, compressed. In bytes."""

CHECKPOINT_TIMEOUT: Final = 120000
"""Time for taking a checkpoint. In ms."""

COMMIT_TIMEOUT: Final = 300000
"""Time for a commit of a user, including the hooks of the repository. In ms."""

AGENT_START_TIMEOUT: Final = 120000
"""Time within which an agent must start. The agent catalogue can override it with `startMs`. In ms."""

PROGRAM_INSTALL_TIMEOUT: Final = 900000
"""Time within which the gateway must install an agent program. It does not count towards `agentStartTimeout`. In ms."""

AGENT_SIGN_IN_TIMEOUT: Final = 600000
"""Time within which the sign-in of an agent must be completed. In ms."""

PERSONAL_CREDENTIALS: Final = 100
"""Maximum number of personal credentials of a member. In credentials."""

PERMISSION_RULES: Final = 500
"""Maximum number of permission rules of a member. A further one replaces the oldest. In rules."""

HOST_GRANTS: Final = 500
"""Maximum number of host grants of a session, and of all repositories of a tenant together. In grants."""

RETOLD_BYTES: Final = 262144
"""Maximum amount of earlier conversation that is added to the first prompt of an agent that does not know the session. The
newest messages are included first, and only whole ones, unless the newest message alone exceeds the limit. In bytes.
"""

LAST_WORDS_QUIET: Final = 100
"""Time without output after which a turn ends once its agent has responded to the prompt, because some agents send text
after their response. For an agent that sent nothing after its previous response, the time is 10 ms. In ms.
"""

LAST_WORDS_TIME: Final = 1000
"""Maximum time that a turn stays open after its agent has responded to the prompt, even with open tool calls. Open questions
extend it. In ms.
"""

UNPROMPTED_QUIET: Final = 1000
"""Time without output after which a turn started by the agent itself ends, if no tool call or request is open, and the agent does not
report that it works. In ms.
"""

UNPROMPTED_HOLD: Final = 60000
"""Maximum time that a turn started by the agent itself stays open for a tool call without output. While another turn is
queued, also the maximum time for an unanswered request. In ms.
"""

AGENT_SILENCE: Final = 600000
"""Time without output from the agent after which a turn fails. Time spent waiting for a user's answer does not count. An answer
of a model through the key proxy counts as output. The agent catalogue can override it with `silenceMs`. In ms.
"""

MODEL_CONTEXT: Final = 128000
"""Number of tokens that a model can process in one request, unless the agent catalogue sets `contextTokens`. In tokens."""

MODEL_OUTPUT: Final = 32000
"""Maximum length of an answer of an `anthropic` model, unless the agent catalogue sets `outputTokens`. In tokens."""

MODEL_RETRY_TIME: Final = 600000
"""Time for which a model agent retries a request while the model's endpoint is overloaded or limits the rate of requests. In ms."""

AGENT_STOP_TIMEOUT: Final = 5000
"""Time within which an agent must end a turn that is being stopped. After that, the agent is killed. In ms."""

AGENT_SHUTDOWN_TIMEOUT: Final = 2000
"""Time within which an agent must end its turn when the gateway shuts down. After that, the agent is killed. In ms."""

AGENT_IDLE: Final = 600000
"""Time without a turn after which an agent is shut down and its session becomes `inactive`. The agent catalogue can override it with
`idleMs`. In ms.
"""

PREPARED_SESSION_LIFETIME: Final = 180000
"""Time after the last request for a prepared session at which it is discarded. In ms."""

AGENT_BACKGROUND: Final = 7200000
"""Maximum time by which the background work of an agent program, such as a running command, delays its shutdown after `agentIdle`. The
agent catalogue can override it with `backgroundMs`. In ms.
"""

BACKGROUND_WAIT: Final = 900000
"""Maximum time after the end of its turn for which a command or sub-agent in the background counts as pending, so that a server does not
delay reviews, automations and notifications for ever. A lower `backgroundMs` in the agent catalogue replaces it. In ms.
"""

GUIDANCE_HOLD: Final = 300000
"""Maximum time that guidance waits for a running tool call, if it has to interrupt the agent. In ms."""

AGENT_HOST_WAIT: Final = 900000
"""Time for which the agents of a gateway that was killed wait for another one. In ms."""

API_KEYS: Final = 100
"""Maximum number of API keys of a member. In keys."""

APPLICATIONS: Final = 30
"""Maximum number of applications that a person has allowed by OAuth. A further one replaces the least recently used. In applications."""

OAUTH_CLIENT_ID_LENGTH: Final = 2000
"""Maximum length of the ID of an OAuth client. That of a registered client contains its name and its redirect URIs. In characters."""

MCP_RESULT_BYTES: Final = 24576
"""Maximum size of the result of an MCP tool, as JSON. Whatever it contains, it fits the 25,000 tokens that common clients accept. In bytes."""

RETENTION_DAYS: Final = 3650
"""Longest period of a retention policy. In days."""

AUTOMATIONS: Final = 1000
"""Maximum number of automations of a tenant. In automations."""

AUTOMATION_FAILURES: Final = 5
"""Number of failed runs in a row that pause an automation without `maxFailures`. In runs."""

AUTOMATION_RETRIES: Final = 5
"""Maximum number of times that the gateway repeats a run whose provider is overloaded. In runs."""

ROOMS: Final = 10000
"""Maximum number of rooms of a tenant, without predefined ones and inboxes. In rooms."""

ROOMS_PER_HOUR: Final = 100
"""Maximum number of rooms that a user can create within an hour, unless the operator sets `ROOMS_PER_HOUR`. In rooms."""

JOINED_ROOMS: Final = 1000
"""Maximum number of rooms that a connection can join at the same time. In rooms."""

PROCESS_INPUTS_PER_WINDOW: Final = 2000
"""Maximum number of `write_process` and `resize_process` messages on a connection within `messageWindow`. In messages."""

SESSION_MEMBERS: Final = 100
"""Maximum number of users who are invited to a session. In users."""

SESSION_PROCESSES: Final = 8
"""Maximum number of processes of a session. A new one replaces the oldest that has exited. In processes."""

TENANT_PROCESSES: Final = 64
"""Maximum number of running processes in all sessions of a tenant, on each gateway. In processes."""

PROCESS_IDLE: Final = 1800000
"""Time without a job, output, an attached connection or a turn after which the terminals of a session close. In ms."""

AGENT_TERMINAL_IDLE: Final = 30000
"""Interval at which the terminal interface of an agent is checked. It ends after one without output and without a client. In ms."""

PROCESS_OUTPUT_RATE: Final = 1048576
"""Maximum rate at which the output of a process is read. A faster process blocks. In bytes/s."""

PROCESS_INPUT_BYTES: Final = 1048576
"""Amount of unread input from which `write_process` is rejected. In bytes."""

PROCESS_SCROLLBACK: Final = 2000
"""Maximum number of lines above the screen in the snapshot of a terminal. It has fewer if it would exceed `eventBytes`. In lines."""

SESSION_PORTS: Final = 32
"""Maximum number of listening ports that are reported for a session. The lowest ones are. In ports."""

PREVIEW_LINK: Final = 60000
"""Time in which the link to a preview has to be opened. In ms."""

PREVIEW_ACCESS: Final = 43200000
"""Time for which a browser can use a preview after it has opened the link. In ms."""

PREVIEW_CONNECTIONS: Final = 512
"""Maximum number of open requests and WebSockets in the previews of a session. Further ones get status 503. In connections."""

TRIGGERS_PER_WINDOW: Final = 600
"""Maximum number of events that a connection can send to rooms within `messageWindow`. Droppable events count separately. In events."""

VISITOR_EVENTS_PER_WINDOW: Final = 300
"""Maximum number of events that a visitor can send to rooms within `messageWindow`, on all connections and over REST together. Droppable ones count towards `triggersPerWindow` instead. In events."""

VISITOR_CONNECTIONS: Final = 20
"""Maximum number of connections and streams with which a visitor can be in a room. Further joins fail with `RATE_LIMITED`. In connections."""

VISITOR_REQUESTS_PER_MINUTE: Final = 120
"""Maximum number of REST requests of a visitor in a minute. In requests."""

ROOM_TOKEN_BYTES: Final = 7680
"""Maximum size of a room token. Its rooms can take about 5,000 bytes as JSON. In bytes."""

ROOM_DATA_BYTES: Final = 65536
"""Maximum size of the `data` of a room's event as JSON. In bytes."""

ROOM_META_BYTES: Final = 4096
"""Maximum size of the `meta` of a room's event as JSON. In bytes."""

ROOM_RETENTION: Final = 120000
"""Time for which a room keeps all its events, including those without `history`. A room with very many events keeps them shorter. In ms."""

ROOM_HISTORY_BYTES: Final = 67108864
"""Maximum size of the events that a room keeps beyond `roomRetention`. The oldest ones are removed first, whatever `history` says. In bytes."""

ROOM_ABSENCE: Final = 10000
"""Time for which people stay in a room after their last connection was lost. In ms."""

ROOM_NAMED_PEOPLE: Final = 200
"""Maximum number of people in a room whose IDs are sent to its clients. In people."""

ROOM_AGENT_EVENTS: Final = 50
"""Maximum number of events that wait for the next turn of an agent in a room. Older ones are dropped. In events."""

ROOM_AGENT_INTERVAL: Final = 1000
"""Minimum time between the starts of two turns of an agent in a room. In ms."""

ROOM_AGENT_TURN: Final = 600000
"""Time after which the turn of an agent in a room is stopped. In ms."""

SINGLE_SIGN_ON_AGE: Final = 2592000000
"""Time after which a single sign-on ends, unless the tenant sets a shorter one. In ms."""

DIRECTORY_USERS: Final = 50000
"""Maximum number of users that the directory of a single sign-on provider can create by SCIM. In users."""

DIRECTORY_GROUPS: Final = 5000
"""Maximum number of groups that the directory of a single sign-on provider can create by SCIM. In groups."""

DIRECTORY_ENTRY_BYTES: Final = 16384
"""Maximum size of a user or group in SCIM as JSON, without the members of the group. In bytes."""

SCIM_BODY_BYTES: Final = 4194304
"""Maximum size of the body of a SCIM request. In bytes."""

SCIM_PAGE: Final = 200
"""Maximum number of users or groups in a page of a SCIM list. In items."""

SCIM_NAME_LENGTH: Final = 512
"""Maximum length of a `userName`, an `externalId` and the `displayName` of a group in SCIM. In characters."""

SCIM_FILTER_LENGTH: Final = 2000
"""Maximum length of a SCIM filter. In characters."""

SCIM_OPERATIONS: Final = 1000
"""Maximum number of operations in a `PATCH` request of SCIM. Fewer are accepted for groups of more than about 1,500 users. In operations."""

SCIM_REQUESTS_PER_MINUTE: Final = 12000
"""Maximum number of requests with one SCIM token in a minute. Further ones get the status 429 with `Retry-After`. In requests."""

OWN_ROLES: Final = 100
"""Maximum number of custom roles of a tenant. In roles."""

MEMBER_LIMITS: Final = 1000
"""Maximum number of members with individual spending limits. In members."""

ARCHIVE_ENTRIES: Final = 500000
"""Maximum number of entries in an exported or imported archive, and of the folders that an import creates. In entries."""

ARCHIVE_ENTRY_BYTES: Final = 4000000000
"""Maximum size of an entry of an archive before compression. In bytes."""

ARCHIVE_BYTES: Final = 53687091200
"""Maximum total size of the entries of an archive before compression. In bytes."""

ARCHIVE_RATIO: Final = 200
"""Maximum factor by which an archive, or one of its entries, exceeds its compressed size. Applies above 1 MiB. In times."""

ARCHIVE_ITEMS: Final = 100000
"""Maximum number of sessions or conversations in an archive, and of the lines in each of its other lists. In items."""

ARCHIVE_JSON_BYTES: Final = 67108864
"""Maximum size of a conversation of another product as JSON, and of an archive's list of settings, files or other items. In bytes."""

ARCHIVE_JSON_VALUES: Final = 4000000
"""Maximum number of JSON values in such a conversation or list, in a manifest, and in the description of a session. In values."""

AGENT_LOG_BYTES: Final = 1073741824
"""Maximum size of the logs of one session of Claude Code or Codex after decompression, including those of its sub-agents. In bytes."""

NESTED_ARCHIVES: Final = 100
"""Maximum number of archives within an export of another product. Together they must keep the limits of one archive. In archives."""

NESTED_ARCHIVE_DEPTH: Final = 2
"""Maximum nesting depth of archives within an export of another product. In levels."""

KEPT_EXPORTS: Final = 3
"""Maximum number of archives that are kept for a member. A further export removes the oldest one. In archives."""

EXPORT_TIME: Final = 604800000
"""Time for which the archive of an export is kept. In ms."""

OPEN_TRANSFERS: Final = 10
"""Maximum number of exports and imports of a member that have not ended. In jobs."""

TRANSFER_PROBLEMS: Final = 10000
"""Maximum number of problems that are stored for an export or import. Further ones are only counted. In problems."""

WEBHOOKS: Final = 100
"""Maximum number of webhooks of a tenant. In webhooks."""

OPEN_INVITATIONS: Final = 1000
"""Maximum number of invitations to a tenant that can be accepted. In invitations."""

STEP_UP_TIME: Final = 900000
"""Maximum age of a sign-in for actions that fail with `STEP_UP_REQUIRED` otherwise. In ms."""

IDEMPOTENCY_TIME: Final = 86400000
"""Time for which the response to a request with an `Idempotency-Key` is stored. In ms."""

SEARCH_MATCHES: Final = 1000
"""Maximum number of matches that a search ranks and counts. In matches."""

SEARCH_TEXT_LENGTH: Final = 100000
"""Length of the first part of a file that is searched. A longer message is searched in parts of this length. In characters."""

SEARCH_OUTPUT_LENGTH: Final = 2000
"""Length of the output of a tool call that is searched, beside problems: of a longer one, the last, first and most unusual lines. In characters."""

SEARCH_PROBLEM_LENGTH: Final = 30000
"""Length of the lines with errors and warnings that are searched in the output of a tool call. In characters."""

TOKEN_CACHE_SIZE: Final = 10000
"""Maximum number of entries in the token cache. In tokens."""

TOKEN_CACHE_TIME: Final = 300000
"""Maximum time for which a verified token is cached. In ms."""

ACP_FRAME_BYTES: Final = 16777216
"""Maximum size of a message on `/acp`. Leaves room for images in prompts. In bytes."""

ACP_PENDING_CALLS: Final = 256
"""Maximum number of pending calls on an `/acp` connection, without prompts. Beyond it, the gateway stops reading from the
connection. In calls.
"""

ACP_SESSION_CALLS_PER_WINDOW: Final = 60
"""Maximum number of calls on an `/acp` connection within `messageWindow` that create a session, run a turn or start an agent.
Further calls fail with `RATE_LIMITED`. In calls.
"""

MCP_SERVERS_BYTES: Final = 262144
"""Maximum size, as JSON, of the MCP servers that a client passes for a session. In bytes."""

MCP_SERVERS: Final = 20
"""Maximum number of MCP servers that are set for one session, for one agent of a tenant, or for a tenant. In servers."""

TENANT_AGENTS: Final = 100
"""Maximum number of agents that a tenant adds. In agents."""

MIN_COMPARISON_ATTEMPTS: Final = 2
"""Minimum number of attempts in a comparison. In attempts."""

COMPARISON_ATTEMPTS: Final = 4
"""Maximum number of attempts in a comparison. In attempts."""

FINDING_TEST: Final = 16000
"""Maximum length of the test file of a finding. In characters."""

TEST_TIME_LIMIT: Final = 3600000
"""Maximum time limit that a repository can set for a test run. In ms."""

ACP_HTTP_IDLE: Final = 60000
"""Time without a request or an open stream after which an `/acp` connection over HTTP is closed. In ms."""

PAIRING_TIME: Final = 300000
"""Time for which a link can pair a device. In ms."""

CONFIG_SUBSCRIPTIONS: Final = 1000
"""Maximum number of configuration subscriptions of a connection. In subscriptions."""

CONFIG_PATCH_KEYS: Final = 100
"""Maximum number of keys that one PATCH of preferences or settings can change. In keys."""

CONFIG_TIMEOUT: Final = 5000
"""Time within which the configuration store must respond. In ms."""
