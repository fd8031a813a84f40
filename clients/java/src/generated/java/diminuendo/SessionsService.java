// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.io.InputStream;

/** The endpoints of {@link Services#sessions}. */
public final class SessionsService {
  private final Caller caller;

  SessionsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the tenant's sessions, most recently updated first. Archived sessions are omitted by default.
   * <p>{@code GET /api/v1/sessions}. Requires {@code session:read}.
   */
  public SessionPage list(SessionsListParams params, CallOption... options) {
    return caller.fetch(SessionPage.class, new Call("GET", "/api/v1/sessions", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("includeArchived", params.includeArchived()).query("projectId", params.projectId()).query("query", params.query()).query("idPrefix", params.idPrefix()));
  }

  /**
   * Lists the tenant's sessions, most recently updated first. Archived sessions are omitted by default.
   * <p>{@code GET /api/v1/sessions}. Requires {@code session:read}.
   */
  public SessionPage list(CallOption... options) {
    return caller.fetch(SessionPage.class, new Call("GET", "/api/v1/sessions", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/sessions}, and loads the pages on demand. */
  public Items<Session> listAll(SessionsListParams params, CallOption... options) {
    return new Items<>(caller, Session.class, () -> new Call("GET", "/api/v1/sessions", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("includeArchived", params.includeArchived()).query("projectId", params.projectId()).query("query", params.query()).query("idPrefix", params.idPrefix()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/sessions}, and loads the pages on demand. */
  public Items<Session> listAll(CallOption... options) {
    return new Items<>(caller, Session.class, () -> new Call("GET", "/api/v1/sessions", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Creates a session. Its agent starts with the first turn, unless the session was prepared. Fails with {@code AGENT_NOT_FOUND} if the agent type is unknown.
   * <p>{@code POST /api/v1/sessions}. Requires {@code session:create}.
   */
  public Session create(NewSession body, CallOption... options) {
    return caller.fetch(Session.class, new Call("POST", "/api/v1/sessions", Call.Mode.KEYED, options, 201).json(body));
  }

  /**
   * Returns a session.
   * <p><code>GET /api/v1/sessions/{sessionId}</code>. Requires {@code session:read}.
   */
  public Session read(String sessionId, CallOption... options) {
    return caller.fetch(Session.class, new Call("GET", "/api/v1/sessions/{sessionId}", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Updates the name, project or metadata of a session. Omitted fields stay unchanged.
   * <p><code>PATCH /api/v1/sessions/{sessionId}</code>. Requires {@code session:write}.
   */
  public Session update(String sessionId, SessionPatch body, CallOption... options) {
    return caller.fetch(Session.class, new Call("PATCH", "/api/v1/sessions/{sessionId}", Call.Mode.KEYED, options, 200).path("sessionId", sessionId).json(body));
  }

  /**
   * Deletes a session with its log, workspace and configuration. A running turn is stopped. For its creator, {@code session:delete_own} suffices.
   * <p><code>DELETE /api/v1/sessions/{sessionId}</code>. Requires {@code session:delete}.
   */
  public void delete(String sessionId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/sessions/{sessionId}", Call.Mode.KEYED, options, 204).path("sessionId", sessionId));
  }

  /**
   * Archives a session. Archived sessions accept no turns and are omitted from lists by default. Fails with {@code TURN_IN_PROGRESS}
   * while a turn is running or queued. The workspace is then reduced to what cannot be rebuilt, and restored when it is needed.
   * <p><code>POST /api/v1/sessions/{sessionId}/archive</code>. Requires {@code session:archive}.
   */
  public Session archive(String sessionId, CallOption... options) {
    return caller.fetch(Session.class, new Call("POST", "/api/v1/sessions/{sessionId}/archive", Call.Mode.KEYED, options, 200).path("sessionId", sessionId));
  }

  /**
   * Unarchives a session. It accepts turns again.
   * <p><code>POST /api/v1/sessions/{sessionId}/unarchive</code>. Requires {@code session:archive}.
   */
  public Session unarchive(String sessionId, CallOption... options) {
    return caller.fetch(Session.class, new Call("POST", "/api/v1/sessions/{sessionId}/unarchive", Call.Mode.KEYED, options, 200).path("sessionId", sessionId));
  }

  /**
   * Lists the messages of a session's conversation. Pages go from newest to oldest; messages within a page are in chronological
   * order.
   * <p><code>GET /api/v1/sessions/{sessionId}/messages</code>. Requires {@code session:read}.
   */
  public MessagePage messages(String sessionId, SessionsMessagesParams params, CallOption... options) {
    return caller.fetch(MessagePage.class, new Call("GET", "/api/v1/sessions/{sessionId}/messages", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the messages of a session's conversation. Pages go from newest to oldest; messages within a page are in chronological
   * order.
   * <p><code>GET /api/v1/sessions/{sessionId}/messages</code>. Requires {@code session:read}.
   */
  public MessagePage messages(String sessionId, CallOption... options) {
    return caller.fetch(MessagePage.class, new Call("GET", "/api/v1/sessions/{sessionId}/messages", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/sessions/{sessionId}/messages</code>, and loads the pages on demand. */
  public Items<HistoryMessage> messagesAll(String sessionId, SessionsMessagesParams params, CallOption... options) {
    return new Items<>(caller, HistoryMessage.class, () -> new Call("GET", "/api/v1/sessions/{sessionId}/messages", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/sessions/{sessionId}/messages</code>, and loads the pages on demand. */
  public Items<HistoryMessage> messagesAll(String sessionId, CallOption... options) {
    return new Items<>(caller, HistoryMessage.class, () -> new Call("GET", "/api/v1/sessions/{sessionId}/messages", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Runs a turn. The response is sent as soon as the turn is accepted; <code>GET /api/v1/sessions/{sessionId}/events</code> returns its
   * events.
   * <p><code>POST /api/v1/sessions/{sessionId}/turns</code>. Requires {@code session:write}.
   */
  public TurnReceipt runTurn(String sessionId, NewTurn body, CallOption... options) {
    return caller.fetch(TurnReceipt.class, new Call("POST", "/api/v1/sessions/{sessionId}/turns", Call.Mode.KEYED, options, 202).path("sessionId", sessionId).json(body));
  }

  /**
   * Stops the running turn. Fails with {@code NO_ACTIVE_TURN} if none is running.
   * <p><code>POST /api/v1/sessions/{sessionId}/stop</code>. Requires {@code session:write}.
   */
  public TurnReference stop(String sessionId, CallOption... options) {
    return caller.fetch(TurnReference.class, new Call("POST", "/api/v1/sessions/{sessionId}/stop", Call.Mode.KEYED, options, 202).path("sessionId", sessionId));
  }

  /**
   * Sends guidance to the running turn. Fails with {@code NO_ACTIVE_TURN} if none is running.
   * <p><code>POST /api/v1/sessions/{sessionId}/steer</code>. Requires {@code session:steer}.
   */
  public TurnReference steer(String sessionId, Guidance body, CallOption... options) {
    return caller.fetch(TurnReference.class, new Call("POST", "/api/v1/sessions/{sessionId}/steer", Call.Mode.KEYED, options, 202).path("sessionId", sessionId).json(body));
  }

  /**
   * Answers a question or permission request of the agent. Only the first answer counts; later ones fail with
   * {@code QUESTION_NOT_FOUND}. If the tenant has the setting {@code sessions.approvers}, others than these can only reject a permission request.
   * <p><code>POST /api/v1/sessions/{sessionId}/answers</code>. Requires {@code session:write}.
   */
  public AnswerReceipt answer(String sessionId, NewAnswer body, CallOption... options) {
    return caller.fetch(AnswerReceipt.class, new Call("POST", "/api/v1/sessions/{sessionId}/answers", Call.Mode.KEYED, options, 202).path("sessionId", sessionId).json(body));
  }

  /**
   * Rewinds a turn and all later ones. The conversation and the files are then as before that turn, and the agent does not remember
   * the rewound turns. Fails with {@code TURN_IN_PROGRESS} while a turn is running or queued, and with {@code NOT_FOUND} if the conversation has no
   * such turn. A repository also gets its earlier HEAD, branch and index. If git fails at that, the turns are rewound all the same, and the
   * request fails with {@code CONFLICT}.
   * <p><code>POST /api/v1/sessions/{sessionId}/rewind</code>. Requires {@code session:write}.
   */
  public TurnReference rewind(String sessionId, Rewind body, CallOption... options) {
    return caller.fetch(TurnReference.class, new Call("POST", "/api/v1/sessions/{sessionId}/rewind", Call.Mode.SLOW, options, 202).path("sessionId", sessionId).json(body));
  }

  /**
   * Restores a stored version of a workspace file. It becomes the newest version, which is returned. Fails with {@code TURN_IN_PROGRESS} while a
   * turn is running or queued, and with {@code FILE_TOO_LARGE} if the content of the version is not stored.
   * <p><code>POST /api/v1/sessions/{sessionId}/files/restore</code>. Requires {@code session:write}.
   */
  public FileVersion restoreFile(String sessionId, FileVersion body, CallOption... options) {
    return caller.fetch(FileVersion.class, new Call("POST", "/api/v1/sessions/{sessionId}/files/restore", Call.Mode.KEYED, options, 202).path("sessionId", sessionId).json(body));
  }

  /**
   * Returns the events of a session in pages, or streams them. With {@code Accept: text/event-stream}, the response is a stream of
   * server-sent events:
   * <ul>
   * <li>first {@code state_snapshot},
   * <li>then the events after {@code Last-Event-ID} or {@code afterSeq}, each with its {@code seq} as {@code id} and its {@code type} as {@code event}; without either, this part is empty,
   * <li>then {@code session_synced}, followed by live events, and by {@code turn_queued}, which is not part of the log,
   * <li>and, before the gateway ends the stream, its reason: {@code session_deleted}, {@code server_shutdown}, or {@code error} if the log cannot be read.
   * </ul>
   * <p><code>GET /api/v1/sessions/{sessionId}/events</code>. Requires {@code session:read}.
   */
  public EventPage events(String sessionId, SessionsEventsParams params, CallOption... options) {
    return caller.fetch(EventPage.class, new Call("GET", "/api/v1/sessions/{sessionId}/events", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("limit", params.limit()).query("cursor", params.cursor()).query("afterSeq", params.afterSeq()).query("epoch", params.epoch()));
  }

  /**
   * Returns the events of a session in pages, or streams them. With {@code Accept: text/event-stream}, the response is a stream of
   * server-sent events:
   * <ul>
   * <li>first {@code state_snapshot},
   * <li>then the events after {@code Last-Event-ID} or {@code afterSeq}, each with its {@code seq} as {@code id} and its {@code type} as {@code event}; without either, this part is empty,
   * <li>then {@code session_synced}, followed by live events, and by {@code turn_queued}, which is not part of the log,
   * <li>and, before the gateway ends the stream, its reason: {@code session_deleted}, {@code server_shutdown}, or {@code error} if the log cannot be read.
   * </ul>
   * <p><code>GET /api/v1/sessions/{sessionId}/events</code>. Requires {@code session:read}.
   */
  public EventPage events(String sessionId, CallOption... options) {
    return caller.fetch(EventPage.class, new Call("GET", "/api/v1/sessions/{sessionId}/events", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/sessions/{sessionId}/events</code>, and loads the pages on demand. */
  public Items<DurableEvent> eventsAll(String sessionId, SessionsEventsParams params, CallOption... options) {
    return new Items<>(caller, DurableEvent.class, () -> new Call("GET", "/api/v1/sessions/{sessionId}/events", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("limit", params.limit()).query("cursor", params.cursor()).query("afterSeq", params.afterSeq()).query("epoch", params.epoch()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/sessions/{sessionId}/events</code>, and loads the pages on demand. */
  public Items<DurableEvent> eventsAll(String sessionId, CallOption... options) {
    return new Items<>(caller, DurableEvent.class, () -> new Call("GET", "/api/v1/sessions/{sessionId}/events", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /** Follows the server-sent events of <code>GET /api/v1/sessions/{sessionId}/events</code>. After a lost connection, it reconnects and resumes. */
  public EventStream<SessionStreamEvent> eventsStream(String sessionId, SessionsEventsStreamParams params, CallOption... options) {
    return caller.follow(SessionStreamEvent.class, new Call("GET", "/api/v1/sessions/{sessionId}/events", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("afterSeq", params.afterSeq()).query("epoch", params.epoch()).header("last-event-id", params.lastEventId()));
  }

  /** Follows the server-sent events of <code>GET /api/v1/sessions/{sessionId}/events</code>. After a lost connection, it reconnects and resumes. */
  public EventStream<SessionStreamEvent> eventsStream(String sessionId, CallOption... options) {
    return caller.follow(SessionStreamEvent.class, new Call("GET", "/api/v1/sessions/{sessionId}/events", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Exports a session. As {@code jsonl}, each line is one event, and media files are included; as {@code markdown}, only the conversation
   * is exported. HTML in its messages stays text, and images become links.
   * <p><code>GET /api/v1/sessions/{sessionId}/export</code>. Requires {@code session:read}.
   */
  public InputStream export(String sessionId, SessionsExportParams params, CallOption... options) {
    return caller.download(new Call("GET", "/api/v1/sessions/{sessionId}/export", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("format", params.format()));
  }

  /**
   * Exports a session. As {@code jsonl}, each line is one event, and media files are included; as {@code markdown}, only the conversation
   * is exported. HTML in its messages stays text, and images become links.
   * <p><code>GET /api/v1/sessions/{sessionId}/export</code>. Requires {@code session:read}.
   */
  public InputStream export(String sessionId, CallOption... options) {
    return caller.download(new Call("GET", "/api/v1/sessions/{sessionId}/export", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Forks a session. The new session starts with the log and the workspace files as of an event, and has its own {@code epoch}. A repository gets HEAD, branch, index and files of the newest checkpoint up to that event.
   * <p><code>POST /api/v1/sessions/{sessionId}/fork</code>. Requires {@code session:create}.
   */
  public Session fork(String sessionId, Fork body, CallOption... options) {
    return caller.fetch(Session.class, new Call("POST", "/api/v1/sessions/{sessionId}/fork", Call.Mode.SLOW, options, 201).path("sessionId", sessionId).json(body));
  }
}
