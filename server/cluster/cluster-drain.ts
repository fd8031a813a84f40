import { setTimeout as delay } from "node:timers/promises";
import { waitAtMost } from "../../packages/async/timeout.ts";
import type { ModuleContext } from "../core/modules/module.ts";
import type { DrainedFiles } from "../features/gateways/drain.ts";
import type { SessionDirectory } from "../sessions/directory/session-directory.ts";
import type { SessionRuntime } from "../sessions/runtime/session-runtime.ts";
import { listOverdue } from "./bucket/sessions/unstored-claims.ts";
import type { Cluster } from "./cluster.ts";
import { RUNNING_TURNS } from "./operators/cluster-register.ts";
import type { SessionMover } from "./sessions/session-mover.ts";

/** The connections of this gateway. */
export interface GatewayConnections {
  /** Closes the connections of clients, and rejects new ones. Those that other gateways relay stay, unless they use rooms, which move. */
  closeClientConnections(reason: string): Promise<void>;
  /** Ends the connections and the calls that watch a session. */
  evict(sessionId: string): void;
}

export interface ClusterDrainOptions extends Pick<ModuleContext, "logger"> {
  readonly cluster: Cluster;
  readonly directory: SessionDirectory;
  readonly mover: SessionMover;
  /** See `DrainConfig.drainDelay`. */
  readonly delayMs: number;
}

/** Interval of looks for a gateway that serves, and for sessions that were created meanwhile, in ms. */
const LOOK_MS = 100;
/** Interval at which the last front asks the workers for their turns, and time limit of that, in ms. */
const ASK_MS = 500;
/** Time limit of PostgreSQL, in ms. */
const DATABASE_MS = 2000;

/** Moves the clients and sessions of this gateway to the others, each session when its turn has ended. */
export class ClusterDrain implements DrainedFiles {
  readonly #options: ClusterDrainOptions;

  constructor(options: ClusterDrainOptions) {
    this.#options = options;
  }

  /** Resolves when no work is left. */
  async finish(connections: GatewayConnections): Promise<void> {
    const { cluster, directory, delayMs, logger } = this.#options;
    await Promise.all([cluster.announceDrain(), delay(delayMs), cluster.resumed]);
    const services = cluster.beginDrain().catch((error: unknown) => logger.warn({ error }, "draining a service failed"));
    while (cluster.successors().length === 0) {
      const isIdle = (await directory.drain()).every(({ state, isHeld }) => state.active === null || isHeld);
      if (isIdle || cluster.hasLeft) return services;
      await delay(LOOK_MS);
    }
    await Promise.all([this.#moveSessions(connections), this.#closeClients(connections), services]);
    // Services may have created sessions.
    await this.#moveSessions(connections);
  }

  store(): Promise<void> {
    return this.#options.cluster.storage.files.sessions.storeAllOrWarn();
  }

  async failing(): Promise<string[]> {
    const { config, database, membership, storage } = this.#options.cluster;
    if (config.filesBucket === null) return [];
    // A former gateway of this disk may have left sessions that this one has not loaded.
    const recorded = await waitAtMost(listOverdue(database.query, membership.self.disk), DATABASE_MS).catch(() => undefined);
    return [...new Set([...storage.files.sessions.failing(), ...(recorded ?? [])])];
  }

  /** The last gateway that serves clients keeps them while turns run: they could neither answer a question nor see the end elsewhere. */
  async #closeClients(connections: GatewayConnections): Promise<void> {
    const { cluster } = this.#options;
    const isLast = () => cluster.config.role !== "worker" && cluster.successors().every(({ role }) => role === "worker");
    while (isLast() && !cluster.hasLeft && (await this.#hasTurns())) await delay(ASK_MS);
    await connections.closeClientConnections("The gateway is drained. Other gateways continue.");
  }

  /** Whether a turn runs in the cluster. A gateway that does not answer may have one. */
  async #hasTurns(): Promise<boolean> {
    const { cluster } = this.#options;
    const counts = cluster.membership.members.map((peer) => cluster.callWithin<number>(peer, RUNNING_TURNS, null, ASK_MS).catch(() => 1));
    return (await Promise.all(counts)).some((count) => count > 0);
  }

  async #moveSessions(connections: GatewayConnections): Promise<void> {
    const { cluster, directory, logger } = this.#options;
    const begun = new Set<SessionRuntime>();
    let moving = 0;
    do {
      for (const session of await directory.drain()) {
        if (begun.has(session)) continue;
        begun.add(session);
        moving++;
        this.#move(session, connections)
          .catch((error: unknown) => logger.warn({ sessionId: session.record.id, error }, "moving a session failed"))
          .finally(() => moving--);
      }
      await delay(LOOK_MS);
    } while (moving > 0 && !cluster.hasLeft);
  }

  async #move(session: SessionRuntime, connections: GatewayConnections): Promise<void> {
    const { cluster, directory, mover } = this.#options;
    const { id } = session.record;
    const canPassTurn = () => session.slot.hasWaitingTurn && (session.isHeld || mover.receivers.length > 0);
    if (!canPassTurn()) await session.whenNoTurnRuns();
    if (session.isBusy || session.state.pause !== null) {
      const { receivers } = mover;
      const worker = cluster.placement.pick(cluster.placement.residentOf(id).demand, undefined, receivers);
      return mover.move(session, worker ?? receivers.find(({ role }) => role !== "worker") ?? receivers[0]);
    }
    // It gets its next owner when it is used.
    await directory.handOver(session);
    connections.evict(id);
  }
}
