import type { RoomAgentState, Room as RoomResource } from "../../../../generated/gateway/types.ts";
import type { Room } from "../../../../packages/rooms/src/core/room.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { nullIfDeleted } from "../../../sessions/api/background/background-sessions.ts";
import type { OwnerCalls, SessionOperation } from "../../../sessions/directory/owner-calls.ts";
import { stopTurns } from "../../../sessions/runtime/stop-turns.ts";
import { defineOwnerCall, type OwnerCall } from "../owner-call.ts";
import type { RoomDirectory } from "../room-directory.ts";
import type { TenantRooms } from "../tenant-rooms.ts";
import { type AgentEvent, sendOnce } from "./agent-events.ts";
import { AgentListener } from "./agent-listener.ts";
import { AGENT_SENDER_PREFIX } from "./agent-names.ts";
import { type AgentKey, type AgentProgress, type AgentStore, deleteProgress, laneOf } from "./agent-store.ts";
import type { PlacedAgent, PlacedAgents } from "./answer-job.ts";

export interface RoomAgentsOptions extends Pick<ModuleContext, "gateways" | "logger" | "now"> {
  readonly directory: Pick<RoomDirectory, "use" | "onOpen">;
  readonly sessions: Pick<OwnerCalls, "define">;
  readonly store: AgentStore;
}

/** Topic of the notification that an agent was removed from a room, with the result of `agentId`. */
const REMOVED = "rooms.agent-removed";

/** Keeps the agents of all loaded rooms listening, and connects their jobs to the rooms. */
export class RoomAgents implements PlacedAgents {
  readonly find: OwnerCall<AgentKey, PlacedAgent | null>;
  readonly #options: RoomAgentsOptions;
  readonly #send: OwnerCall<{ key: AgentKey; event: AgentEvent; afterSeq: number }, null>;
  readonly #stopTurn: SessionOperation<{ jobId: string; userId: string }, null>;
  /** The agents of each room, by type. */
  readonly #seats = new WeakMap<Room, Map<string, AgentListener>>();
  /** Stops the jobs that run on this gateway, each with the result of `agentId`. */
  readonly #removals = new Map<AbortController, string>();

