import { waitAtMost } from "../../../packages/async/timeout.ts";
import type { ClusterConfig } from "../../core/config/cluster.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { workerWith } from "../../core/request/on-worker.ts";
import { isResponsible, OwnedElsewhereError, type Peer } from "../../core/util/gateways.ts";
import type { AgentLimit } from "../../sessions/agent/limit/agent-limit.ts";
import type { SessionKey } from "../../sessions/directory/owner-calls.ts";
import { canRun, type Demand, type DemandReader, type Destination, type Placeable, type Placement } from "../../sessions/placement.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { readSession } from "../../sessions/session-store.ts";
import { findOnlyCopy } from "../bucket/sessions/unstored-claims.ts";
import type { Claims } from "../claims/claims.ts";
import type { Database } from "../database/database.ts";
import type { Load, Member } from "../membership/member.ts";
import type { Membership } from "../membership/membership.ts";
import type { SharedStorage } from "../shared-storage.ts";
import { chooseWorker, fits, summarize, type WaitingTurn } from "./choose-worker.ts";
import { PlacementTable } from "./placement-table.ts";

/** See `Cluster`. */
interface OwnGateway {
  readonly id: string;
  readonly config: ClusterConfig;
  readonly database: Database;
  readonly membership: Membership;
  readonly claims: Claims;
  readonly storage: SharedStorage;
  readonly isDraining: boolean;
}

/** See `SessionMover`. */
interface Mover {
  start(): void;
  stop(): Promise<void>;
  watch(session: SessionRuntime): void;
  forget(sessionId: string): void;
  move(session: SessionRuntime, target: Member): Promise<void>;
  targetOf(sessionId: string): Peer | undefined;
  waitingTurns(): WaitingTurn[];
}

/** The parts of a gateway that are created after its cluster. */
interface PlacementParts {
  readonly demandOf: DemandReader;
  readonly agentLimit: Pick<AgentLimit, "load">;
  readonly mover: Mover;
  /** Whether the time of a drain is over. */
  readonly isDrainLate: () => boolean;
}

/** A session of this gateway. */
export interface Resident {
  demand: Demand;
  /** Stays set until the session is released: only the next load brings its files. */
  isHeld: boolean;
  /** Time at which it came to this disk, in Unix milliseconds; 0 if that is not recorded. */
  since: number;
}

/** Time for which a new session counts as using a slot before it has a turn, in ms. */
const RESERVE_MS = 10_000;
/** Time after which the load of a worker includes a session that was passed to it, in ms. */
const RECENT_MS = 1000;
/** Time after which the bucket counts as unreachable, in ms. */
const BUCKET_MS = 2000;
const NO_DEMAND: Demand = { labels: [], needsSlot: false };

/** Applies the rules of `chooseWorker` to the sessions that this gateway creates or is asked for. */
export class ClusterPlacement implements Placement {
  readonly table: PlacementTable;
  readonly #cluster: OwnGateway;
  readonly #residents = new Map<string, Resident>();
  /** IDs of sessions. */
  readonly #reserved = new Set<string>();
  readonly #recent: string[] = [];
  /** Undefined in a command, which runs no sessions. */
  #parts: PlacementParts | undefined;
  #serves = false;

  constructor(cluster: OwnGateway) {
    this.#cluster = cluster;
    this.table = new PlacementTable(cluster.id, cluster.database);
  }

  attach(parts: PlacementParts): void {
    this.#parts = parts;
  }

  /** Takes sessions from now on. */
  start(): void {
    this.#serves = true;
    this.#parts?.mover.start();
  }

  /** Takes and moves no further sessions. Resolves when the moves have ended that are under way. */
  async stop(): Promise<void> {
    this.#serves = false;
    await this.#parts?.mover.stop();
  }

