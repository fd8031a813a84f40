# Generated from spec/gateway/*.tsp by `npm run generate`. Do not edit.

"""Methods for all messages of the gateway."""

from abc import ABC, abstractmethod
from collections.abc import (
    Mapping,
    Sequence,
)
from typing import (
    Any,
    Literal,
    Optional,
    Union,
)
from ..._arguments import (
    UNSET,
    Unset,
    gathered,
)
from .calls import MessageType
from .types import (
    Ack,
    AgentType,
    Attachment,
    Authenticated,
    ClientEventId,
    ClientTurnId,
    ConversationSummary,
    Count,
    Cursor,
    Epoch,
    Events,
    FileContent,
    FileHistory,
    FileList,
    History,
    Iteration,
    McpServerConfig,
    McpServerName,
    MemberList,
    OptionId,
    OptionValue,
    Pong,
    ProcessId,
    ProjectId,
    Prompt,
    RepositoryReference,
    RequestId,
    Role,
    RoleName,
    RoomAddress,
    RoomEventName,
    RoomJoined,
    RoomSubscriptions,
    SessionArchived,
    SessionCreated,
    SessionDeleted,
    SessionId,
    SessionInstructions,
    SessionList,
    SessionName,
    SessionUnarchived,
    SessionUpdated,
    SessionVisibility,
    SettingValues,
    SourceReference,
    StateSnapshot,
    TerminalColumns,
    TerminalRows,
    Triggered,
    TurnId,
    UserId,
    WorkspacePath,
)