  constructor(options: RoomAgentsOptions) {
    this.#options = options;
    options.directory.onOpen((tenant) => this.#open(tenant));
    options.gateways.subscribe<string>(REMOVED, (id) => this.#stopJobs(id));
    this.find = defineOwnerCall(options, "find-agent", async (tenant, key) => placedIn(tenant, key));
    this.#send = defineOwnerCall(options, "answer", async (tenant, { key, event, afterSeq }) => {
      if (placedIn(tenant, key) !== null) await sendOnce(tenant.rooms.find(key.roomId, null), event, afterSeq);
      return null;
    });
    this.#stopTurn = options.sessions.define("rooms.stop-turn", async (session, { jobId, userId }) => {
      await stopTurns(session, ({ clientTurnId }) => clientTurnId?.startsWith(jobId) === true, userId);
      return null;
    });
  }

  async send(tenantId: string, key: AgentKey, event: AgentEvent, afterSeq: number): Promise<void> {
    await this.#send(tenantId, { key, event, afterSeq });
  }

  async whileSeated<Result>(tenantId: string, key: AgentKey, run: (removed: AbortSignal) => Promise<Result>): Promise<Result> {
    const removal = new AbortController();
    this.#removals.set(removal, agentId(tenantId, key));
    return run(removal.signal).finally(() => this.#removals.delete(removal));
  }

  /** Returns the state of each agent of a room. */
  states(tenant: TenantRooms, room: Room): Promise<RoomAgentState[]> {
    const states = tenant.resourceOf(room).agents.map(async ({ agentType }) => {
      const progress = await this.#options.store.read(tenant.tenantId, agentKey(room, agentType));
      return {
        agentType,
        working: progress?.turn != null,
        waitingEvents: progress?.backlog.lines.length ?? 0,
        ...(progress?.session ? { sessionId: progress.session.id } : {}),
        ...(progress?.error ? { error: progress.error } : {}),
      };
    });
    return Promise.all(states);
  }

  /** Starts the agents of a tenant. Returns a function that ends their listening. */
  #open(tenant: TenantRooms): () => void {
    const { rooms } = tenant;
    const update = (room: Room) => {
      const resource = tenant.resourceOf(room);
      this.#seat(tenant, room, resource);
      room.setResidents(resource.agents.map(({ agentType }) => ({ userId: `${AGENT_SENDER_PREFIX}${agentType}` })));
    };
    for (const room of rooms.list()) update(room);
    const unwatch = rooms.watch(({ type, room }) => (type === "deleted" ? this.#seat(tenant, room, { agents: [] }) : update(room)));
    this.#deleteStale(tenant).catch((error: unknown) =>
      this.#options.logger.warn({ tenantId: tenant.tenantId, error }, "deleting the progress of former agents failed"),
    );
    return () => {
      unwatch();
      for (const room of rooms.list()) for (const listener of this.#seats.get(room)?.values() ?? []) listener.close();
    };
  }

  /** Adds, changes and removes the agents of a room. */
  #seat(tenant: TenantRooms, room: Room, { agents, updatedAt }: Pick<RoomResource, "agents" | "updatedAt">): void {
    const { store, now } = this.#options;
    const { tenantId, rooms } = tenant;
    const seats = this.#seats.get(room) ?? new Map<string, AgentListener>();
    if (seats.size + agents.length === 0) return;
    this.#seats.set(room, seats);
    for (const [agentType, listener] of seats) {
      if (agents.some((agent) => agent.agentType === agentType)) continue;
      seats.delete(agentType);
      listener.close();
      this.#remove(tenantId, listener.key).catch((error: unknown) =>
        this.#options.logger.warn({ tenantId: tenant.tenantId, error }, "deleting the progress of former agents failed"),
      );
    }
    const since = updatedAt === undefined ? now() : Date.parse(updatedAt);
    const logger = this.#options.logger.child({ tenantId });
    for (const { agentType, events: names, answerEvent, visitors } of agents) {
      const listener = seats.get(agentType) ?? new AgentListener({ tenantId, key: agentKey(room, agentType), rooms, room, store, logger });
      seats.set(agentType, listener);
      listener.follow({ names, since, answerEvent, admitsVisitors: visitors !== undefined });
    }
  }

  /** Deletes the progress of agents that were removed while the rooms were not loaded. */
  async #deleteStale({ tenantId, rooms }: TenantRooms): Promise<void> {
    const { store } = this.#options;
    const stored = await store.list(tenantId);
    const lanes = rooms.list().flatMap((room) => [...(this.#seats.get(room)?.values() ?? [])].map(({ key }) => laneOf(key)));
    const seated = new Set(lanes);
    const stale = stored.map((key) => ({ ...key, roomId: "" })).filter((key) => !seated.has(laneOf(key)));
    await Promise.all(stale.map((key) => this.#remove(tenantId, key)));
  }

  /** Stops the job of a former agent, on whichever gateway it runs, and deletes its progress. */
  async #remove(tenantId: string, key: AgentKey): Promise<void> {
    const { gateways, store } = this.#options;
    let last = null as AgentProgress | null;
    try {
      await store.change(tenantId, key, (progress) => {
        last = progress;
        return [deleteProgress(key)];
      });
    } finally {
      // Only now: a job that ends before it has found its turn again would erase the record of that turn.
      this.#stopJobs(agentId(tenantId, key));
      void gateways.publish(REMOVED, agentId(tenantId, key));
    }
    // While the job moves to another gateway, its turn continues without it.
    if (!gateways.isCluster || !last?.turn || last.session === null) return;
    const { id: sessionId, userId } = last.session;
    await this.#stopTurn({ tenantId, sessionId, userId, jobId: last.turn.jobId }).catch(nullIfDeleted);
  }

  #stopJobs(agentId: string): void {
    for (const [removal, id] of this.#removals) if (id === agentId) removal.abort();
  }
}

/** Returns an agent with its room; null if the room does not have it. */
function placedIn(tenant: TenantRooms, { roomId, logId, agentType }: AgentKey): PlacedAgent | null {
  const room = tenant.rooms.get(roomId);
  if (room?.channel.logId !== logId) return null;
  const resource = tenant.resourceOf(room);
  const agent = resource.agents.find((each) => each.agentType === agentType);
  return agent === undefined ? null : { resource, agent };
}

/** Identifies an agent among those of all tenants. */
function agentId(tenantId: string, key: AgentKey): string {
  return `${tenantId} ${laneOf(key)}`;
}

function agentKey({ id, channel }: Room, agentType: string): AgentKey {
  return { roomId: id, logId: channel.logId, agentType };
}
