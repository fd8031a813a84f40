import type { AcpNotice, DurableEvent } from "../../../generated/gateway/types.ts";
import type { Committed } from "../../../packages/event-log/event-log.ts";
import { type EventSource, planReplay, Replay, type ReplayPlan } from "../../../packages/event-log/replay.ts";
import { payloads } from "../../../packages/event-log/text-frame.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { visibleTo } from "../../sessions/errors.ts";
import type { LogRange } from "../../sessions/history/history.ts";
import type { HistoryService } from "../../sessions/history/history-service.ts";
import type { Broadcaster, Subscriber } from "../../sessions/log/broadcaster.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { SYSTEM_USER } from "../../sessions/state/session-state.ts";
import type { AcpClient } from "./acp-client.ts";
import { clientHost } from "./client-host.ts";
import { ForwardedRequests, type UserRequest } from "./forwarded-requests.ts";
import { permissionRequest } from "./mapping/requests.ts";
import { SessionUpdates } from "./mapping/session-updates.ts";
import { Prompts } from "./prompts.ts";

/** Maximum size of a page when reading the log. */
const PAGE_BYTES = 256 * 1024;
const PAGE_EVENTS = 5000;

export interface AcpSessionOptions extends Pick<ModuleContext, "logger"> {
  readonly session: SessionRuntime;
  readonly client: AcpClient;
  /** The member that the client belongs to. */
  readonly member: Membership;
  readonly broadcaster: Broadcaster;
  readonly events: EventSource;
  readonly history: HistoryService;
}

/** Parameters for opening a session. */
export interface OpenOptions {
  /** Absolute path of the client's folder. */
  readonly cwd: string;
  readonly cursor: { readonly afterSeq?: number; readonly epoch?: string };
  /** Whether to replay the user's messages as well, because the client does not know the session. */
  readonly isLoad: boolean;
  /** Explanations of what the agent lacks, such as the client's folder. */
  readonly notices?: Readonly<Partial<Record<AcpNotice, string | null>>>;
}

/** Result of opening a session. */
export interface OpenResult {
  readonly resume: ReplayPlan["resume"];
  readonly epoch: string;
  /** Sequence number of the last event that was considered. */
  readonly lastSeq: number;
}

/** State of following the session's log. Replaced when the session is opened again. */
interface Subscription {
  readonly updates: SessionUpdates;
  readonly requests: ForwardedRequests;
  readonly replay: Replay;
}

/**
 * A session opened by a client. Sends the log as `session/update`s, runs the client's turns, and forwards questions and
 * permission requests. The client may open it again; prompts that wait for their turns stay open.
 */
export class AcpSession implements Subscriber {
  readonly session: SessionRuntime;
  readonly prompts: Prompts;
  /** Absolute path of the client's folder. */
  cwd = "/";
  readonly #options: AcpSessionOptions;
  #subscription: Subscription | null = null;
  #isClosed = false;
  #notices: [kind: string, text: string | null | undefined][] = [];
  /** Sequence number of the last handled event. */
  #position = 0;
  /** Parts of the log that a replay omits, because their turns were rewound. */
  #omitted: readonly LogRange[] = [];
  #awaited: { seq: number; resolve: () => void }[] = [];

  constructor(options: AcpSessionOptions) {
    const { session, client, member, history, logger } = options;
    this.session = session;
    this.#options = options;
    this.prompts = new Prompts({
      session,
      member,
      history,
      logger,
      host: clientHost(client, session.record.id, () => this.cwd),
      onOwnTurn: (turnId) => this.#subscription?.updates.ownTurn(turnId),
      reached: (seq) => this.reached(seq),
    });
  }

  get userId(): string {
    return this.#options.member.userId;
  }