class GatewayMethods(ABC):
    """Methods for all messages. Each sends its message and returns the reply."""

    @abstractmethod
    async def request(self, type: MessageType, fields: Mapping[str, Any]) -> Any:
        """Sends a message and returns its reply."""

    async def authenticate(
        self,
        *,
        token: str,
    ) -> Authenticated:
        """Authenticates the connection. In dev mode any token but a room token yields the same identity. To keep the connection
        open beyond the expiry of its token, send the message again with a new token of the same user.

        The reply is `authenticated`.

        Arguments:

        - token: Access token from the gateway's token issuer, a JSON Web Token (JWT); or an API key or a room token.
        """
        reply: Authenticated = await self.request(
            "authenticate",
            {
                "token": token,
            },
        )
        return reply

    async def list_sessions(
        self,
        *,
        include_archived: Optional[bool] = None,
        project_id: Optional[ProjectId] = None,
        query: Optional[str] = None,
        cwd: Optional[str] = None,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> SessionList:
        """Lists the tenant's sessions, most recently updated first. One that is updated before its page is read follows after all others.

        Requires `session:read`. The reply is `session_list`.

        Arguments:

        - include_archived: If true, archived sessions are included.
        - project_id: Return only sessions of this project.
        - query: Return only sessions whose name contains each word of this text. Case and accents do not matter.
        - cwd: Return only sessions opened over `/acp` for exactly this folder. `/` also matches sessions without a folder.
        - limit: Maximum number of sessions to return.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        reply: SessionList = await self.request(
            "list_sessions",
            gathered(
                {},
                {
                    "includeArchived": include_archived,
                    "projectId": project_id,
                    "query": query,
                    "cwd": cwd,
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        return reply

    async def create_session(
        self,
        *,
        idempotency_key: Optional[str] = None,
        agent_type: Optional[AgentType] = None,
        name: Optional[SessionName] = None,
        visibility: Optional[SessionVisibility] = None,
        project_id: Optional[ProjectId] = None,
        repository: Union[Optional[RepositoryReference], Unset] = UNSET,
        source: Optional[SourceReference] = None,
        branch_hint: Optional[SessionName] = None,
        settings: Optional[SettingValues] = None,
        metadata: Optional[Mapping[str, Any]] = None,
        instructions: Optional[SessionInstructions] = None,
        mcp_servers: Optional[Mapping[str, McpServerConfig]] = None,
        mcp_server_names: Optional[Sequence[McpServerName]] = None,
    ) -> SessionCreated:
        """Creates a session. Its agent starts with the first turn, unless the session was prepared by `PUT /api/v1/prepared-session`.

        Requires `session:create`. The reply is `session_created`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
          and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
          gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
        - agent_type: Type of agent to run, as listed in the agent catalogue. Fails with `AGENT_NOT_FOUND` if unknown. Required unless the
          project has a default.
        - name: Display name of the session. A session without one is named after the first line of its first prompt.
        - visibility: Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`.
        - project_id: Project that the session belongs to. By default it belongs to none.
        - repository: Short form of `source` for a repository at GitHub. By default the session has the repository of its project; null for none.
        - source: Registered repository of which the session gets its own clone and branch. Excludes `repository`, and replaces that of the project.
        - branch_hint: Words for the name of the session's branch in place of `name`, such as the first ones of its task.
        - settings: Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the
          agent catalogue. If the agent does not offer a value, turns fail with `AGENT_FAILED`, and the message names the values on offer.
        - metadata: Custom data of the client. The gateway only stores it.
        - instructions: Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later.
        - mcp_servers: MCP servers of the session by `McpServerName`, in addition to those of its agent. Requires the permission `session:write`. Fails with
          `INVALID_MESSAGE` if the agent cannot use one of them.
        - mcp_server_names: Names of the tenant's MCP servers that the session has, in addition to `mcpServers`. Requires the permission `session:write`. Fails
          with `INVALID_MESSAGE` if one of them does not exist, or if the agent cannot use it.
        """
        reply: SessionCreated = await self.request(
            "create_session",
            gathered(
                {},
                {
                    "idempotencyKey": idempotency_key,
                    "agentType": agent_type,
                    "name": name,
                    "visibility": visibility,
                    "projectId": project_id,
                    "source": source,
                    "branchHint": branch_hint,
                    "settings": settings,
                    "metadata": metadata,
                    "instructions": instructions,
                    "mcpServers": mcp_servers,
                    "mcpServerNames": mcp_server_names,
                },
                {
                    "repository": repository,
                },
            ),
        )
        return reply

    async def rename_session(
        self,
        *,
        session_id: SessionId,
        name: SessionName,
        idempotency_key: Optional[str] = None,
    ) -> SessionUpdated:
        """Renames a session.

        Requires `session:write`. The reply is `session_updated`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
          and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
          gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
        - name: New display name of the session.
        """
        reply: SessionUpdated = await self.request(
            "rename_session",
            gathered(
                {
                    "sessionId": session_id,
                    "name": name,
                },
                {
                    "idempotencyKey": idempotency_key,
                },
            ),
        )
        return reply

    async def archive_session(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
    ) -> SessionArchived:
        """Archives a session. Archived sessions accept no turns and are omitted from lists by default. Shuts down an idle
        agent. Fails with `TURN_IN_PROGRESS` while a turn is running or queued. Archiving an archived session has no effect.

        Requires `session:archive`. The reply is `session_archived`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
          and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
          gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
        """
        reply: SessionArchived = await self.request(
            "archive_session",
            gathered(
                {
                    "sessionId": session_id,
                },
                {
                    "idempotencyKey": idempotency_key,
                },
            ),
        )
        return reply

    async def unarchive_session(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
    ) -> SessionUnarchived:
        """Unarchives a session. Has no effect if the session is not archived.

        Requires `session:archive`. The reply is `session_unarchived`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
          and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
          gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
        """
        reply: SessionUnarchived = await self.request(
            "unarchive_session",
            gathered(
                {
                    "sessionId": session_id,
                },
                {
                    "idempotencyKey": idempotency_key,
                },
            ),
        )
        return reply

    async def delete_session(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
    ) -> SessionDeleted:
        """Deletes a session permanently, including its log and workspace. A running turn is stopped and the agent is shut down.
        For its creator, `session:delete_own` suffices.

        Requires `session:delete`. The reply is `session_deleted`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
          and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
          gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
        """
        reply: SessionDeleted = await self.request(
            "delete_session",
            gathered(
                {
                    "sessionId": session_id,
                },
                {
                    "idempotencyKey": idempotency_key,
                },
            ),
        )
        return reply

    async def join_session(
        self,
        *,
        session_id: SessionId,
        after_seq: Optional[Count] = None,
        epoch: Optional[Epoch] = None,
    ) -> StateSnapshot:
        """Subscribes the connection to the events of a session. After the reply, the events after `afterSeq` follow in order
        and each exactly once, then `session_synced`, then live events. Without `afterSeq` nothing is replayed, so
        `session_synced` follows at once. Joining a session again restarts from the given cursor.

        If the log cannot be read, an `error` with this `messageType` and without `ref` takes the place of `session_synced`,
        and the connection is no longer subscribed. Fails with `INVALID_STATE` if the connection has already joined
        `joinedSessions` other sessions.

        Requires `session:read`. The reply is `state_snapshot`.

        Arguments:

        - after_seq: `seq` of the last event that the client has; 0 replays the whole log. Omit it to receive only live events.
        - epoch: `epoch` of the log that `afterSeq` refers to. Clients that store a cursor SHOULD send it: if the log has another
          epoch, all events are replayed from 1 (`resume: "reset"`), so that a client never mixes the events of two logs.
          Without it, the same happens if `afterSeq` may be the number of an event that a power cut has lost.
        """
        reply: StateSnapshot = await self.request(
            "join_session",
            gathered(
                {
                    "sessionId": session_id,
                },
                {
                    "afterSeq": after_seq,
                    "epoch": epoch,
                },
            ),
        )
        return reply

    async def leave_session(
        self,
        *,
        session_id: SessionId,
    ) -> Ack:
        """Unsubscribes the connection from a session. Has no effect if the connection has not joined it.

        Requires `session:read`. The reply is `ack`.
        """
        reply: Ack = await self.request(
            "leave_session",
            {
                "sessionId": session_id,
            },
        )
        return reply

    async def run_turn(
        self,
        *,
        session_id: SessionId,
        text: Prompt,
        client_turn_id: Optional[ClientTurnId] = None,
        when_busy: Optional[Literal["reject", "queue", "interrupt"]] = None,
        written_by: Optional[Literal["gateway"]] = None,
        when_limited: Optional[Literal["wait", "fail"]] = None,
        attachments: Optional[Sequence[Attachment]] = None,
    ) -> Ack:
        """Runs a turn: sends a prompt to the session's agent and starts the agent if necessary. The reply `ack` means that the
        turn is accepted and recorded; it is sent before the turn's `turn_started`. Each turn has exactly one `turn_started`
        and exactly one end: `turn_complete`, `turn_stopped` or `turn_error`. Fails with `SESSION_ARCHIVED` if the session is
        archived.

        Requires `session:write`. The reply is `ack`.

        Arguments:

        - text: Prompt for the agent.
        - client_turn_id: Idempotency key chosen by the client, unique for each turn of the session. If it was used before, no new turn
          starts and the reply names the earlier turn with `duplicate: true`. A client that lost its connection can therefore
          send the message again.
        - when_busy: Action to take if another turn is running or queued.
          - `reject`: fail with `TURN_IN_PROGRESS`, unless the only other turn is being stopped or was started by the agent.
          - `queue`: run this turn after those accepted earlier. Queued turns survive a restart of the gateway.
          - `interrupt`: stop the running turn and run this one before the queued turns.

          `queue` and `interrupt` fail with `QUEUE_FULL` if `queuedTurns` turns are queued; the running turn is then not
          stopped.
        - written_by: Set it to `gateway` when passing on a prompt that the gateway has written, such as that for conflicts. Clients then show it as such.
        - when_limited: Behaviour at a usage limit of the agent.
          - `wait` (default): wait while the limit is known to be reached. If it ends the turn, the session pauses and continues the work later.
          - `fail`: send the turn to the agent even if the session is paused. If it fails, its work is not continued. Other turns still wait.
        - attachments: Files to send with the prompt.
        """
        reply: Ack = await self.request(
            "run_turn",
            gathered(
                {
                    "sessionId": session_id,
                    "text": text,
                },
                {
                    "clientTurnId": client_turn_id,
                    "whenBusy": when_busy,
                    "writtenBy": written_by,
                    "whenLimited": when_limited,
                    "attachments": attachments,
                },
            ),
        )
        return reply

    async def stop_turn(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
        turn_id: Optional[TurnId] = None,
    ) -> Ack:
        """Stops the running turn. The agent is asked to end the turn and is killed if it does not do so within
        `agentStopTimeout`. After a turn that has completed with `background`, it ends that work by shutting the agent down. Otherwise it fails
        with `NO_ACTIVE_TURN` if no turn is running.

        Requires `session:write`. The reply is `ack`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
          and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
          gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
        - turn_id: The turn to stop. If another one is running, the message fails with `NO_ACTIVE_TURN`, so that a late stop cannot end the next turn.
        """
        reply: Ack = await self.request(
            "stop_turn",
            gathered(
                {
                    "sessionId": session_id,
                },
                {
                    "idempotencyKey": idempotency_key,
                    "turnId": turn_id,
                },
            ),
        )
        return reply

    async def steer(
        self,
        *,
        session_id: SessionId,
        content: Prompt,
        idempotency_key: Optional[str] = None,
    ) -> Ack:
        """Sends guidance to the agent during the running turn. An agent that cannot take guidance while it works is interrupted
        and continues with the guidance. If the turn ends before the agent has taken it, see `untakenGuidance` of the turn's last event.
        Fails with `NO_ACTIVE_TURN` if no turn is running.

        - Codex receives guidance without cancelling a running command or an open question.
        The gateway infers from the steps of Codex when its model has read the guidance, so leave its feature `instant_interrupt` on.
        - Claude Code receives guidance in the same way, but only when its tool call has ended, so that the session has all output. After
        `guidanceHold` it moves the command to the background, whose output appears only if the agent reads it.
        - Other agents receive guidance when their tool call has ended, or after `guidanceHold`. An open question is cancelled, unless the agent
        announces `_session/steering`.

        If an agent answers guidance while its tool call is still open, the turn waits for that call until the agent has been silent for a
        minute. If the agent cancels the turn itself, unread guidance is sent as a further prompt of the same turn. If the agent's host was
        killed, the gateway sends the guidance again, unless the log shows that a tool call has ended and the model has continued since.

        Requires `session:steer`. The reply is `ack`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
          and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
          gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
        - content: Guidance for the agent.
        """
        reply: Ack = await self.request(
            "steer",
            gathered(
                {
                    "sessionId": session_id,
                    "content": content,
                },
                {
                    "idempotencyKey": idempotency_key,
                },
            ),
        )
        return reply

    async def answer_question(
        self,
        *,
        session_id: SessionId,
        request_id: RequestId,
        idempotency_key: Optional[str] = None,
        answers: Optional[Mapping[str, Any]] = None,
        option_id: Optional[OptionId] = None,
        dismissed: Optional[bool] = None,
    ) -> Ack:
        """Answers a question or permission request of the agent. A question takes `answers`, or `optionId` if it offers
        options; a permission request takes `optionId`. Only the first answer counts; later ones fail with
        `QUESTION_NOT_FOUND`. If the tenant has the setting `sessions.approvers`, others than these can only reject a permission request.

        Requires `session:write`. The reply is `ack`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
          and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
          gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
        - request_id: Question or permission request to answer.
        - answers: Answers to a question, by the names of its `fields`.
        - option_id: The chosen option, one of the `options` of the request.
        - dismissed: True to decline the question or reject the permission. `answers` and `optionId` are then ignored.
        """
        reply: Ack = await self.request(
            "answer_question",
            gathered(
                {
                    "sessionId": session_id,
                    "requestId": request_id,
                },
                {
                    "idempotencyKey": idempotency_key,
                    "answers": answers,
                    "optionId": option_id,
                    "dismissed": dismissed,
                },
            ),
        )
        return reply

    async def get_history(
        self,
        *,
        session_id: SessionId,
        before_seq: Optional[int] = None,
        limit: Optional[int] = None,
    ) -> History:
        """Returns the messages of the conversation. Pages go from newest to oldest; messages within a page are in chronological
        order.

        Requires `session:read`. The reply is `history`.

        Arguments:

        - before_seq: Return only messages before this `seq`: the `nextBeforeSeq` of the previous page. Omit it for the newest messages.
        - limit: Maximum number of messages to return.
        """
        reply: History = await self.request(
            "get_history",
            gathered(
                {
                    "sessionId": session_id,
                },
                {
                    "beforeSeq": before_seq,
                    "limit": limit,
                },
            ),
        )
        return reply

    async def get_events(
        self,
        *,
        session_id: SessionId,
        after_seq: Optional[Count] = None,
        limit: Optional[int] = None,
    ) -> Events:
        """Returns events of the session's log, oldest first.

        Requires `session:read`. The reply is `events`.

        Arguments:

        - after_seq: Return events after this `seq`; 0 starts at the beginning of the log.
        - limit: Maximum number of events to return.
        """
        reply: Events = await self.request(
            "get_events",
            gathered(
                {
                    "sessionId": session_id,
                },
                {
                    "afterSeq": after_seq,
                    "limit": limit,
                },
            ),
        )
        return reply

    async def ping(
        self,
        *,
        ts: Optional[float] = None,
    ) -> Pong:
        """Checks that the connection is alive.

        The reply is `pong`.

        Arguments:

        - ts: Time on the client's clock, for measuring latency. The reply returns it as `clientTs`.
        """
        reply: Pong = await self.request(
            "ping",
            gathered(
                {},
                {
                    "ts": ts,
                },
            ),
        )
        return reply

    async def list_files(
        self,
        *,
        session_id: SessionId,
        path: Optional[WorkspacePath] = None,
        depth: Optional[int] = None,
    ) -> FileList:
        """Lists a folder of the session's workspace.

        Requires `session:read`. The reply is `file_list`.

        Arguments:

        - path: Path of the folder, relative to the workspace; empty for the workspace itself.
        - depth: Number of folder levels to list. 1 lists only the direct entries of the folder.
        """
        reply: FileList = await self.request(
            "list_files",
            gathered(
                {
                    "sessionId": session_id,
                },
                {
                    "path": path,
                    "depth": depth,
                },
            ),
        )
        return reply

    async def read_file(
        self,
        *,
        session_id: SessionId,
        path: str,
    ) -> FileContent:
        """Reads the current content of a file in the session's workspace.

        Requires `session:read`. The reply is `file_content`.

        Arguments:

        - path: Path of the file, relative to the workspace.
        """
        reply: FileContent = await self.request(
            "read_file",
            {
                "sessionId": session_id,
                "path": path,
            },
        )
        return reply

    async def file_history(
        self,
        *,
        session_id: SessionId,
        path: str,
    ) -> FileHistory:
        """Lists the stored versions of a file, oldest first. Deleted files keep their versions. Files that `file_changed` does
        not report have none.

        Requires `session:read`. The reply is `file_history`.

        Arguments:

        - path: Path of the file, relative to the workspace.
        """
        reply: FileHistory = await self.request(
            "file_history",
            {
                "sessionId": session_id,
                "path": path,
            },
        )
        return reply

    async def file_at_iteration(
        self,
        *,
        session_id: SessionId,
        path: str,
        iteration: Iteration,
    ) -> FileContent:
        """Reads a stored version of a file.

        Requires `session:read`. The reply is `file_content`.

        Arguments:

        - path: Path of the file, relative to the workspace.
        - iteration: Version to read, as listed by `file_history`. Fails with `ITERATION_NOT_FOUND` if unknown.
        """
        reply: FileContent = await self.request(
            "file_at_iteration",
            {
                "sessionId": session_id,
                "path": path,
                "iteration": iteration,
            },
        )
        return reply

    async def restore_file(
        self,
        *,
        session_id: SessionId,
        path: str,
        iteration: Iteration,
        idempotency_key: Optional[str] = None,
    ) -> Ack:
        """Restores a stored version of a file. It becomes the newest version, and `file_restored` reports it. The agent is not informed. Fails
        with `TURN_IN_PROGRESS` while a turn is running or queued, and with `FILE_TOO_LARGE` if the content of the version is not stored.

        It replaces symlinks that are in its way, but no other files. A version without a `mode` gets the permissions of the present file.

        Requires `session:write`. The reply is `ack`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
          and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
          gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
        - path: Path of the file, relative to the workspace.
        - iteration: Version to restore, as listed by `file_history`. Fails with `ITERATION_NOT_FOUND` if unknown.
        """
        reply: Ack = await self.request(
            "restore_file",
            gathered(
                {
                    "sessionId": session_id,
                    "path": path,
                    "iteration": iteration,
                },
                {
                    "idempotencyKey": idempotency_key,
                },
            ),
        )
        return reply

    async def rewind_session(
        self,
        *,
        session_id: SessionId,
        turn_id: TurnId,
        idempotency_key: Optional[str] = None,
        confirm: Optional[bool] = None,
    ) -> Ack:
        """Rewinds a turn and all later ones. The conversation and the files of the workspace are then as before that turn, and the agent does
        not remember the rewound turns. `session_rewound` reports it, followed by a `file_restored` for each changed file. The log keeps all
        events. Fails with `TURN_IN_PROGRESS` while a turn is running or queued, and with `NOT_FOUND` if the conversation has no such turn.

        Requires `session:write`. The reply is `ack`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
          and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
          gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
        - turn_id: First turn to rewind.
        - confirm: Confirms the deletions and the changes of the repository that the preview of the rewind shows. In a session that works in place, a
          rewind that would delete a file or change HEAD, a branch or the index fails with `CONFLICT` without it. Other sessions do not need it.
        """
        reply: Ack = await self.request(
            "rewind_session",
            gathered(
                {
                    "sessionId": session_id,
                    "turnId": turn_id,
                },
                {
                    "idempotencyKey": idempotency_key,
                    "confirm": confirm,
                },
            ),
        )
        return reply

    async def start_conversation(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
        summary: Optional[ConversationSummary] = None,
        agent_type: Optional[AgentType] = None,
        settings: Optional[SettingValues] = None,
    ) -> Ack:
        """Starts a new conversation on the same files. The agent then knows none of the earlier turns. `conversation.started` reports it. Does the
        same as `POST /api/v1/sessions/{sessionId}/conversations`, and fails in the same way.

        Requires `session:write`. The reply is `ack`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
          and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
          gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
        - summary: Summary that the agent receives in place of the earlier turns. By default it receives nothing of them.
        - agent_type: Agent type of the session from now on. By default it keeps its agent, mode and options. Another agent starts with the settings of a new
          session. Choosing one needs `session:create`, and in a tenant that restricts approvals the right to approve.

          The home folder stays, without the former agent's conversations and sign-in. A personal session stays personal. A session never uses
          personal keys if others have directed it, or if its first agent takes none.
        - settings: Mode, model and other options of another agent, as in `NewSession`. Fails with `INVALID_MESSAGE` if the agent stays.
        """
        reply: Ack = await self.request(
            "start_conversation",
            gathered(
                {
                    "sessionId": session_id,
                },
                {
                    "idempotencyKey": idempotency_key,
                    "summary": summary,
                    "agentType": agent_type,
                    "settings": settings,
                },
            ),
        )
        return reply

    async def manage_members(
        self,
        *,
        action: Literal["list", "add", "set_role", "remove"],
        idempotency_key: Optional[str] = None,
        user_id: Optional[UserId] = None,
        role: Optional[Role] = None,
        custom_role: Optional[RoleName] = None,
    ) -> MemberList:
        """Lists, adds or removes members of the tenant, or changes their roles. The reply lists the members after the change.
        Only an owner can add, change or remove an owner, and the last owner cannot be removed or demoted (`LAST_OWNER`).
        An API key, or a member with a custom role, must have all permissions of the role that is assigned, and of the member
        who is changed or removed. `remove` does the same as `DELETE /api/v1/members/{userId}`.

        Requires `member:read` to list, `member:write` to add, `member:write` to set role, `member:delete` to remove. The reply is `member_list`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
          and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
          gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
        - action: Operation to perform. `list` changes nothing.
        - user_id: ID or email address of the user to add, change or remove. Required unless `action` is `list`.
        - role: Role to assign. `add` and `set_role` require either `role` or `customRole`.
        - custom_role: Custom role to assign, in place of `role`. The caller must have all of its permissions.
        """
        reply: MemberList = await self.request(
            "manage_members",
            gathered(
                {
                    "action": action,
                },
                {
                    "idempotencyKey": idempotency_key,
                    "userId": user_id,
                    "role": role,
                    "customRole": custom_role,
                },
            ),
        )
        return reply

    async def watch_sessions(
        self,
        *,
        recent: Optional[int] = None,
    ) -> Ack:
        """Subscribes the connection to the activity of all sessions of the tenant, without joining them. After the reply, the current state
        follows, with one `session_activity` for each session: first those that wait for an answer, then the others whose turn is running,
        queued, or was interrupted by the end of the gateway, or that have work in the background or a pause, then the most recently updated
        ones. `activity_synced` ends it, and live changes follow. No change is lost in between.

        Send the message again after a reconnect, or at any time, to receive the current state again. New, renamed, archived and deleted
        sessions are reported to every connection of the tenant, as `session_created`, `session_updated`, `session_archived`,
        `session_unarchived` and `session_deleted`.

        Requires `session:read`. The reply is `ack`.

        Arguments:

        - recent: Number of most recently updated sessions to report at first, in addition to those at work. Archived ones are omitted.
          Unless it is 0, up to 200 sessions with an open landing follow. `list_sessions` returns older ones.
        """
        reply: Ack = await self.request(
            "watch_sessions",
            gathered(
                {},
                {
                    "recent": recent,
                },
            ),
        )
        return reply

    async def unwatch_sessions(self) -> Ack:
        """Ends the subscription of `watch_sessions`. Has no effect if there is none.

        Requires `session:read`. The reply is `ack`.
        """
        reply: Ack = await self.request("unwatch_sessions", {})
        return reply

    async def change_queued_turn(
        self,
        *,
        session_id: SessionId,
        turn_id: TurnId,
        idempotency_key: Optional[str] = None,
        text: Optional[Prompt] = None,
        position: Optional[int] = None,
    ) -> Ack:
        """Changes the text of a queued turn, or moves the turn within the queue. Fails with `TURN_NOT_QUEUED` and changes nothing if the turn
        has started in the meantime.

        Requires `session:write`. The reply is `ack`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
          and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
          gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
        - turn_id: The queued turn.
        - text: New prompt. By default the prompt stays the same. Attachments always do.
        - position: New position in the queue, starting at 1. A position beyond the end moves the turn to the end. Turns that interrupt the running one
          stay at the front. By default the position stays the same.
        """
        reply: Ack = await self.request(
            "change_queued_turn",
            gathered(
                {
                    "sessionId": session_id,
                    "turnId": turn_id,
                },
                {
                    "idempotencyKey": idempotency_key,
                    "text": text,
                    "position": position,
                },
            ),
        )
        return reply

    async def withdraw_turn(
        self,
        *,
        session_id: SessionId,
        turn_id: TurnId,
        idempotency_key: Optional[str] = None,
    ) -> Ack:
        """Withdraws a queued turn, and releases the credits reserved for it. The agent never receives it. Once the turns before it have ended,
        `turn_started` and `turn_stopped` with `withdrawn: true` close it in the log. Fails with `TURN_NOT_QUEUED` and changes nothing if the
        turn has started in the meantime; `stop_turn` stops it then.

        Requires `session:write`. The reply is `ack`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
          and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
          gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
        - turn_id: The queued turn.
        """
        reply: Ack = await self.request(
            "withdraw_turn",
            gathered(
                {
                    "sessionId": session_id,
                    "turnId": turn_id,
                },
                {
                    "idempotencyKey": idempotency_key,
                },
            ),
        )
        return reply

    async def set_mode(
        self,
        *,
        session_id: SessionId,
        mode_id: str,
        idempotency_key: Optional[str] = None,
    ) -> Ack:
        """Changes the mode of the session's agent. Starts the agent if necessary. The reply is sent once the agent has confirmed the change,
        which `settings.updated` reports. Fails with `INVALID_MESSAGE` if the agent does not have the mode.

        Requires `session:write`. The reply is `ack`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
          and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
          gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
        - mode_id: The new mode, one of those in `settings.updated`.
        """
        reply: Ack = await self.request(
            "set_mode",
            gathered(
                {
                    "sessionId": session_id,
                    "modeId": mode_id,
                },
                {
                    "idempotencyKey": idempotency_key,
                },
            ),
        )
        return reply

    async def set_option(
        self,
        *,
        session_id: SessionId,
        option_id: str,
        value: Union[OptionValue, bool],
        idempotency_key: Optional[str] = None,
    ) -> Ack:
        """Changes an option of the session's agent. Otherwise like `set_mode`. Fails with `INVALID_MESSAGE` if the agent does not have the
        option, or if the value is not valid for it.

        Requires `session:write`. The reply is `ack`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
          and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
          gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
        - option_id: The option, one of those in `settings.updated`.
        - value: The new value: one of the option's `choices`, or true or false.
        """
        reply: Ack = await self.request(
            "set_option",
            gathered(
                {
                    "sessionId": session_id,
                    "optionId": option_id,
                    "value": value,
                },
                {
                    "idempotencyKey": idempotency_key,
                },
            ),
        )
        return reply

    async def attach_process(
        self,
        *,
        session_id: SessionId,
        process_id: ProcessId,
    ) -> Ack:
        """Subscribes to the screen of a process. A `process.screen` with `snapshot` follows the reply, also if the connection is attached already.
        Fails with `INVALID_STATE` unless the connection has joined the session, and with `NOT_FOUND` if the process does not exist. The
        subscription ends when the connection leaves the session, or its caller loses the permission.

        Requires `session:write`. The reply is `ack`.
        """
        reply: Ack = await self.request(
            "attach_process",
            {
                "sessionId": session_id,
                "processId": process_id,
            },
        )
        return reply

    async def detach_process(
        self,
        *,
        session_id: SessionId,
        process_id: ProcessId,
    ) -> Ack:
        """Unsubscribes from the screen of a process. The process continues. Succeeds also if the connection is not attached.

        Requires `session:write`. The reply is `ack`.
        """
        reply: Ack = await self.request(
            "detach_process",
            {
                "sessionId": session_id,
                "processId": process_id,
            },
        )
        return reply

    async def write_process(
        self,
        *,
        session_id: SessionId,
        process_id: ProcessId,
        data: str,
    ) -> Ack:
        """Sends keys or pasted text to the terminal of a process. The input is not stored. Fails with `INVALID_STATE` if the process has exited,
        or has left more than `processInputBytes` unread. Counts towards `processInputsPerWindow` instead of `messagesPerWindow`.

        Requires `session:write`. The reply is `ack`.

        Arguments:

        - data: The input, with the escape sequences of xterm. Enter is a carriage return.
        """
        reply: Ack = await self.request(
            "write_process",
            {
                "sessionId": session_id,
                "processId": process_id,
                "data": data,
            },
        )
        return reply

    async def resize_process(
        self,
        *,
        session_id: SessionId,
        process_id: ProcessId,
        columns: TerminalColumns,
        rows: TerminalRows,
    ) -> Ack:
        """Changes the size of the terminal of a process, for all attached connections. Fails with `INVALID_STATE` if the process has exited. Counts
        towards `processInputsPerWindow` instead of `messagesPerWindow`.

        Requires `session:write`. The reply is `ack`.
        """
        reply: Ack = await self.request(
            "resize_process",
            {
                "sessionId": session_id,
                "processId": process_id,
                "columns": columns,
                "rows": rows,
            },
        )
        return reply

    async def join_room(
        self,
        *,
        room_id: RoomAddress,
        after_seq: Optional[Count] = None,
        epoch: Optional[Epoch] = None,
        events: Optional[RoomSubscriptions] = None,
    ) -> RoomJoined:
        """Joins a room. After `room_joined`, the events after `afterSeq` follow, then `room_synced`, then live events. No event that the client
        subscribes to is lost or sent twice in between, except that droppable ones are not replayed. A client that is rejected receives nothing of the room.

        Fails with `ROOM_NOT_FOUND` for a private room that the caller may not see, with `ROOM_FULL` if it holds `maxSize` other people, and with
        `JOIN_DENIED` for the inbox of another member.

        Requires `room:read`. The reply is `room_joined`.

        Arguments:

        - after_seq: Sequence number of the last event that the client has received. Without it, only new events follow.
        - epoch: Epoch of the log that `afterSeq` refers to.
        - events: Names of the events to receive; the room's `defaultSubscriptions` by default.
        """
        reply: RoomJoined = await self.request(
            "join_room",
            gathered(
                {
                    "roomId": room_id,
                },
                {
                    "afterSeq": after_seq,
                    "epoch": epoch,
                    "events": events,
                },
            ),
        )
        return reply

    async def leave_room(
        self,
        *,
        room_id: RoomAddress,
    ) -> Ack:
        """Leaves a room. Has no effect if the connection has not joined it.

        Requires `room:read`. The reply is `ack`.
        """
        reply: Ack = await self.request(
            "leave_room",
            {
                "roomId": room_id,
            },
        )
        return reply

    async def subscribe_room(
        self,
        *,
        room_id: RoomAddress,
        events: RoomSubscriptions,
    ) -> Ack:
        """Replaces the names of the events that the connection receives in a room. Fails with `FORBIDDEN` if it has not joined the room.

        Requires `room:read`. The reply is `ack`.

        Arguments:

        - events: Names of the events to receive from now on.
        """
        reply: Ack = await self.request(
            "subscribe_room",
            {
                "roomId": room_id,
                "events": events,
            },
        )
        return reply

    async def trigger(
        self,
        *,
        room_id: RoomAddress,
        event: RoomEventName,
        data: Union[Any, Unset] = UNSET,
        meta: Optional[Mapping[str, Any]] = None,
        client_event_id: Optional[ClientEventId] = None,
    ) -> Triggered:
        """Sends an event to a room that the connection has joined, or to an inbox. The reply follows once the event is committed. The sender
        receives its own event, before the reply, if it subscribes to it. Fails with `FORBIDDEN` if the connection has not joined the room.

        These messages count towards `triggersPerWindow` instead of `messagesPerWindow`. The reply to a droppable event does not wait for its commit.

        Droppable events can overtake other events or be overtaken, and missing them causes no `reset`. Only 2 to 256 KiB of them are on their
        way to a client, depending on how fast it answers pings or polls. This also holds behind a proxy or another gateway. They pass through
        the room's log, so a room that takes more than 64 MiB in two minutes keeps events without a `history` for a shorter time.

        `JoinedRoom` of the SDKs and the client of the rooms package never queue or repeat a droppable event. They drop it and return `seq: 0`
        while offline, beyond 54 a second, or with 8 KiB unacknowledged. With `socket.io-client`, use `socket.volatile.emit`.

        Requires `room:write`. The reply is `triggered`.

        Arguments:

        - event: Name of the event. Fails with `EVENT_NOT_ALLOWED` if the room does not define it, and with `FORBIDDEN` if `backendOnly` excludes the caller.
        - data: Content of the event; null by default. Fails with `VALIDATION_FAILED` if it does not match the schema of the event.
        - meta: Additional data, which no schema checks.
        """
        reply: Triggered = await self.request(
            "trigger",
            gathered(
                {
                    "roomId": room_id,
                    "event": event,
                },
                {
                    "meta": meta,
                    "clientEventId": client_event_id,
                },
                {
                    "data": data,
                },
            ),
        )
        return reply
