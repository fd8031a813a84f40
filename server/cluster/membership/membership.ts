import type { ModuleContext } from "../../core/modules/module.ts";
import { CONNECTIONS, Database, type Prepared } from "../database/database.ts";
import { WRITER } from "../database/tables/core.ts";
import type { Fence } from "../fence.ts";
import { answered, answerTime, type Heartbeat, heartbeatInterval, startDetector, worksUntil } from "./failure-detector.ts";
import { type Announcement, type Load, type Member, toMember } from "./member.ts";

/** Parameters: ID, address, version, takeover time. */
export const JOIN = `
  WITH joined AS (
    INSERT INTO gateways (id, address, version, takeover_ms, lineage) VALUES ($1, $2, $3, $4, $1) ON CONFLICT DO NOTHING RETURNING id
  )
  INSERT INTO beats (gateway) SELECT id FROM joined`;

/** Parameters: ID, role, labels, slots, ID of the former gateway on the same data folder. */
const DESCRIBE = `
  UPDATE gateways SET role = $2, labels = $3, slots = $4, disk = coalesce((SELECT disk FROM gateways WHERE id::text = $5), id)
  WHERE id = $1`;

/** Stores a heartbeat. Returns all gateways that are not gone; none if this one is. Parameters: ID, position in `changes`, load. */
export const HEARTBEAT: Prepared = {
  name: "beat",
  text: `
    WITH beat AS (UPDATE beats SET count = count + 1, at = now(), position = greatest(position, $2), load = $3 WHERE gateway = $1 RETURNING 1)
    SELECT id, address, draining, role, labels, slots, disk, load, count, takeover_ms AS "takeoverMs"
    FROM beat, beats JOIN gateways ON id = gateway`,
};

/**
 * Declares a gateway gone. Waits for its appends; none follows. Parameters: its ID, its last heartbeat or null for any, ID of the accuser
 * or null.
 */
export const DECLARE_GONE = `
  WITH silent AS (DELETE FROM beats WHERE gateway = $1 AND count = coalesce($2, count) RETURNING gateway, at)
  UPDATE gateways SET gone = true, gone_at = now(), gone_by = $3, last_beat_at = at FROM silent WHERE id = gateway RETURNING id`;

/**
 * Declares a gateway gone, and gives some of its claims to its successor in the same moment, with the serial 0. Does nothing if it is gone
 * already. Parameters: ID of the successor, ID of the former gateway, keys.
 */
export const SUCCEED = `
  WITH ${WRITER}, silent AS (DELETE FROM beats WHERE gateway = $2 RETURNING gateway, at),
  former AS (
    UPDATE gateways SET gone = true, gone_at = now(), gone_by = $1, last_beat_at = at FROM silent WHERE id = gateway RETURNING id, lineage
  ),
  inherited AS (
    UPDATE claims SET owner = $1, serial = 0, since = now() FROM former, writer WHERE owner = former.id AND key = ANY ($3)
    RETURNING key, tenant_id
  ),
  recorded AS (INSERT INTO takeovers (key, tenant_id, from_gateway, to_gateway) SELECT key, tenant_id, $2, $1 FROM inherited)
  UPDATE gateways SET lineage = former.lineage FROM former WHERE gateways.id = $1 AND EXISTS (SELECT FROM inherited)`;

/** Returns the lineage of a gateway if all of its gateways are gone. No further one can join it then. Parameter: ID. */
export const ENDED_LINEAGE = `
  SELECT lineage FROM gateways AS one WHERE id = $1 AND NOT EXISTS (SELECT FROM gateways WHERE lineage = one.lineage AND NOT gone)`;

/** Ends the statements of a gateway that hangs in the middle of one, and so blocks its fence. Parameter: name of its connections. */
const DISCONNECT = `
  SELECT pg_terminate_backend(pid) FROM pg_stat_activity
  WHERE application_name = $1 AND usename = current_user AND wait_event IN ('ClientRead', 'ClientWrite') AND xact_start IS NOT NULL`;

/** Removes what operators no longer need to see. */
export const FORGET_OLD = `
  WITH forgotten AS (DELETE FROM takeovers WHERE at < now() - interval '7 days')
  DELETE FROM gateways WHERE gone_at < now() - interval '7 days' AND NOT EXISTS (SELECT FROM claims WHERE owner = id)`;

