import type { ServerEvent } from "../generated/events.ts";
import type { StateSnapshot, TurnQueued } from "../generated/types.ts";
import { isDurable } from "../shared/session-cursor.ts";
import type { SessionHandle } from "./session.ts";

/** The sessions joined by a client. A session may be joined more than once. */
export class JoinedSessions {
  readonly #byId = new Map<string, Set<SessionHandle>>();

  add(session: SessionHandle): void {
    this.#byId.set(session.id, (this.#byId.get(session.id) ?? new Set()).add(session));
  }

  /** Removes a handle. Returns whether it was the session's last one. */
  remove(session: SessionHandle): boolean {
    const handles = this.#byId.get(session.id);
    handles?.delete(session);
    if (handles === undefined || handles.size > 0) return false;
    return this.#byId.delete(session.id);
  }

  /**
   * Passes an event to the handles of its session.
   *
   * @param size length of its JSON, in characters
   * @returns false if all handles have received it already, or will receive it again
   */
  receive(event: ServerEvent, size: number): boolean {
    if (event.type === "state_snapshot") this.#joined(event);
    const handles = "sessionId" in event && event.sessionId !== undefined ? this.#byId.get(event.sessionId) : undefined;
    if (handles === undefined) return true;
    let isNews = !isDurable(event);
    for (const handle of [...handles]) isNews = handle.receive(event, size) || isNews;
    return isNews;
  }

  /** This client has queued a turn. The gateway notifies only the others. */
  queued(event: Omit<TurnQueued, "type">): void {
    for (const handle of this.#byId.get(event.sessionId) ?? []) handle.queued(event);
  }

  /** A new connection is open: rejoins all sessions. */
  connected(): void {
    for (const handle of this.#all()) handle.rejoin();
  }

  /** Joins a session again for each of its handles, for example after the connection has left it. */
  rejoin(sessionId: string): void {
    for (const handle of this.#byId.get(sessionId) ?? []) handle.rejoin();
  }

  disconnected(): void {
    for (const handle of this.#all()) handle.disconnected();
  }

  /** Ends all sessions. @param error the reason; null if the caller closed the client */
  end(error: Error | null): void {
    const all = this.#all();
    this.#byId.clear();
    for (const handle of all) handle.end(error);
  }

  /**
   * A `join_session` was answered. The gateway has one replay per session and connection, which now starts at `replayFrom`. If
   * that omits events of another reader, the reader that is furthest behind joins again for all.
   */
  #joined({ session: { id }, replayFrom }: StateSnapshot): void {
    const behind = [...(this.#byId.get(id) ?? [])].filter((handle) => handle.misses(replayFrom));
    behind.sort((one, other) => one.received - other.received)[0]?.rejoin();
  }

  #all(): SessionHandle[] {
    return [...this.#byId.values()].flatMap((handles) => [...handles]);
  }
}
