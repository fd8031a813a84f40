import type { OpenCall } from "./open-calls.ts";
import { asFields, asInteger, asString, type Fields } from "./rpc-message.ts";

/** Maximum number of updates without `seq` that are kept. No single event causes more. */
const MAX_UPDATES_WITHOUT_SEQ = 64;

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

/** The position in a session's log up to which the editor has received updates. */
export class SessionCursor {
  /** Parameters that open the session again. */
  readonly #params: Readonly<Fields>;
  #epoch: string | undefined;
  #seq: number | undefined;
  /** Whether updates of the log were received on the current connection. */
  #hasMoved = false;
  /** Updates since the last one with a `seq`. They may belong to an event that was not completely received. */
  #unplaced: string[] = [];
  /** Of those, the updates that may be repeated after a lost connection, in order. */
  #expected: string[] = [];
  /** Turns started by the editor, by `clientTurnId` and by `turnId`. */
  readonly #ownTurns = new Set<string>();

  /** @param params parameters of the call that opens the session */
  constructor({ cwd, mcpServers, additionalDirectories }: Readonly<Fields>) {
    this.#params = { cwd, mcpServers, additionalDirectories };
  }

  /** Whether the editor has received updates of the log. */
  get hasPlace(): boolean {
    return this.#seq !== undefined;
  }

  /** Returns the parameters of the `session/resume` that continues from here. */
  resumeParams(sessionId: string): Fields {
    return { sessionId, ...this.#params, _meta: { afterSeq: this.#seq, epoch: this.#epoch } };
  }

  /** The session was opened. @param result the response to the call */
  opened(result: unknown): void {
    const { epoch, lastSeq, resume } = asFields(asFields(result)["_meta"]);
    const isOfOtherLog = resume === "reset" && !this.#hasMoved;
    this.#epoch = asString(epoch) ?? this.#epoch;
    this.#seq = Math.max(isOfOtherLog ? 0 : (this.#seq ?? 0), asInteger(lastSeq) ?? 0);
  }

  /** The editor has started a turn. @param name its `clientTurnId` or `turnId` */
  ranTurn(name: string): void {
    this.#ownTurns.add(name);
  }

  /** The connection was lost: an event that was partly received is repeated completely. */
  lost(): void {
    this.#expected = [...this.#unplaced, ...this.#expected];
    this.#unplaced = [];
    this.#hasMoved = false;
  }

  /**
   * Handles an update.
   *
   * @param params parameters of the `session/update`
   * @param isPast whether the editor requested the session's history, including its own turns
   * @returns whether the update is new to the editor
   */
  take(params: unknown, isPast: boolean): boolean {
    const { update, _meta } = asFields(params);
    const meta = { ...asFields(_meta), ...asFields(asFields(update)["_meta"]) };
    const seq = asInteger(meta["seq"]);
    if (seq === undefined) {
      if (!this.#isNew(JSON.stringify(params))) return false;
    } else {
      // A `seq` is never repeated, unless the log was replaced. Then all updates are new.
      this.#seq = seq;
      this.#hasMoved = true;
      this.#unplaced = [];
      this.#expected = [];
    }
    return isPast || !this.#isOwnText(asFields(update), meta);
  }

  #isNew(update: string): boolean {
    this.#unplaced.push(update);
    if (this.#unplaced.length > MAX_UPDATES_WITHOUT_SEQ) this.#unplaced.shift();
    const place = this.#expected.indexOf(update);
    this.#expected = place === -1 ? [] : this.#expected.slice(place + 1);
    return place === -1;
  }

  /** Whether an update repeats the editor's own prompt. */
  #isOwnText({ sessionUpdate }: Readonly<Fields>, { clientTurnId, turnId }: Readonly<Fields>): boolean {
    if (sessionUpdate !== "user_message_chunk") return false;
    return [clientTurnId, turnId].some((name) => typeof name === "string" && this.#ownTurns.has(name));
  }
}
