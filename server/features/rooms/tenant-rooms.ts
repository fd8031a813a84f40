import { crc32 } from "node:zlib";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Room, RoomsFile } from "../../../generated/gateway/types.ts";
import { Client } from "../../../packages/rooms/src/core/client.ts";
import type { RoomUser } from "../../../packages/rooms/src/core/participant.ts";
import { isInbox, type Room as LiveRoom, userOf as ownerOf } from "../../../packages/rooms/src/core/room.ts";
import { Rooms } from "../../../packages/rooms/src/core/rooms.ts";
import type { Transport } from "../../../packages/rooms/src/core/wire.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { isVisitor } from "../../core/request/visitor.ts";
import type { Quota } from "../../files/uploads/quota.ts";
import type { MemberDirectory } from "../../identity/people/members/member-directory.ts";
import type { ConfigStore } from "../settings/config-store.ts";
import { HistoryQuota } from "./history-quota.ts";
import { RoomLogs, type RoomLogsOptions } from "./room-logs.ts";
import { settingsOf, toDefinition } from "./room-record.ts";
import { definitionOf, toResource } from "./room-resource.ts";
import { GUEST, type MemberUser, permits } from "./room-user.ts";
import { StoredRooms } from "./stored-rooms.ts";
import { withoutQuotaDetails } from "./visitor-view.ts";

export interface TenantRoomsOptions extends RoomLogsOptions, Pick<ModuleContext, "config" | "logger"> {
  readonly store: ConfigStore;
  readonly quota: Quota;
  /** Content of `ROOMS_FILE`. */
  readonly predefined: RoomsFile;
  readonly members: Pick<MemberDirectory, "read">;
}

/** Time after which the sweep removes a log that the deletion of its room has left, in ms. */
const ORPHAN_MS = 7 * 24 * 60 * 60_000;

/** The rooms of a tenant, with their definitions and their logs. */
export class TenantRooms {
  readonly tenantId: string;
  readonly rooms: Rooms;
  readonly stored: StoredRooms;
  readonly logs: RoomLogs;
  readonly quota: HistoryQuota;
  readonly #options: TenantRoomsOptions;

  private constructor(tenantId: string, options: TenantRoomsOptions, logs: RoomLogs) {
    const { store, now } = options;
    const logger = options.logger.child({ tenantId });
    const predefined = Object.entries(options.predefined).filter(([, { tenants }]) => tenants?.includes(tenantId) ?? true);
    this.tenantId = tenantId;
    this.#options = options;
    this.logs = logs;
    const hidden = new Set(predefined.map(([id]) => id));
    const noteDeletion = (logId: string) =>
      logs.markOrphaned(logId, now()).catch((error: unknown) => logger.warn({ error }, "noting the deletion of a room failed"));
    this.stored = new StoredRooms({ tenantId, store, rooms: () => this.rooms, hidden, noteDeletion, now, logger });
    this.rooms = new Rooms({
      storage: this.logs,
      namespace: tenantId,
      definitions: this.stored,
      permits,
      roomsPerHour: options.config.roomsPerHour,
      creatorsChangeRooms: true,
      restrictedConnections: LIMITS.visitorConnections,
      restrictedRate: { count: LIMITS.visitorEventsPerWindow, windowMs: LIMITS.messageWindow },
      admitStored: (room, bytes, event, from) => {
        const check = () => this.quota.admit(room, bytes, event);
        return isVisitor(from) ? withoutQuotaDetails(check) : check();
      },
      hasUser: (userId) => this.hasUser(userId),
      onError: (error, where) => logger.warn({ where, error }, "room operation failed"),
    });
    this.quota = new HistoryQuota({ tenantId, quota: options.quota, rooms: this.rooms, logs, logger });
    this.rooms.watch(({ type, room }) => {
      if (type !== "created") this.quota.markChanged(room);
    });
    for (const [id, room] of predefined) {
      const settings = settingsOf(room);
      // The checksum serves as the version, so that the ETag changes with the file.
      this.rooms.define(toDefinition(tenantId, id, settings, crc32(JSON.stringify(settings))));
    }
  }

  /** Loads the rooms of a tenant. @throws GatewayError CONFIG_UNAVAILABLE */
  static async open(tenantId: string, options: TenantRoomsOptions, logs = new RoomLogs(tenantId, options)): Promise<TenantRooms> {
    const tenant = new TenantRooms(tenantId, options, logs);
    try {
      await tenant.stored.load();
    } catch (error) {
      await tenant.close();
      throw error;
    }
    return tenant;
  }

  /** Adds a connection. Call its `close` when it ends. */
  connect(transport: Transport, user: RoomUser): Client {
    return Client.connect(this.rooms, transport, user);
  }

  /** Returns the definition of a room that is not an inbox, as REST shows it. */
  resourceOf(room: LiveRoom): Room {
    return toResource(definitionOf(room));
  }

  /** Whether any room has an agent. */
  get hasAgents(): boolean {
    return this.rooms.list().some((room) => this.resourceOf(room).agents.length > 0);
  }

  /** Whether a user exists in the tenant, and therefore has an inbox. */
  async hasUser(userId: string): Promise<boolean> {
    const { config, members } = this.#options;
    return (config.devMode && userId.startsWith(GUEST)) || (await members.read(this.tenantId, userId)) !== undefined;
  }

  /**
   * Removes the old events that an earlier process has left, and the logs whose deletion is recorded. Any other log without a room stays:
   * the store, the registry or `ROOMS_FILE` may be lost or outdated.
   */
  async sweep(): Promise<void> {
    const { now } = this.#options;
    await this.quota.reconcile();
    const logs = await this.logs.list();
    const live = new Set(this.rooms.list().map((room) => definitionOf(room).logId));
    const stored = new Set(this.stored.logIds());
    for (const { logId, roomId, isUnpruned, orphanedAt } of logs) {
      const isLive = isInbox(roomId) ? await this.hasUser(ownerOf(roomId)) : live.has(logId);
      if (isLive || stored.has(logId)) {
        if (orphanedAt !== null) await this.logs.markOrphaned(logId, null);
        if (isLive && isUnpruned === 1) await this.#prune(roomId);
      } else if (orphanedAt !== null && now() - orphanedAt >= ORPHAN_MS) await this.logs.delete(logId);
    }
  }

  /** Ends all work. Resolves when all events are committed. */
  async close(): Promise<void> {
    this.stored.close();
    await this.quota.close();
    await this.rooms.close();
  }

  /** Disconnects all clients and closes, so that another gateway can continue. */
  async giveUp(): Promise<void> {
    this.#disconnectAll();
    // Unlike `close`, this waits while the database is unavailable.
    await this.#options.eventLog.flush();
    await this.close();
    // A client may have been admitted meanwhile.
    this.#disconnectAll();
  }

  #disconnectAll(): void {
    for (const { user } of [...this.rooms.clients()]) (user as MemberUser).roomsMoved?.();
  }

  /** Removes the old events of a room. With agents it is left to retention: they first read what a crash has left unanswered. */
  async #prune(roomId: string): Promise<void> {
    const room = isInbox(roomId) ? undefined : this.rooms.get(roomId);
    if (room === undefined || this.resourceOf(room).agents.length === 0) await this.rooms.prune(roomId);
    else room.channel.unpruned.since ??= performance.now();
  }
}
