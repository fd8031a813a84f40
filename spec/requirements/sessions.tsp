using Protocol;

namespace Diminuendo;

/** Sessions: their messages, logs, states and names, and the isolation of tenants. */
@requirements("gateway")
enum SessionRules {
  /**
   * `create_session` is answered with `session_created`: the new session has the given name, agent type, project and
   * metadata, is `inactive`, not archived, and has no events.
   */
  `WS-SESSION-1`,

  /** `create_session` with an unknown agent type is `AGENT_NOT_FOUND`. */
  `WS-SESSION-2`,

  /**
   * `list_sessions` lists the sessions of the tenant, the most recently updated first, in pages that follow each other
   * without gap and overlap.
   */
  `WS-SESSION-3`,

  /**
   * `list_sessions` leaves archived sessions out unless `includeArchived` is true, and with `projectId` lists those of
   * that project alone.
   */
  `WS-SESSION-4`,

  /** `rename_session` gives a session its name, answered with `session_updated`. */
  `WS-SESSION-5`,

  /**
   * `archive_session` and `unarchive_session` set and clear `archived`, answered with `session_archived` and
   * `session_unarchived`.
   */
  `WS-SESSION-6`,

  /** `delete_session` removes a session permanently, answered with `session_deleted`: afterwards it is `SESSION_NOT_FOUND`. */
  `WS-SESSION-7`,

  /** A message about a session that does not exist is `SESSION_NOT_FOUND`. */
  `WS-SESSION-8`,

  /** A session that is created, renamed, archived, unarchived or deleted is announced to the other connections of the tenant. */
  `WS-SESSION-9`,

  /** A deletion is announced to those who have joined the session. */
  `WS-SESSION-10`,

  /** Metadata of 16 KiB as JSON is taken, one byte more is `INVALID_MESSAGE`. */
  `WS-SESSION-11`,

  /**
   * `join_session` is answered with `state_snapshot`: the session, its cursor (`epoch`, `lastSeq`), the running turn, the
   * open requests and the count of participants.
   */
  `WS-JOIN-1`,

  /**
   * With `afterSeq: n` the events n+1, n+2, … follow in order, each exactly once, then `session_synced`, then live events,
   * whatever is published meanwhile.
   */
  `WS-JOIN-2`,

  /** Without `afterSeq` only live events follow, and `resume` is `live`. */
  `WS-JOIN-3`,

  /** A cursor of another epoch, or past the end, is answered `resume: "reset"`, and everything follows from 1. */
  `WS-JOIN-4`,

  /** The snapshot of a session in which a turn runs tells that turn and its text so far. */
  `WS-JOIN-5`,

  /**
   * `leave_session` ends the events of that session on this connection; `ack` answers it, also for a session that was not
   * joined.
   */
  `WS-JOIN-6`,

  /** A connection joins `joinedSessions` sessions; one more is refused and the connection stays. */
  `WS-JOIN-7`,

  /** A lost connection cancels nothing: a turn continues, and its events are there when the client rejoins. */
  `WS-JOIN-8`,

  /** Durable events carry `sessionId`, `seq` and `ts`; `seq` starts at 1, rises by exactly 1 and is never reused. */
  `WS-LOG-1`,

  /**
   * Every event that a client has received is there after `kill -9` of the server, with the same `seq` and the same
   * content.
   */
  `WS-LOG-2`,

  /** All clients of a session see its events in the order of `seq`. */
  `WS-LOG-3`,

  /** An event is the same live, replayed, in `get_events` and over SSE. */
  `WS-LOG-4`,

  /**
   * Text deltas of a turn are merged until `coalesceTime` has passed or `coalesceBytes` are gathered, and never overtake
   * or fall behind other events of the turn.
   */
  `WS-LOG-5`,

  /** An event is at most `eventBytes` large: what an agent sends beyond it is cut, with a note that it was. */
  `WS-LOG-6`,

  /** `get_events` returns the events after `afterSeq`, at most `limit`, with `lastSeq` and whether there are more. */
  `WS-EVENTS-1`,

  /**
   * `get_history` returns the messages of the conversation with role, text and tool calls, in pages from the end by
   * `beforeSeq`.
   */
  `WS-HISTORY-1`,

  /** Every move of a session is one `session_state` event, and only the documented moves occur. */
  `WS-STATE-1`,

  /**
   * After a restart of the server every live state becomes `inactive` with reason `gateway_restarted`, and an unfinished
   * turn gets `turn_error` with `GATEWAY_RESTARTED`.
   */
  `WS-STATE-2`,

  /** A session of another tenant is `SESSION_NOT_FOUND`, in the same words as one that does not exist, for every message. */
  `WS-TENANT-1`,

  /** Lists hold nothing of another tenant. */
  `WS-TENANT-2`,

  /** No event of a tenant reaches a connection of another one. */
  `WS-TENANT-3`,

  /** Two tenants with equal user ids, project ids and client turn ids share nothing. */
  `WS-TENANT-4`,

  /**
   * The name that a session gets from its first prompt is announced to the other connections that may see the session, unless they have
   * left it.
   */
  `WS-SESSION-NAME-1`,
}
