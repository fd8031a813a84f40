import { setTimeout as delay } from "node:timers/promises";
import type { ClientCapabilities } from "@agentclientprotocol/sdk";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { notificationFrame } from "../../../generated/runtime/rpc.ts";
import type { Committed } from "../../../packages/event-log/event-log.ts";
import { payloads } from "../../../packages/event-log/text-frame.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { isSameCaller, type Membership } from "../../core/request/membership.ts";
import { isRecord } from "../../core/util/objects.ts";
import type { ConfigSubscriber } from "../../features/settings/config-caller.ts";
import type { AccessEnd, AccessHolder } from "../../identity/people/access/open-access.ts";
import type { Subscriber } from "../../sessions/log/broadcaster.ts";
import { MessageRate } from "../pipeline/message-rate.ts";
import type { AcpChannel, MessageRoute } from "./acp-channel.ts";
import type { AcpClient } from "./acp-client.ts";
import type { AcpRouting } from "./acp-routing.ts";
import type { AcpSession } from "./acp-session.ts";
import { ClientRequests } from "./client-requests.ts";
import { toSessionInfoUpdate } from "./mapping/session-info.ts";

/** Maximum time to wait for open calls before a connection is closed, in ms. */
const ANSWER_MS = 500;
/** Route of `config/update`, which concerns no session. */
const UPDATE_ROUTE: MessageRoute = { method: "config/update", sessionId: null };

/** An ACP client: its identity, capabilities, open calls and open sessions. */
export class AcpConnection implements AcpClient, Subscriber, AccessHolder {
  readonly clientId: string;
  readonly channel: AcpChannel;
  readonly requests: ClientRequests;
  readonly routing: AcpRouting | null;
  /** Receives configuration changes. Replaced when the connection logs out, which ends the subscriptions of the former user. */
  subscriber: ConfigSubscriber = this.#newSubscriber();
  /** The member that it belongs to; null before it is authenticated. */
  membership: Membership | null = null;
  /** Capabilities of the client; null before `initialize`. */
  capabilities: ClientCapabilities | null = null;
  readonly sessions = new Map<string, AcpSession>();
  /** The last queued operation of each session, by session ID. */
  readonly #busy = new Map<string, Promise<unknown>>();
  #isClosed = false;
  /** Open calls by ID. Aborted when the client cancels them. */
  readonly #calls = new Map<unknown, AbortController>();
  readonly #whenAnswered: (() => void)[] = [];
  readonly #sessionCalls = new MessageRate(LIMITS.acpSessionCallsPerWindow);
  /** Number of open calls, except for turns. Turns may take hours and must not pause the connection. */
  #waiting = 0;
  #isPaused = false;

  constructor(clientId: string, channel: AcpChannel, routingFor?: (connection: AcpConnection) => AcpRouting) {
    this.clientId = clientId;
    this.channel = channel;
    this.routing = routingFor?.(this) ?? null;
    this.requests = new ClientRequests(channel, this.routing?.idPrefix ?? null);
  }

  /**
   * The member that the connection belongs to.
   *
   * @throws GatewayError UNAUTHENTICATED
   */
  get member(): Membership {
    if (this.membership === null) throw new GatewayError("UNAUTHENTICATED", "Authenticate first.");
    return this.membership;
  }

  belongsTo(member: Membership): boolean {
    return !this.#isClosed && isSameCaller(this.membership, member);
  }