  /**
   * Follows the session from a cursor on. Resolves when the events that the cursor asks for have been sent. Must not be
   * called while another call is running.
   *
   * @throws GatewayError INVALID_STATE if the client has left in the meantime
   * @throws Error if the log cannot be read
   */
  async open({ cwd, cursor, isLoad, notices = {} }: OpenOptions): Promise<OpenResult> {
    const { session, client, broadcaster, events } = this.#options;
    this.#assertOpen();
    // Access may have been withdrawn since the request.
    visibleTo(this.userId, session);
    this.#unsubscribe();
    this.cwd = cwd;
    this.#notices = Object.entries(notices);
    // No event is appended before the next `await`, so snapshot, cursor and subscription are consistent.
    const snapshot = session.snapshot();
    const plan = planReplay(cursor, snapshot);
    const updates = new SessionUpdates({
      cwd,
      takesBooleans: client.offers("session", "configOptions", "boolean"),
      offersClear: () => !session.hasDemoAgent,
    });
    for (const turnId of this.prompts.turns) updates.ownTurn(turnId);
    updates.replaying = isLoad;
    const requests = this.#createRequests(updates);
    for (const request of snapshot.pendingRequests) if (request.seq <= plan.afterSeq) requests.add(request);
    const sink = {
      write: (frames: Buffer, lastSeq: number) => this.#take(frames, lastSeq),
      drained: () => client.channel.drained(),
      synced: () => {
        updates.replaying = false;
        requests.goLive();
      },
    };
    const replay = new Replay(events, sink, session.log, plan.afterSeq);
    this.#subscription = { updates, requests, replay };
    this.#position = plan.afterSeq;
    broadcaster.joinLog(session.record.id, this);
    await session.log.whenCommitted(snapshot.lastSeq);
    await this.#readRunningTurn(updates, plan.afterSeq);
    this.#omitted = isLoad ? await this.#options.history.rewound(session) : [];
    await replay.run(snapshot.lastSeq);
    this.#assertOpen();
    return { resume: plan.resume, epoch: snapshot.epoch, lastSeq: Math.max(snapshot.lastSeq, this.#position) };
  }

  /** Explains once what the agent lacks. The notices are messages, because editors collapse thoughts. */
  sendNotices(): void {
    for (const [notice, text] of this.#notices.splice(0)) {
      if (!text) continue;
      const update = { sessionUpdate: "agent_message_chunk", content: { type: "text", text: `${text}\n\n` }, _meta: { notice } };
      this.#options.client.update(this.session.record.id, update);
    }
  }

  /** Whether the client can answer a question or permission request. */
  canAsk(request: UserRequest): boolean {
    return this.#subscription?.requests.canAsk(request) ?? false;
  }

  deliverEvents(committed: Committed): void {
    this.#subscription?.replay.deliver(committed);
  }

  deliverMessage(): void {
    // The protocol has no equivalent of messages that are not events.
  }

  flush(): void {
    // `AcpConnection.update` writes immediately.
  }

  /** Called when the session was deleted, or the caller cannot see it any longer. */
  leave(): void {
    const { id } = this.session.record;
    const { sessions, routing } = this.#options.client;
    if (sessions.get(id) === this) sessions.delete(id);
    this.close(new GatewayError("SESSION_NOT_FOUND", "The session was deleted.", { sessionId: id }));
    routing?.sessionDeleted(id);
  }

  /**
   * Stops following the session. Its turns continue.
   *
   * @param reason error returned for open prompts
   */
  close(reason: GatewayError): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#unsubscribe();
    this.prompts.leave(reason);
    for (const { resolve } of this.#awaited.splice(0)) resolve();
  }

  #unsubscribe(): void {
    this.#subscription?.replay.cancel();
    this.#subscription?.requests.close();
    this.#subscription = null;
    this.#options.broadcaster.leaveLog(this.session.record.id, this);
  }

  /** @throws GatewayError INVALID_STATE */
  #assertOpen(): void {
    const { client, member } = this.#options;
    if (this.#isClosed || !client.belongsTo(member)) throw new GatewayError("INVALID_STATE", "The client has left the session.");
  }

  #createRequests(updates: SessionUpdates): ForwardedRequests {
    const { session, client, member, logger } = this.#options;
    return new ForwardedRequests({
      session,
      client,
      member,
      permissionRequest: (request) => permissionRequest(request, updates.toolCall(request.turnId, request.toolCallId), this.cwd),
      logger,
      isUnanswerable: (request) => this.#isUnanswerable(request),
    });
  }

  /** Reads the events of the turn that runs at the cursor, so that later updates are the same as if the client had never left. */
  async #readRunningTurn(updates: SessionUpdates, cursor: number): Promise<void> {
    const { session, events, history } = this.#options;
    const first = await history.turnStartAt(session, cursor);
    if (first === null) return;
    const { id: logId } = session.record;
    for (let afterSeq = first - 1; afterSeq < cursor && !this.#isClosed;) {
      const page = await events.events({ logId, afterSeq, untilSeq: cursor, maxBytes: PAGE_BYTES, maxCount: PAGE_EVENTS });
      if (page.count === 0) return;
      const { buffer, byteOffset, byteLength } = page.frames;
      for (const json of payloads(Buffer.from(buffer, byteOffset, byteLength))) updates.take(JSON.parse(json) as DurableEvent);
      afterSeq = page.lastSeq;
    }
  }

  #take(frames: Buffer, lastSeq: number): void {
    for (const json of payloads(frames)) this.#event(JSON.parse(json) as DurableEvent);
    this.#position = lastSeq;
    if (this.#awaited.length === 0) return;
    const reached = this.#awaited.filter(({ seq }) => seq <= lastSeq);
    this.#awaited = this.#awaited.filter(({ seq }) => seq > lastSeq);
    for (const { resolve } of reached) resolve();
  }

  #event(event: DurableEvent): void {
    if (this.#subscription === null) return;
    const { updates, requests } = this.#subscription;
    const { client, session } = this.#options;
    // Must come before the updates, which omit the prompt if the client has started the turn.
    if (event.type === "turn_started") this.prompts.started(event.turnId, event.clientTurnId);
    updates.ownsTerminals = this.prompts.providesTerminals;
    const changes = updates.take(event);
    if (!this.#isOmitted(event)) for (const update of changes) client.update(session.record.id, update);
    switch (event.type) {
      case "permission_requested":
      case "question_requested":
        requests.add(event);
        break;
      case "approval_resolved":
      case "question_answered":
        requests.remove(event.requestId);
        break;
      case "turn_complete":
      case "turn_stopped":
      case "turn_error":
        requests.removeTurn(event.turnId);
        this.prompts.ended(event);
        break;
    }
  }

  #isOmitted({ seq, turnId }: DurableEvent & { turnId?: string }): boolean {
    return turnId !== undefined && this.#omitted.some(({ afterSeq, untilSeq }) => seq > afterSeq && seq < untilSeq);
  }

  /** Resolves when an event has been handled, or the session was closed. */
  reached(seq: number): Promise<void> {
    if (this.#isClosed || seq <= this.#position) return Promise.resolve();
    return new Promise((resolve) => this.#awaited.push({ seq, resolve }));
  }

  /** Whether no client that follows the session can answer a request of a turn that was started by an editor or the agent. */
  #isUnanswerable(request: UserRequest): boolean {
    const watchers = [...this.#options.broadcaster.participants(this.session.record.id)];
    if (!watchers.every((watcher) => watcher instanceof AcpSession && !watcher.canAsk(request))) return false;
    if (this.session.turn.ownerOf(request.turnId) === SYSTEM_USER) return true;
    return watchers.some((watcher) => watcher instanceof AcpSession && watcher.prompts.owns(request.turnId));
  }
}
