import { setTimeout as delay } from "node:timers/promises";
import type { ModuleContext } from "../core/modules/module.ts";
import { OwnedElsewhereError, Unreachable } from "../core/util/gateways.ts";
import type { SessionDirectory } from "../sessions/directory/session-directory.ts";
import type { SessionRuntime } from "../sessions/runtime/session-runtime.ts";
import type { Cluster } from "./cluster.ts";
import { sessionKey } from "./sessions/session-ownership.ts";

/** The connections of this gateway. */
export interface GatewayConnections {
  /** Closes the connections of clients, and rejects new ones. Those that other gateways relay stay, unless they use rooms, which move. */
  closeClientConnections(reason: string): Promise<void>;
  /** Ends the relayed connections and the calls of other gateways that watch a session. */
  evict(sessionId: string): void;
}

export interface ClusterDrainOptions extends Pick<ModuleContext, "logger"> {
  readonly cluster: Cluster;
  readonly directory: SessionDirectory;
  /** See `DrainConfig.drainDelay`. */
  readonly delayMs: number;
}

interface Handover {
  readonly from: string;
  readonly tenantId: string;
  readonly sessionId: string;
}

const TAKE = "drain.take";
/** Interval of looks for a gateway that serves, and for sessions that were created meanwhile, in ms. */
const LOOK_MS = 100;
/** Time limit of another gateway for loading a session, in ms. */
const TAKE_MS = 30_000;

/** Moves the clients and sessions of this gateway to the others, each session when its turn has ended. */
export class ClusterDrain {
  readonly #options: ClusterDrainOptions;

  constructor(options: ClusterDrainOptions) {
    this.#options = options;
    options.cluster.serve<Handover>(TAKE, (handover) => this.#take(handover));
  }

  /** Resolves when no work is left. */
  async finish(connections: GatewayConnections): Promise<void> {
    const { cluster, directory, delayMs, logger } = this.#options;
    await Promise.all([cluster.announceDrain(), delay(delayMs), cluster.resumed]);
    const services = cluster.beginDrain().catch((error: unknown) => logger.warn({ error }, "draining a service failed"));
    // The last gateway keeps its clients: they could neither answer a question nor see the end of a turn elsewhere.
    while (cluster.successors().length === 0) {
      const isIdle = (await directory.drain()).every(({ state }) => state.active === null);
      if (isIdle || cluster.hasLeft) return services;
      await delay(LOOK_MS);
    }
    await Promise.all([
      this.#moveSessions(connections),
      connections.closeClientConnections("The gateway is drained. Other gateways continue."),
      services,
    ]);
    // Services may have created sessions.
    await this.#moveSessions(connections);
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
    const { cluster, directory } = this.#options;
    const { tenantId, id: sessionId } = session.log;
    await session.whenNoTurnRuns();
    await directory.handOver(session);
    connections.evict(sessionId);
    // Other sessions get their next owner when they are used.
    if (session.state.queue.length === 0) return;
    for (const peer of cluster.successors()) {
      try {
        if (await cluster.callWithin<boolean>(peer, TAKE, { from: cluster.id, tenantId, sessionId }, TAKE_MS)) return;
      } catch (error) {
        if (!(error instanceof Unreachable)) throw error;
      }
    }
    // Whichever gateway is there adopts it when this one has left.
    await cluster.claims.claim({ key: sessionKey(sessionId), tenantId }, true).catch(unlessElsewhere);
  }

  /** Starts the queued turns of a session that another gateway has released. Returns false if this gateway is drained, too. */
  async #take({ from, tenantId, sessionId }: Handover): Promise<boolean> {
    const { cluster, directory } = this.#options;
    if (cluster.isDraining) return false;
    await directory.find(tenantId, sessionId).catch(unlessElsewhere);
    const sql = `
      INSERT INTO takeovers (key, tenant_id, from_gateway, to_gateway) SELECT key, tenant_id, $2, owner FROM claims
      WHERE key = $1 AND NOT EXISTS (SELECT FROM takeovers WHERE from_gateway = $2 AND key = $1)`;
    await cluster.database.query(sql, [sessionKey(sessionId), from]);
    return true;
  }
}

function unlessElsewhere(error: unknown): void {
  if (!(error instanceof OwnedElsewhereError)) throw error;
}
