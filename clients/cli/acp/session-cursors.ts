import type { OpenCall } from "./open-calls.ts";
import { asFields, asString, type Fields } from "./rpc-message.ts";
import { SessionCursor } from "./session-cursor.ts";

/** A session being opened by a call of the editor. */
interface PendingOpen {
  readonly call: OpenCall;
  readonly cursor: SessionCursor;
}

/** The editor's open sessions, with the updates that it has received. */
export class SessionCursors {
  readonly #open = new Map<string, SessionCursor>();
  readonly #opening = new Map<string, PendingOpen>();

  /** A `session/load` or `session/resume` is sent, for the first time or again. */
  began(call: OpenCall): void {
    if (this.#openingOf(call) === undefined)
      this.#opening.set(sessionIdOf(call.params), { call, cursor: new SessionCursor(asFields(call.params)) });
  }

  /** A `session/new`, `session/load` or `session/resume` has succeeded. */
  opened(call: OpenCall, result: unknown): void {
    const params = asFields(call.params);
    const sessionId = asString(params["sessionId"]) ?? sessionIdOf(result);
    const cursor = this.#openingOf(call)?.cursor ?? new SessionCursor(params);
    this.failed(call);
    cursor.opened(result);
    this.#open.set(sessionId, cursor);
  }

  /** A session could not be opened. If it was open before, it stays open. */
  failed(call: OpenCall): void {
    if (this.#openingOf(call) !== undefined) this.#opening.delete(sessionIdOf(call.params));
  }

  /** Whether a session is being opened by this call. */
  isOpening(call: OpenCall): boolean {
    return this.#openingOf(call) !== undefined;
  }

  closed(sessionId: string): void {
    this.#open.delete(sessionId);
  }

  closedAll(): void {
    this.#open.clear();
  }

  /** The connection was lost. */
  lost(): void {
    for (const cursor of this.#open.values()) cursor.lost();
    for (const { cursor } of this.#opening.values()) cursor.lost();
  }

  /** The sessions to restore, except for those that the editor is opening itself. */
  get open(): string[] {
    return [...this.#open.keys()].filter((sessionId) => !this.#opening.has(sessionId));
  }

  get(sessionId: string): SessionCursor | undefined {
    return this.#open.get(sessionId);
  }

  /** Returns the parameters that continue an interrupted `session/load`; null if the editor has received nothing of it yet. */
  resumeParams(call: OpenCall): Fields | null {
    const cursor = this.#openingOf(call)?.cursor;
    return cursor?.hasPlace ? cursor.resumeParams(sessionIdOf(call.params)) : null;
  }

  /** The editor has started a turn. @param name its `clientTurnId` or `turnId` */
  ranTurn(sessionId: string, name: unknown): void {
    if (typeof name === "string") this.#open.get(sessionId)?.ranTurn(name);
  }

  /** Handles a `session/update`. Returns whether it is new to the editor. */
  take(params: unknown): boolean {
    const sessionId = sessionIdOf(params);
    const opening = this.#opening.get(sessionId);
    if (opening !== undefined) return opening.cursor.take(params, opening.call.method === "session/load");
    return this.#open.get(sessionId)?.take(params, false) ?? true;
  }

  #openingOf(call: OpenCall): PendingOpen | undefined {
    const opening = this.#opening.get(sessionIdOf(call.params));
    return opening?.call === call ? opening : undefined;
  }
}

/** Returns the session ID in parameters; empty if there is none. */
export function sessionIdOf(params: unknown): string {
  return asString(asFields(params)["sessionId"]) ?? "";
}