  /** Runs an operation on a session after all earlier ones have ended. */
  async exclusively<Result>(sessionId: string, run: () => Promise<Result>): Promise<Result> {
    const before = this.#busy.get(sessionId) ?? Promise.resolve();
    const doing = before.then(run, run);
    this.#busy.set(sessionId, doing);
    try {
      return await doing;
    } finally {
      if (this.#busy.get(sessionId) === doing) this.#busy.delete(sessionId);
    }
  }

  /**
   * Counts a call that starts an agent or a turn.
   *
   * @throws GatewayError RATE_LIMITED
   */
  countSessionCall(): void {
    const rateLimit = this.#sessionCalls.admit(performance.now());
    if (rateLimit.kind === "admitted") return;
    throw new GatewayError("RATE_LIMITED", "Too many sessions were opened or turns started.", { retryAfterMs: rateLimit.retryAfterMs });
  }

  /**
   * Checks that the client may open a session.
   *
   * @throws GatewayError INVALID_STATE if too many others are open
   */
  checkSessionLimit(sessionId: string): void {
    const elsewhere = this.routing?.sessionsElsewhere;
    if (this.sessions.has(sessionId) || elsewhere?.has(sessionId)) return;
    if (this.sessions.size + (elsewhere?.size ?? 0) < LIMITS.joinedSessions) return;
    const message = `The connection has reached the maximum of ${LIMITS.joinedSessions} open sessions. Close one first.`;
    throw new GatewayError("INVALID_STATE", message);
  }

  /**
   * Registers an open call.
   *
   * @param isLong whether it may take as long as a turn
   * @returns a signal that is aborted when the client cancels the call
   * @throws GatewayError INVALID_REQUEST if a call with this ID is already open
   */
  callStarted(id: unknown, isLong: boolean): AbortSignal {
    // A call with the ID null cannot be cancelled.
    const call = new AbortController();
    if (id !== null) {
      if (this.#calls.has(id)) throw new GatewayError("INVALID_REQUEST", "A call with this ID is already open.");
      this.#calls.set(id, call);
    }
    if (!isLong && ++this.#waiting >= LIMITS.acpPendingCalls && !this.#isPaused) {
      this.#isPaused = true;
      this.channel.pause();
    }
    return call.signal;
  }

  /** Removes a call that was answered. */
  callEnded(id: unknown, isLong: boolean): void {
    this.#calls.delete(id);
    if (this.#calls.size === 0) for (const resolve of this.#whenAnswered.splice(0)) resolve();
    if (isLong) return;
    this.#waiting -= 1;
    if (this.#isPaused && this.#waiting < LIMITS.acpPendingCalls) {
      this.#isPaused = false;
      this.channel.resume();
    }
  }

  /** Resolves when no call is open, or after a short time. */
  async answered(): Promise<void> {
    if (this.#calls.size === 0) return;
    await Promise.race([new Promise<void>((resolve) => this.#whenAnswered.push(resolve)), delay(ANSWER_MS, undefined, { ref: false })]);
  }

  /** Cancels a call. Ignores unknown IDs, whose calls have been answered. */
  cancelCall(id: unknown): void {
    this.#calls.get(id)?.abort();
  }

  offers(...path: readonly string[]): boolean {
    let value: unknown = this.capabilities;
    for (const name of path) value = isRecord(value) ? value[name] : undefined;
    return value === true || isRecord(value);
  }

  update(sessionId: string, update: object): void {
    const route = { method: "session/update", sessionId };
    this.channel.send(notificationFrame(route.method, `{"sessionId":"${sessionId}","update":${JSON.stringify(update)}}`), route);
  }

  // Each open session receives its events through `AcpSession`. The connection itself only receives messages about sessions.
  deliverEvents(_committed: Committed): void {}

  deliverMessage(frame: Buffer): void {
    if (this.sessions.size === 0) return;
    for (const json of payloads(frame)) {
      const info = toSessionInfoUpdate(json);
      if (info !== null && this.sessions.has(info.sessionId)) this.update(info.sessionId, info.update);
    }
  }

  flush(): void {
    // `send` writes immediately.
  }

  leave(): void {
    // `AcpSession.leave` handles deleted sessions.
  }

  /** Closes all sessions and ends all subscriptions, so that another user of the connection receives nothing from before. */
  leaveAll(): void {
    this.subscriber = this.#newSubscriber();
    for (const session of this.sessions.values()) session.close(new GatewayError("INVALID_STATE", "The client has left the session."));
    this.sessions.clear();
    this.routing?.leaveAll();
  }

  accessEnded({ closeCode, reason }: AccessEnd): void {
    this.channel.close(closeCode, reason);
  }

  /** Releases everything after the client has disconnected. Its turns continue. */
  dispose(): void {
    this.#isClosed = true;
    this.leaveAll();
    this.requests.end();
    this.#calls.clear();
    for (const resolve of this.#whenAnswered.splice(0)) resolve();
  }

  #newSubscriber(): ConfigSubscriber {
    return { notify: (update) => this.channel.send(update, UPDATE_ROUTE) };
  }
}

/** The caller of a method. Stays the same during a call, even if the connection is closed or authenticates as another user. */
export interface AcpCaller {
  readonly client: AcpConnection;
  readonly member: Membership;
}