  /** See `Member.load`. */
  get load(): Load | null {
    if (!this.#serves || this.#parts === undefined) return null;
    const { claims, storage } = this.#cluster;
    const { agentLimit, mover, isDrainLate } = this.#parts;
    const [reserved, hasRoom] = [this.#reserved.size, storage.disk.fullMs === null];
    const waiting = summarize(mover.waitingTurns());
    return { ...agentLimit.load, reserved, claims: claims.count, hasRoom, waiting, isDrainLate: isDrainLate() };
  }

  /** All gateways, with the present state of this one. */
  get members(): Member[] {
    const { id, membership, isDraining: draining } = this.#cluster;
    return membership.members.map((member) => (member.id === id ? { ...member, draining, load: this.load } : member));
  }

  /** See `Gateways.workerFor`. */
  workerFor(labels: readonly string[], key: string = String(Math.random())): Peer | null {
    const others = this.#cluster.membership.members.filter((member) => fits(member, labels));
    if (this.#canRun(labels) && (!this.#cluster.isDraining || others.length === 0)) return null;
    const worker = others.find(({ id }) => isResponsible({ id, others: others.filter((other) => other.id !== id) }, key));
    if (worker !== undefined) return worker;
    throw new GatewayError("AGENT_UNAVAILABLE", `No ${workerWith(labels)} is running. Retry when one has started.`);
  }

  async choose(tenantId: string, session: Placeable, sessionId?: string): Promise<Peer | null> {
    const demand = await this.#demandOf(tenantId, session);
    await this.#refreshUnlessSelf(demand);
    const worker = this.pick(demand);
    if (worker !== undefined && worker.id !== this.#cluster.id) return worker;
    if (sessionId !== undefined && worker !== undefined && demand.needsSlot) this.reserve(sessionId);
    return null;
  }

  /** Chooses a worker, and counts that for the next choices. @param disk see `Chooser` */
  pick(demand: Demand, disk?: string | null, members: readonly Member[] = this.members): Member | undefined {
    const self = this.#cluster.id;
    const worker = chooseWorker(members, demand, { self, disk, recent: this.#recent });
    if (worker !== undefined && worker.id !== self && worker.disk !== disk) {
      this.#recent.push(worker.id);
      setTimeout(() => this.#recent.shift(), RECENT_MS).unref();
    }
    return worker;
  }

  /** Counts a session as using a slot until its agent starts. */
  reserve(sessionId: string): void {
    this.#reserved.add(sessionId);
    setTimeout(() => this.#reserved.delete(sessionId), RESERVE_MS).unref();
  }

  async settle(session: SessionRuntime, destination: Destination): Promise<boolean> {
    const resident = this.residentOf(session.record.id);
    resident.isHeld ||= !this.#canRun(resident.demand.labels);
    const { demand, isHeld } = resident;
    const chosen = this.members.find(({ id }) => typeof destination === "object" && id === destination.id);
    const worker = chosen ?? (isHeld && destination !== "later" ? this.pick(demand) : undefined);
    if (worker !== undefined) await this.#parts?.mover.move(session, worker);
    else if (isHeld) this.watch(session);
    return worker === undefined && !isHeld;
  }

  async review(session: SessionRuntime): Promise<void> {
    const resident = this.residentOf(session.record.id);
    const demand = await this.#demandOf(session.log.tenantId, session.record);
    resident.demand = resident.isHeld ? await this.#withDisk(session.record.id, demand) : demand;
    resident.isHeld ||= !this.#canRun(resident.demand.labels);
    this.#reserved.delete(session.record.id);
    if (!resident.isHeld) return;
    session.slot.withdraw();
    if (session.slot.isBlocked) session.slot.blocked();
    this.watch(session);
  }

  heldFor(sessionId: string): readonly string[] | undefined {
    const resident = this.#residents.get(sessionId);
    return resident?.isHeld ? resident.demand.labels : undefined;
  }

  runsHere(sessionId: string): boolean {
    return this.heldFor(sessionId) === undefined;
  }

  watch(session: SessionRuntime): void {
    if (this.#residents.has(session.record.id)) this.#parts?.mover.watch(session);
  }

  residentOf(sessionId: string): Resident {
    return this.#residents.get(sessionId) ?? { demand: NO_DEMAND, isHeld: false, since: 0 };
  }

  /** Checks that this gateway is the one to claim a session. @throws OwnedElsewhereError */
  async route(key: SessionKey): Promise<void> {
    const next = this.#parts?.mover.targetOf(key.sessionId) ?? (this.#isUniform ? undefined : await this.#locate(key));
    if (next !== undefined && next.id !== this.#cluster.id) throw new OwnedElsewhereError(key.sessionId, next);
  }

  /** Decides whether a claimed session runs here. @param isNew whether it is held only from `settle` on, when it has its files */
  async arrive(key: SessionKey, session: Placeable, isNew = false): Promise<void> {
    const anywhere = await this.#demandOf(key.tenantId, session);
    const demand = isNew ? anywhere : await this.#withDisk(key.sessionId, anywhere);
    const isHeld = !this.#canRun(demand.labels) || (demand.disk !== undefined && demand.disk !== this.#cluster.membership.self.disk);
    const since = isHeld || this.#isUniform ? 0 : await this.table.place(key, this.#cluster.membership.self.disk, false);
    this.#residents.set(key.sessionId, { demand: isHeld ? demand : anywhere, isHeld: isHeld && !isNew, since });
  }

  /** Forgets a session that this gateway releases. */
  depart(sessionId: string): void {
    this.#residents.delete(sessionId);
    this.#reserved.delete(sessionId);
    this.#parts?.mover.forget(sessionId);
  }

  /** Returns the owner of a session, or else the worker that should become it. */
  async #locate(key: SessionKey): Promise<Peer | undefined> {
    const { owner, disk } = await this.table.locate(key);
    if (owner !== null) return owner;
    const row = await readSession(this.#cluster.storage, key.tenantId, key.sessionId);
    if (row === null) return undefined;
    const demand = await this.#withDisk(key.sessionId, await this.#demandOf(key.tenantId, row));
    await this.#refreshUnlessSelf(demand, disk);
    return this.pick(demand, disk);
  }

  /**
   * Ties a session to the disk that has its overdue changes, since another worker would discard them. That ends if the disk stays offline
   * while the bucket can be read.
   */
  async #withDisk(sessionId: string, demand: Demand): Promise<Demand> {
    const { database, membership, storage } = this.#cluster;
    const objects = storage.files.objectsIn("sessions");
    const copy = objects === null ? undefined : await findOnlyCopy(database.query, sessionId);
    if (objects === null || copy === undefined) return demand;
    const onDisk = membership.members.filter(({ disk }) => disk === copy.disk);
    if (onDisk.length > 0 && !onDisk.some((member) => canRun(member, demand.labels))) return demand;
    const canRead = () => objects.check().then(() => true);
    const isGivenUp = !copy.isExpected && (await waitAtMost(canRead(), BUCKET_MS).catch(() => false));
    return isGivenUp ? demand : { ...demand, disk: copy.disk };
  }

  /** Exchanges loads with PostgreSQL before work is passed on. The gateway that has sent it here then learns why it was declined. */
  async #refreshUnlessSelf(demand: Demand, disk?: string | null): Promise<void> {
    const { id: self, membership } = this.#cluster;
    if (chooseWorker(this.members, demand, { self, disk })?.id !== self) await membership.refresh();
  }

  /** Whether all gateways have the same files and abilities, so that any may claim a session without asking. */
  get #isUniform(): boolean {
    const { config, membership } = this.#cluster;
    return config.filesBucket === null && membership.members.every(({ role, labels }) => role === "all" && labels.length === 0);
  }

  #canRun(labels: readonly string[]): boolean {
    return canRun(this.#cluster.membership.self, labels);
  }

  async #demandOf(tenantId: string, session: Placeable): Promise<Demand> {
    return this.#parts?.demandOf(tenantId, session) ?? NO_DEMAND;
  }
}
