import type { RoomAgentState, Room as RoomResource } from "../../../generated/gateway/types.ts";
import type { Room } from "../../../rooms/src/core/room.ts";
import type { RoomDirectory } from "../room-directory.ts";
import type { TenantRooms } from "../tenant-rooms.ts";
import { AgentListener } from "./agent-listener.ts";
import { type AgentKey, type AgentStore, deleteProgress, laneOf } from "./agent-store.ts";
import type { PlacedAgent } from "./answer-job.ts";
import { AGENT } from "./read-log.ts";

export interface RoomAgentsOptions {
  readonly directory: Pick<RoomDirectory, "of" | "onOpen">;
  readonly store: AgentStore;
  /** Logs a failure that is not reported to a client. */
  readonly warn: (tenantId: string, sessionId: string, message: string, error: unknown) => void;
  readonly now: () => number;
}

/** An agent in a room that is loaded. */
interface Seat {
  readonly listener: AgentListener;
  readonly removal: AbortController;
}

/** Keeps the agents of all loaded rooms listening. */
export class RoomAgents {
  readonly #options: RoomAgentsOptions;
  /** The agents of each room, by type. */
  readonly #seats = new WeakMap<Room, Map<string, Seat>>();

  constructor(options: RoomAgentsOptions) {
    this.#options = options;
    options.directory.onOpen((tenant) => this.#open(tenant));
  }

  /** Returns an agent with its room; null if the room does not have it any longer. */
  async find(tenantId: string, { roomId, logId, agentType }: AgentKey): Promise<PlacedAgent | null> {
    const tenant = await this.#options.directory.of(tenantId);
    const room = tenant.rooms.get(roomId);
    if (room?.channel.logId !== logId) return null;
    const resource = tenant.resourceOf(room);
    const agent = resource.agents.find((each) => each.agentType === agentType);
    const seat = this.#seats.get(room)?.get(agentType);
    return agent === undefined || seat === undefined ? null : { room, resource, agent, removed: seat.removal.signal };
  }

  /** Returns the state of each agent of a room. */
  states(tenant: TenantRooms, room: Room): Promise<RoomAgentState[]> {
    const states = tenant.resourceOf(room).agents.map(async ({ agentType }) => {
      const progress = await this.#options.store.read(tenant.tenantId, keyOf(room, agentType));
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
      room.setResidents(resource.agents.map(({ agentType }) => ({ userId: `${AGENT}${agentType}` })));
    };
    for (const room of rooms.list()) update(room);
    const unwatch = rooms.watch(({ type, room }) => (type === "deleted" ? this.#seat(tenant, room, { agents: [] }) : update(room)));
    this.#deleteStale(tenant).catch((error: unknown) => this.#warn(tenant, "deleting the progress of former agents failed", error));
    return () => {
      unwatch();
      for (const room of rooms.list()) for (const { listener } of this.#seats.get(room)?.values() ?? []) listener.close();
    };
  }

  /** Adds, changes and removes the agents of a room. */
  #seat(tenant: TenantRooms, room: Room, { agents, updatedAt }: Pick<RoomResource, "agents" | "updatedAt">): void {
    const { store, now } = this.#options;
    const { tenantId, rooms } = tenant;
    const seats = this.#seats.get(room) ?? new Map<string, Seat>();
    if (seats.size + agents.length === 0) return;
    this.#seats.set(room, seats);
    for (const [agentType, { listener, removal }] of seats) {
      if (agents.some((agent) => agent.agentType === agentType)) continue;
      seats.delete(agentType);
      listener.close();
      removal.abort();
      store
        .change(tenantId, listener.key, () => [deleteProgress(listener.key)])
        .catch((error: unknown) => this.#warn(tenant, "deleting the progress of former agents failed", error));
    }
    const since = updatedAt === undefined ? now() : Date.parse(updatedAt);
    const warn = (error: unknown) => this.#warn(tenant, "reading the events of a room for an agent failed", error);
    for (const { agentType, events: names } of agents) {
      const seat = seats.get(agentType) ?? {
        listener: new AgentListener({ tenantId, key: keyOf(room, agentType), rooms, room, store, warn }),
        removal: new AbortController(),
      };
      seats.set(agentType, seat);
      seat.listener.follow({ names, since });
    }
  }

  /** Deletes the progress of agents that were removed while the rooms were not loaded. */
  async #deleteStale({ tenantId, rooms }: TenantRooms): Promise<void> {
    const { store } = this.#options;
    const stored = await store.list(tenantId);
    const lanes = rooms.list().flatMap((room) => [...(this.#seats.get(room)?.values() ?? [])].map(({ listener }) => laneOf(listener.key)));
    const seated = new Set(lanes);
    const stale = stored.map((key) => ({ ...key, roomId: "" })).filter((key) => !seated.has(laneOf(key)));
    await Promise.all(stale.map((key) => store.change(tenantId, key, () => [deleteProgress(key)])));
  }

  #warn({ tenantId }: TenantRooms, message: string, error: unknown): void {
    this.#options.warn(tenantId, "", message, error);
  }
}

function keyOf({ id, channel }: Room, agentType: string): AgentKey {
  return { roomId: id, logId: channel.logId, agentType };
}
