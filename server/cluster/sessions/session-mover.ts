import type { McpServer } from "@agentclientprotocol/sdk";
import type { ModuleContext } from "../../core/modules/module.ts";
import { isMoving } from "../../core/request/follow-owner.ts";
import type { Peer } from "../../core/util/gateways.ts";
import { CoalescedTask } from "../../core/util/queues.ts";
import type { SessionKey } from "../../sessions/directory/owner-calls.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import { upToDateQuery } from "../../sessions/history/history.ts";
import { readLastReadyAt } from "../../sessions/hosting/read-running-turn.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { isDown } from "../../sessions/state/agent-steps.ts";
import type { Cluster } from "../cluster.ts";
import type { Member } from "../membership/member.ts";
import { assignSlots, reportedTurns, type WaitingTurn } from "../placement/choose-worker.ts";
import { sessionKey } from "./session-ownership.ts";

export interface SessionMoverOptions extends Pick<ModuleContext, "logger"> {
  readonly cluster: Cluster;
  readonly directory: SessionDirectory;
  /** Ends the connections and calls that watch a session. They resume at its next owner. */
  readonly evict: (sessionId: string) => void;
}

interface Handover extends SessionKey {
  /** The gateway that is drained; null for other moves, which are not takeovers. */
  readonly from: string | null;
  readonly mcpServers?: readonly McpServer[];
}

const TAKE = "drain.take";
/** Time for which a move waits until the other gateway has loaded the session, in ms. That continues afterwards. */
const TAKE_MS = 5000;
/** Interval of checks for changed labels, and for sessions whose move was interrupted, in ms. */
const CHECK_MS = 5000;

const RECORD_TAKEOVER = `
  INSERT INTO takeovers (key, tenant_id, from_gateway, to_gateway) SELECT key, tenant_id, $2, owner FROM claims
  WHERE key = $1 AND NOT EXISTS (SELECT FROM takeovers WHERE from_gateway = $2 AND key = $1)`;

/** Hands sessions over to other gateways: those that are held, those whose first turn waits for a slot, and those of a drain. */
export class SessionMover {
  readonly #options: SessionMoverOptions;
  /** The sessions that another worker could help, by ID. */
  readonly #watched = new Map<string, SessionRuntime>();
  readonly #moves = new Map<string, { readonly target: Peer | undefined; readonly done: Promise<void> }>();
  readonly #plans = new CoalescedTask(() => this.#plan());
  #isOn = false;

  constructor(options: SessionMoverOptions) {
    this.#options = options;
  }

