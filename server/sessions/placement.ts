import type { Catalogues } from "../agents/catalogue.ts";
import type { RoleConfig } from "../core/config/role.ts";
import type { Gateways, Peer } from "../core/util/gateways.ts";
import { needsSlot } from "./agent/limit/agent-limit.ts";
import type { SessionLog } from "./log/session-log.ts";

/** The requirements of a session for its worker. */
export interface Demand {
  /** Sorted. */
  readonly labels: readonly string[];
  readonly needsSlot: boolean;
  /** The only disk on which it may continue for now, because the bucket lacks its changes. */
  readonly disk?: string;
}

/** The properties of a session from which its demand follows. */
export interface Placeable {
  readonly agentType: string;
  readonly source?: { readonly repositoryId?: string } | null | undefined;
}

/** A `SessionRuntime`, as its own parts know it. */
export interface PlacedSession {
  readonly record: Placeable;
  readonly log: SessionLog;
  readonly isHeld: boolean;
}

/** The worker of a new session. With `any`, it moves only if it cannot run here. `later` is the same, but its creator still uses it. */
export type Destination = Peer | "any" | "later";

export type DemandReader = (tenantId: string, session: Placeable) => Promise<Demand>;

/** Decides where sessions run. A gateway that owns a session and cannot run it *holds* it: it writes the log, and starts nothing. */
export interface Placement {
  /**
   * Returns the worker for a new session; null to create it here.
   *
   * @param sessionId reserves a slot for it, if it stays here
   * @throws GatewayError AGENT_UNAVAILABLE on a single gateway that lacks a label
   */
  choose(tenantId: string, session: Placeable, sessionId?: string): Promise<Peer | null>;
  /** Passes a session that was just created to its worker. Returns whether it runs here. */
  settle(session: PlacedSession, destination: Destination): Promise<boolean>;
  /** Compares the current labels of a session with those of this gateway, and holds it if one is missing. @throws as `choose` */
  review(session: PlacedSession): Promise<void>;
  /** Returns the labels that a held session needs; undefined if it runs here. */
  heldFor(sessionId: string): readonly string[] | undefined;
  /** Moves a session as soon as another worker can help: if it is held, or if its first turn waits for a slot. */
  watch(session: PlacedSession): void;
}

/** Whether a gateway may run the sessions that need some labels. */
export function canRun(gateway: Pick<RoleConfig, "role"> & Pick<Demand, "labels">, labels: readonly string[]): boolean {
  return gateway.role !== "front" && labels.every((label) => gateway.labels.includes(label));
}

export function demandReader(
  catalogues: Pick<Catalogues, "of">,
  hooks: { repositoryLabels(tenantId: string, repositoryId: string): Promise<readonly string[]> },
): DemandReader {
  return async (tenantId, { agentType, source }) => {
    const entry = (await catalogues.of(tenantId, agentType)).entries.get(agentType);
    const ofRepository = source?.repositoryId ? await hooks.repositoryLabels(tenantId, source.repositoryId) : [];
    return { labels: [...new Set([...(entry?.workerLabels ?? []), ...ofRepository])].sort(), needsSlot: needsSlot(entry) };
  };
}

/** Returns the placement of a single gateway. No other worker can come, so it rejects what it cannot run. */
export function lonePlacement(gateways: Pick<Gateways, "workerFor">, demandOf: DemandReader): Placement {
  const choose: Placement["choose"] = async (tenantId, session) => gateways.workerFor((await demandOf(tenantId, session)).labels);
  return {
    choose,
    settle: async () => true,
    review: async ({ log, record }) => void (await choose(log.tenantId, record)),
    heldFor: () => undefined,
    watch: () => undefined,
  };
}