export interface MembershipOptions extends Pick<ModuleContext, "logger"> {
  readonly self: Announcement;
  readonly load: () => Load | null;
  readonly version: string;
  readonly databaseUrl: string;
  readonly takeoverMs: number;
  readonly fence: Fence;
  /** Returns the number of the first row of `changes` that this gateway still needs. */
  readonly neededPosition: () => number;
}

/** Returns the name of a gateway's connections to PostgreSQL. */
export function connectionName(id: string): string {
  return `diminuendo ${id}`;
}

/** Sends the heartbeats of this gateway, knows the others, and declares those gone that are silent. */
export class Membership {
  readonly #options: MembershipOptions;
  /** Dedicated connections, so that no other statement delays a heartbeat. */
  readonly #database: Database;
  readonly #listeners = {
    confirmed: [] as ((sentAt: number) => void)[],
    change: [] as (() => void)[],
    gone: [] as ((id: string) => void)[],
  };
  #isAccusing = false;
  /** Gateways that have announced themselves and were not in a response yet, with the time of their announcement. */
  readonly #announced = new Map<Member, number>();
  #members: readonly Member[];
  #watch = startDetector(performance.now());
  #confirmedAt = Number.NEGATIVE_INFINITY;
  #timer: NodeJS.Timeout | undefined;
  #sending: Promise<void> | null = null;
  #isStopped = false;
  #hasFailed = false;

  constructor(options: MembershipOptions) {
    this.#options = options;
    this.#database = new Database({ url: options.databaseUrl, name: connectionName(options.self.id), connections: CONNECTIONS.heartbeats });
    this.#members = [toMember(options.self)];
    options.fence.onClose(() => this.#stop());
  }

  /** The gateways that are not known to be gone, including this one. */
  get members(): readonly Member[] {
    return this.#members;
  }

  get self(): Member {
    return this.#members.find(({ id }) => id === this.#options.self.id) as Member;
  }

  /** Time at which the last stored heartbeat was sent, on the clock of `performance.now()`. */
  get confirmedAt(): number {
    return this.#confirmedAt;
  }

  /** Time until which the agents of this gateway may work, on the clock of `performance.now()`. */
  get worksUntil(): number {
    return worksUntil(this.#confirmedAt, this.#options.takeoverMs);
  }

  /** Calls a listener whenever a heartbeat was stored, with the time at which it was sent, on the clock of `performance.now()`. */
  onConfirmed(listener: (sentAt: number) => void): void {
    this.#listeners.confirmed.push(listener);
  }

  /** Calls a listener when a gateway has come, has gone, or drains. */
  onChange(listener: () => void): void {
    this.#listeners.change.push(listener);
  }

  onGone(listener: (id: string) => void): void {
    this.#listeners.gone.push(listener);
  }

  /** Registers this gateway, and starts its heartbeat. @param formerId of the last gateway on this data folder */
  async join(formerId: string): Promise<void> {
    const { self, version, takeoverMs } = this.#options;
    await this.#database.persist(() =>
      this.#database.transaction(async (query) => {
        await query(JOIN, [self.id, self.address, version, takeoverMs]);
        await query(DESCRIBE, [self.id, self.role, self.labels, self.slots, formerId]);
      }),
    );
    await this.refresh();
  }

  /** Adds a gateway that has joined, before the next heartbeat shows it. */
  add(peer: Announcement): void {
    const member = toMember(peer);
    if (this.#members.some(({ id }) => id === peer.id)) {
      this.#members = this.#members.map((known) => (known.id === peer.id ? { ...known, load: known.load ?? member.load } : known));
      return;
    }
    this.#announced.set(member, performance.now());
    this.#setMembers([...this.#members, member]);
  }

  /** Sends a heartbeat now. Resolves when `members` is current, or the heartbeat has failed. */
  async refresh(): Promise<void> {
    await this.#sending;
    await this.#sendHeartbeatOnce();
  }

  /**
   * Declares the gateway gone that has used this data folder on this machine before. Call it only if its process has ended.
   *
   * @param keys of its claims that this gateway inherits, unless it is gone already
   */
  async succeed(formerId: string, keys: readonly string[]): Promise<void> {
    const { self } = this.#options;
    if (!this.#members.some(({ id, address }) => id === formerId && isSameHost(address, self.address))) return;
    await this.#database.query(SUCCEED, [self.id, formerId, keys]);
    await this.refresh();
  }

  /** Declares this gateway gone, so that others need not wait. If PostgreSQL is unreachable, they find out by themselves. */
  async leave(): Promise<void> {
    const { self, logger } = this.#options;
    if (this.#isStopped) return;
    this.#isStopped = true;
    await this.#database
      .once(DECLARE_GONE, [self.id, null, null])
      .catch((error: unknown) => logger.warn({ error }, "leaving the cluster failed"));
    this.#stop();
  }

  /** Stops the heartbeat. The next gateway on this data folder has the takeover time to succeed this one. */
  awaitSuccessor(): void {
    this.#stop();
  }

  #stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    this.#database.close();
  }

  #sendHeartbeatOnce(): Promise<void> {
    if (this.#isStopped) return Promise.resolve();
    this.#sending ??= this.#sendHeartbeat().finally(() => {
      this.#sending = null;
      clearTimeout(this.#timer);
      if (!this.#isStopped) this.#timer = setTimeout(() => void this.#sendHeartbeatOnce(), heartbeatInterval(this.#options.takeoverMs));
    });
    return this.#sending;
  }

  async #sendHeartbeat(): Promise<void> {
    const { self, takeoverMs, fence, logger } = this.#options;
    const sentAt = performance.now();
    let rows: (Member & Heartbeat)[];
    try {
      rows = await this.#database.once(HEARTBEAT, [self.id, this.#options.neededPosition(), this.#options.load()], answerTime(takeoverMs));
    } catch (error) {
      if (!this.#hasFailed && !this.#isStopped) logger.warn({ error }, "storing a heartbeat failed");
      this.#hasFailed = true;
      return;
    }
    if (this.#isStopped) return;
    if (rows.length === 0) return fence.close();
    this.#hasFailed = false;
    this.#confirmedAt = sentAt;
    for (const listener of this.#listeners.confirmed) listener(sentAt);
    const heartbeats = rows.filter(({ id }) => id !== self.id);
    const { watch, accused, gone } = answered(this.#watch, { sentAt, receivedAt: performance.now(), heartbeats });
    this.#watch = watch;
    const vanished = this.#settleAnnounced(sentAt);
    const members = rows.map(({ count: _count, takeoverMs: _takeoverMs, ...member }) => member);
    this.#setMembers([...members, ...this.#announced.keys()]);
    for (const id of [...gone, ...vanished]) for (const listener of this.#listeners.gone) listener(id);
    for (const heartbeat of accused) void this.#accuse(heartbeat);
  }

  /** Forgets the announcements that a response has overtaken. Returns the gateways that were gone before any response showed them. */
  #settleAnnounced(sentAt: number): string[] {
    const vanished: string[] = [];
    for (const [member, at] of this.#announced) {
      const isSeen = this.#watch.seen.has(member.id);
      if (isSeen || at < sentAt) this.#announced.delete(member);
      if (!isSeen && at < sentAt) vanished.push(member.id);
    }
    return vanished;
  }

  #setMembers(members: Member[]): void {
    const sorted = members.sort((left, right) => (left.id < right.id ? -1 : 1));
    const isSame = (member: Member, index: number) => member.id === sorted[index]?.id && member.draining === sorted[index].draining;
    const hasChanged = sorted.length !== this.#members.length || !this.#members.every(isSame);
    this.#members = sorted;
    if (hasChanged) for (const listener of this.#listeners.change) listener();
  }

  /** A failure is repeated after the next heartbeat. */
  async #accuse({ id, count }: Heartbeat): Promise<void> {
    const { self, logger } = this.#options;
    // One at a time, so that a connection is left for the heartbeats.
    if (this.#isAccusing) return;
    this.#isAccusing = true;
    try {
      await this.#database.once(DISCONNECT, [connectionName(id)]);
      const declared = await this.#database.once(DECLARE_GONE, [id, count, self.id]);
      if (declared.length > 0) logger.warn({ gateway: id }, "declared a silent gateway gone");
    } catch (error) {
      if (!this.#isStopped) logger.warn({ gateway: id, error }, "declaring a silent gateway gone failed");
      return;
    } finally {
      this.#isAccusing = false;
    }
    await this.refresh();
  }
}

function isSameHost(left: string, right: string): boolean {
  return new URL(left).hostname === new URL(right).hostname;
}