  start(): void {
    const { cluster } = this.#options;
    this.#isOn = true;
    cluster.serve<Handover>(TAKE, (handover) => this.#take(handover));
    cluster.membership.onConfirmed(() => this.#planSoon());
    cluster.membership.onChange(() => this.#planSoon());
    cluster.every(CHECK_MS, "checking the placement of sessions failed", () => this.check());
  }

  async stop(): Promise<void> {
    this.#isOn = false;
    await Promise.all(this.#moves.values().map(({ done }) => done));
  }

  /** See `Placement.watch`. */
  watch(session: SessionRuntime): void {
    const { cluster } = this.#options;
    const { id: sessionId, createdAt, inPlaceFolder } = session.record;
    const { isHeld, since } = cluster.placement.residentOf(sessionId);
    const add = async () => {
      if (!isHeld) {
        if (inPlaceFolder !== null) return;
        // The log of a fork begins with the events of its original.
        const readyAt = await readLastReadyAt(await upToDateQuery(cluster.storage, sessionId));
        if (readyAt >= Math.max(since, createdAt) || !session.slot.hasWaitingTurn) return;
      }
      this.#watched.set(sessionId, session);
      this.#planSoon();
    };
    if (!isHeld) this.forget(sessionId);
    add().catch(this.#failed(sessionId));
  }

  forget(sessionId: string): void {
    this.#watched.delete(sessionId);
  }

  /** Returns the turns of this gateway that a further worker would help. */
  waitingTurns(): (WaitingTurn & { readonly session: SessionRuntime })[] {
    const { cluster, directory } = this.#options;
    return [...this.#watched].flatMap(([sessionId, session]) => {
      const { demand, isHeld } = cluster.placement.residentOf(sessionId);
      // A move would end its clone or its terminals.
      if (!session.slot.isBlocked || (!isHeld && directory.isKept(sessionId)) || demand.disk !== undefined) return [];
      return {
        session,
        gateway: cluster.id,
        labels: demand.labels,
        isBackground: session.slot.kind === "background",
        since: waitingSince(session),
      };
    });
  }

  /** Returns the gateway to which a session is being moved. */
  targetOf(sessionId: string): Peer | undefined {
    return this.#moves.get(sessionId)?.target;
  }

  /**
   * Hands over a session whose agent does not work, and has the target load it. Never rejects.
   *
   * @param target undefined to leave it to whichever gateway is there
   */
  move(session: SessionRuntime, target: Member | undefined): Promise<void> {
    const { id } = session.record;
    const running = this.#moves.get(id);
    if (running !== undefined) return running.done;
    const done = this.#move(session, target)
      .catch(this.#failed(id))
      .finally(() => this.#moves.delete(id));
    this.#moves.set(id, { target, done });
    return done;
  }

  /** Reads the labels of waiting sessions again, and continues the sessions whose move was interrupted. */
  async check(): Promise<void> {
    const { cluster, directory } = this.#options;
    for (const [id, session] of [...this.#watched]) await cluster.placement.review(session).catch(this.#failed(id));
    for (const key of await cluster.placement.table.stranded()) {
      if (directory.isActive(key.tenantId)) await this.#take({ ...key, from: null }).catch(this.#failed(key.sessionId));
    }
  }

  #planSoon(): void {
    // The listeners of a heartbeat are called before its loads are known.
    if (this.#watched.size > 0) setImmediate(() => void this.#plans.run());
  }

  async #plan(): Promise<void> {
    const { cluster } = this.#options;
    const { placement } = cluster;
    if (!this.#isOn || cluster.isDraining) return;
    for (const [id, { slot }] of this.#watched) if (placement.runsHere(id) && !slot.hasWaitingTurn) this.forget(id);
    const { members } = placement;
    const own = this.waitingTurns();
    const slots = assignSlots(members, [...own, ...members.filter(({ id }) => id !== cluster.id).flatMap(reportedTurns)]);
    const moves = own.filter((turn) => slots.has(turn)).map((turn) => this.move(turn.session, slots.get(turn)));
    await Promise.all(moves);
    // Held sessions also go to a full worker, which has their files. One by one, so that they keep their order in its queue.
    for (const session of [...this.#watched.values()].sort((one, other) => waitingSince(one) - waitingSince(other))) {
      const { demand, isHeld } = placement.residentOf(session.record.id);
      if (!this.#isOn || !isHeld || !(isDown(session.state) || session.slot.hasWaitingTurn)) continue;
      const worker = placement.pick(demand, undefined, this.receivers);
      if (worker !== undefined) await this.move(session, worker);
    }
  }

  /** The gateways that can continue a session. */
  get receivers(): Member[] {
    return this.#options.cluster.placement.members.filter(({ draining }) => !draining);
  }

  async #move(session: SessionRuntime, target: Member | undefined): Promise<void> {
    const { cluster, directory, evict } = this.#options;
    const { tenantId, id: sessionId } = session.log;
    const key = { tenantId, sessionId };
    if (session.deletion !== null) return;
    session.slot.withdraw();
    const disk = target === undefined || target.role === "front" ? null : target.disk;
    await cluster.placement.table.place(key, disk, true).catch(this.#failed(sessionId));
    await directory.handOver(session);
    evict(sessionId);
    if (target === undefined || session.deletion !== null) return;
    const from = cluster.isDraining ? cluster.id : null;
    await cluster.callWithin(target, TAKE, { ...key, from, mcpServers: session.mcpServers } satisfies Handover, TAKE_MS);
    await cluster.membership.refresh();
  }

  /** Loads a session that another gateway has released, which continues its turns. */
  async #take({ from, mcpServers = [], ...key }: Handover): Promise<void> {
    const { cluster, directory } = this.#options;
    const { placement } = cluster;
    if (!this.#isOn || cluster.isDraining) return;
    const session = await directory.find(key.tenantId, key.sessionId).catch((error: unknown) => {
      if (!isMoving(error)) throw error;
    });
    if (session?.mcpServers.length === 0) session.mcpServers = mcpServers;
    if (from !== null) await cluster.database.query(RECORD_TAKEOVER, [sessionKey(key.sessionId), from]);
    if (session === undefined) return;
    if (isDown(session.state) && placement.residentOf(key.sessionId).demand.needsSlot) placement.reserve(key.sessionId);
    if (!this.#moves.has(key.sessionId)) await placement.table.arrived(key);
    // The next plan of any gateway must count it.
    await cluster.membership.refresh();
  }

  /** Returns a handler of errors. `check` continues a move whose target has failed. */
  #failed(sessionId: string): (error: unknown) => void {
    return (error) => {
      if (this.#isOn && !isMoving(error)) this.#options.logger.warn({ sessionId, error }, "moving a session failed");
    };
  }
}

/** Returns the time at which the turn of a session began; a later one than any if it has none. */
function waitingSince({ state }: SessionRuntime): number {
  return state.active?.startedAt ?? Number.MAX_SAFE_INTEGER;
}
