import { readdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { LIMITS } from "../../generated/gateway/limits.ts";
import { waitAtMost } from "../../packages/async/timeout.ts";
import type { ClusterConfig } from "../core/config/cluster.ts";
import type { ModuleContext } from "../core/modules/module.ts";
import { removeTree } from "../core/storage/data-folder/remove-tree.ts";
import type { Claim, CounterIncrement, Gateways, Peer, WindowCount } from "../core/util/gateways.ts";
import { type Queue, SerialQueue } from "../core/util/queues.ts";
import { nullIfMissing } from "../files/workspace/workspace-path.ts";
import type { ChangeLog } from "./change-log.ts";
import { peerNotifier } from "./change-log.ts";
import { ClaimAdopter } from "./claims/adoption.ts";
import { Claims } from "./claims/claims.ts";
import { ClusterQueue } from "./claims/cluster-queue.ts";
import { Counters } from "./counters.ts";
import type { Database } from "./database/database.ts";
import type { Fence } from "./fence.ts";
import type { GuardedHosts } from "./guard/guarded-hosts.ts";
import type { SharedLogs } from "./logs/shared-logs.ts";
import type { Announcement, Member } from "./membership/member.ts";
import type { Membership } from "./membership/membership.ts";
import { FORGET_OLD } from "./membership/membership.ts";
import { PeerCalls } from "./peers/peer-calls.ts";
import type { PeerServer } from "./peers/peer-server.ts";
import { ClusterPlacement } from "./placement/cluster-placement.ts";
import { SessionOwnership } from "./sessions/session-ownership.ts";
import type { SharedStorage } from "./shared-storage.ts";
import type { InheritedState } from "./succession.ts";

/** The parts that `openCluster` has started. */
export interface ClusterParts extends Pick<ModuleContext, "logger"> {
  readonly id: string;
  readonly config: ClusterConfig;
  readonly database: Database;
  readonly fence: Fence;
  readonly membership: Membership;
  readonly peerServer: PeerServer;
  readonly storage: SharedStorage;
  readonly closeBucket: () => void;
  readonly inheritance: InheritedState;
  /** Releases the lock of the data folder. */
  readonly unlock: () => void;
}

/** Topic of the notification that a gateway has joined. */
const JOINED = "joined";
/** Kind of the claims of rooms. */
const ROOMS = "rooms";
/** Interval of looks for claims that an earlier attempt has not adopted, in ms. */
const ADOPT_MS = 5000;
const TIDY_MS = 60_000;
/** Time after which the unused copy of a session is removed, in ms. */
const UNUSED_COPY_MS = 3_600_000;
/** Interval of checks whether all gateways have applied a change, in ms. */
const COMPACT_MS = 100;

/** This gateway as a member of a cluster. */
export class Cluster implements Gateways {
  readonly isCluster = true;
  readonly id: string;
  readonly config: ClusterConfig;
  readonly database: Database;
  readonly fence: Fence;
  readonly membership: Membership;
  readonly peerServer: PeerServer;
  readonly storage: SharedStorage;
  readonly changes: ChangeLog;
  readonly logs: SharedLogs;
  readonly claims: Claims;
  readonly adoption: ClaimAdopter;
  readonly placement: ClusterPlacement;
  readonly sessions: SessionOwnership;
  readonly hosts: GuardedHosts;
  /** Makes the other gateways read new changes, without `NOTIFY`. */
  readonly notifyPeers: () => void;
  readonly #parts: ClusterParts;
  readonly #calls: PeerCalls;
  readonly #counters: Counters;
  readonly #locks = new SerialQueue();
  readonly #timers: NodeJS.Timeout[] = [];
  readonly #finishers: (() => Promise<void>)[] = [];
  #isDraining = false;
  readonly #beforeLeaving: (() => Promise<void>)[] = [];
  #isClosed = false;
  #resumed = Promise.resolve();

  constructor(parts: ClusterParts) {
    const { id, database, fence, membership, peerServer, storage, logger } = parts;
    const { changes } = storage;
    this.#parts = parts;
    this.id = id;
    this.config = parts.config;
    this.database = database;
    this.fence = fence;
    this.membership = membership;
    this.peerServer = peerServer;
    this.storage = storage;
    this.changes = changes;
    this.logs = storage.logs;
    this.hosts = parts.inheritance.hosts;
    const successor = (key: string) => this.#successorFor(key);
    this.claims = new Claims(id, database, fence, successor, parts.inheritance.claims);
    this.adoption = new ClaimAdopter(database, this.claims, () => storage.disk.hasRoom(), logger);
    this.placement = new ClusterPlacement(this);
    this.sessions = new SessionOwnership(this.claims, this.placement, storage, this.hosts);
    this.#calls = new PeerCalls({ id, server: peerServer, sync: () => changes.sync(), logger });
    this.#counters = new Counters(database, (error) => this.#warn("counting for a rate limit failed", error));
    this.notifyPeers = peerNotifier(this, this.#calls);
    membership.onConfirmed(() => changes.poll());
    membership.onGone((gone) => {
      this.#calls.abort(gone);
      void this.adoption.run();
    });
    this.subscribe<Announcement>(JOINED, (peer) => membership.add(peer));
    fence.onClose(() => this.#disconnect());
  }

  get others(): readonly Peer[] {
    return this.membership.members.filter(({ id }) => id !== this.id);
  }

  /** Announces this gateway, and takes over from those that are gone. Called by `startCluster`. */
  async start(): Promise<void> {
    this.every(ADOPT_MS, "taking over from a gateway failed", () => this.adoption.run());
    this.every(TIDY_MS, "removing old data of the cluster failed", () => this.tidy());
    this.placement.start();
    await Promise.all([this.publish(JOINED, { ...this.membership.self, load: this.placement.load }), this.membership.refresh()]);
    void this.adoption.start();
    this.#resumed = this.adoption.resume(this.#parts.inheritance.claims);
  }

  /** After `start`: resolves when the sessions are loaded whose agents this gateway has inherited. */
  get resumed(): Promise<void> {
    return this.#resumed;
  }

  /** Calls a listener when this gateway must end its agents and exit: others may have its sessions. */
  onFenced(listener: (reason: string, error?: unknown) => void): void {
    this.fence.onClose(listener);
  }

  /** Calls a listener, and waits for it, before this gateway leaves by itself. */
  onLeaving(listener: () => Promise<void>): void {
    this.#beforeLeaving.push(listener);
  }

  /** Runs a function at intervals until the gateway leaves. @param failure message for the log */
  every(intervalMs: number, failure: string, run: () => Promise<unknown>): void {
    let isRunning = false;
    const tick = async () => {
      if (isRunning) return;
      isRunning = true;
      await run().catch((error: unknown) => this.#warn(failure, error));
      isRunning = false;
    };
    this.#timers.push(setInterval(tick, intervalMs).unref());
  }

  sync(): Promise<void> {
    return this.changes.sync();
  }

  async publish(topic: string, data: unknown): Promise<void> {
    const entry = { kind: "news", topic, data } as const;
    await this.storage.committer.commit({ entry }).catch((error: unknown) => this.#warn("sending news failed", error));
  }

  subscribe<Data>(topic: string, listener: (data: Data, from: string) => void): void {
    this.changes.subscribe(topic, listener);
  }

  claim(claim: Claim): Promise<void> {
    return this.claims.claim(claim);
  }

  release(key: string): Promise<void> {
    return this.claims.release(key);
  }

  adopt(kind: string, resume: (claim: Claim) => Promise<void>): void {
    if (kind !== ROOMS || this.config.role !== "worker") this.adoption.add(kind, resume);
  }

  queue(name: string): Queue {
    return new ClusterQueue(name, this, this.#locks);
  }

  count(counting: CounterIncrement): Promise<WindowCount | null> {
    return this.#counters.count(counting);
  }

  async isGone(id: string): Promise<boolean> {
    return (await this.database.query("SELECT FROM beats WHERE gateway::text = $1", [id])).length === 0;
  }

  onGone(listener: (id: string) => void): void {
    this.membership.onGone(listener);
  }

  get isDraining(): boolean {
    return this.#isDraining;
  }

  onDrain(finish: () => Promise<void>): void {
    this.#finishers.push(finish);
  }

  /** Whether this gateway has left the cluster, or was fenced. */
  get hasLeft(): boolean {
    return this.#isClosed;
  }

  /** The other gateways that are not being drained, in random order. */
  successors(): Member[] {
    const serving = this.membership.members.filter(({ id, draining }) => id !== this.id && !draining);
    const first = Math.floor(Math.random() * serving.length);
    return [...serving.slice(first), ...serving.slice(0, first)];
  }

  /** Returns the gateway that is to claim something in place of this one. Rooms belong where their clients are. */
  #successorFor(key: string): Peer | undefined {
    if (!key.startsWith(`${ROOMS}/`)) return this.#isDraining ? this.successors()[0] : undefined;
    return this.#isDraining || this.config.role === "worker" ? this.successors().find(({ role }) => role !== "worker") : undefined;
  }

  workerFor(labels: readonly string[], key?: string): Peer | null {
    return this.placement.workerFor(labels, key);
  }

  /** Adopts nothing more, and shows the drain to operators and to the other gateways. */
  async announceDrain(): Promise<void> {
    this.adoption.stop();
    await this.database.query("UPDATE gateways SET draining = true WHERE id = $1", [this.id]);
    await this.membership.refresh();
  }

  /** Leaves further claims to the successors, and waits for the functions of `onDrain`. */
  async beginDrain(): Promise<void> {
    this.#isDraining = true;
    this.adoption.stop();
    await Promise.all(this.#finishers.map((finish) => finish()));
  }

  serve<Request>(name: string, answer: (request: Request, closed: AbortSignal) => unknown): void {
    this.#calls.serve(name, answer);
  }

  call<Result>(peer: Peer, name: string, request: unknown, signal?: AbortSignal): Promise<Result> {
    return this.#calls.call(peer, name, request, signal);
  }

  /** Like `call`, with a time limit in ms after which it throws `Unreachable`. */
  callWithin<Result>(peer: Peer, name: string, request: unknown, withinMs: number): Promise<Result> {
    return this.#calls.callWithin(peer, name, request, withinMs);
  }

  /** Removes the registry of a tenant and its local files on all gateways. Its later transactions fail. */
  async dropTenant(tenantId: string): Promise<void> {
    await this.storage.tables.drop(tenantId);
  }

  /** Resolves when all changes so far are removed from the log. Waits for the slowest gateway. */
  async compact(): Promise<void> {
    // The last row is never removed.
    await this.storage.committer.commit({ entry: { kind: "news", topic: "compact", data: null } });
    const { position } = this.changes;
    while ((await this.changes.trim()) < position) await sleep(COMPACT_MS);
  }

  /**
   * Leaves the cluster. Other gateways take over what this one still owns: at once, or, if it has handed over agent hosts, unless its
   * successor starts in time. Call it when no other agent is left, before storage is closed.
   */
  async leave(): Promise<void> {
    this.adoption.stop();
    this.#isClosed = true;
    await Promise.all(this.#beforeLeaving.map((listener) => listener()));
    if (!this.hosts.areHandedOver) await this.hosts.end();
    await waitAtMost(this.storage.files.sessions.storeAll(), LIMITS.shutdownTime / 2);
    this.storage.committer.close();
    this.changes.close();
    this.fence.disarm();
    if (this.hosts.areHandedOver) this.membership.awaitSuccessor();
    else await this.membership.leave();
    this.#disconnect();
    this.#parts.unlock();
  }

  #disconnect(): void {
    this.#isClosed = true;
    this.adoption.stop();
    for (const timer of this.#timers) clearInterval(timer);
    this.storage.files.sessions.close();
    this.peerServer.close();
    this.#calls.close();
    this.database.close();
    this.#parts.closeBucket();
  }

  /** Removes old data of this gateway and of the cluster. @param now on the clock of `performance.now()` */
  async tidy(now = performance.now()): Promise<void> {
    await this.logs.removeUnused(now - UNUSED_COPY_MS);
    // One gateway is enough, and it does no harm if two take themselves for the first.
    if (this.membership.members[0]?.id !== this.id) return;
    await this.changes.trim();
    await this.adoption.removeLapsed();
    await this.database.query(FORGET_OLD);
    await this.#counters.tidy();
    await this.removeIncomingOfGone();
  }

  /** Removes the files that gateways were receiving when they ended. */
  async removeIncomingOfGone(): Promise<void> {
    const incoming = dirname(this.storage.layout.incoming);
    for (const id of (await readdir(incoming).catch(nullIfMissing)) ?? []) if (await this.isGone(id)) await removeTree(join(incoming, id));
  }

  #warn(message: string, error: unknown): void {
    if (!this.#isClosed) this.#parts.logger.warn({ error }, message);
  }
}
