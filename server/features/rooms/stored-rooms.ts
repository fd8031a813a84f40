import { randomUUID } from "node:crypto";
import type { Change, Entry } from "#concordance-client";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { RoomDefinition } from "../../../packages/rooms/src/core/definitions.ts";
import type { RoomUser } from "../../../packages/rooms/src/core/participant.ts";
import { roomNotFound } from "../../../packages/rooms/src/core/room.ts";
import { RoomError } from "../../../packages/rooms/src/core/room-error.ts";
import type { Rooms } from "../../../packages/rooms/src/core/rooms.ts";
import type { DefinitionStore } from "../../../packages/rooms/src/core/storage.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { currentActor } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { isWriteConflict, retryOnConflict } from "../../core/request/resource.ts";
import { isRecord, omitUndefined } from "../../core/util/objects.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { isoTime } from "../../core/util/text.ts";
import { storeActor } from "../settings/config-caller.ts";
import type { ConfigStore } from "../settings/config-store.ts";
import { roomsNamespace } from "../settings/namespaces.ts";
import type { TenantConfiguration } from "../settings/tenant-configuration.ts";
import { isRoomId, specViolations } from "./check-settings.ts";
import { settingsOf, toDefinition } from "./room-record.ts";
import type { RecordedDefinition, RoomRecord } from "./room-resource.ts";
import type { MemberUser } from "./room-user.ts";

export interface StoredRoomsOptions extends Pick<ModuleContext, "logger" | "now"> {
  readonly tenantId: string;
  readonly store: ConfigStore;
  /** Returns the rooms that follow the store. */
  readonly rooms: () => Rooms;
  /** IDs of predefined rooms, which hide stored ones. */
  readonly hidden: ReadonlySet<string>;
  /** Records that a room is about to be deleted, because a kill may leave its log behind. */
  readonly noteDeletion: (logId: string) => Promise<void>;
}

/** Delay before the rooms are read again after a failure, in ms. */
const RETRY_MS = 1000;

/** Returns the rooms that a tenant has stored. */
export async function roomsOf(store: ConfigStore, tenantId: string): Promise<{ id: string; record: RoomRecord; version: number }[]> {
  if (!(await store.mayHaveEntries())) return [];
  const { entries } = await (await store.tenant(tenantId)).contents(roomsNamespace(tenantId));
  // Other programs can write to the store.
  return entries.flatMap(({ key, value, version }) =>
    isRecord(value) ? { id: key, record: value as unknown as RoomRecord, version } : [],
  );
}

/**
 * Definitions of a tenant's rooms in the configuration store. Keeps the rooms of this process up to date with the changes of all gateways.
 * Reads and writes run one after the other, so that an older state never replaces a newer one.
 */
export class StoredRooms implements DefinitionStore {
  readonly #options: StoredRoomsOptions;
  readonly #namespace: string;
  readonly #queue = new SerialQueue();
  /** Stored rooms, with the revision of their last change. */
  readonly #known = new Map<string, { readonly definition: RecordedDefinition; readonly revision: number }>();
  #configuration: TenantConfiguration | null = null;
  #stopObserving: (() => void) | undefined;
  #retry: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(options: StoredRoomsOptions) {
    this.#options = options;
    this.#namespace = roomsNamespace(options.tenantId);
  }

  /** Reads the rooms. Does not start an embedded store that has never been used. @throws GatewayError CONFIG_UNAVAILABLE */
  async load(): Promise<void> {
    if (await this.#options.store.mayHaveEntries()) await this.#inTurn(async () => undefined);
  }

  /** Returns the IDs of the logs of all stored rooms, including hidden ones. */
  logIds(): string[] {
    return Array.from(this.#known.values(), ({ definition }) => definition.logId);
  }

  async create(definition: RoomDefinition | RecordedDefinition, by: RoomUser | null): Promise<void> {
    const { id, name, description, maxSize, createdBy } = definition;
    const given: RoomRecord = "record" in definition ? definition.record : { name, ...omitUndefined({ description, maxSize }) };
    const at = isoTime(this.#options.now());
    const record = { incarnation: randomUUID(), ...given, ...omitUndefined({ createdBy }), createdAt: at, updatedAt: at };
    const [violation] = specViolations(record);
    if (violation !== undefined) throw new RoomError("INVALID_REQUEST", `${violation.path.slice(1)} ${violation.message}.`);
    await this.#inTurn(async (configuration) => {
      if (this.#known.size >= LIMITS.rooms) throw new GatewayError("CONFLICT", `The tenant has ${LIMITS.rooms} rooms. Delete one first.`);
      try {
        await this.#apply(id, await writeAs(by, (actor) => configuration.set(this.#namespace, id, record, { cas: 0, actor })));
      } catch (error) {
        if (!isWriteConflict(error)) throw error;
        await this.#read(configuration, id);
        throw new RoomError("ROOM_EXISTS", `Room '${id}' exists already.`);
      }
    });
  }

  /**
   * Changes a room.
   *
   * @param change returns the new record, or null to leave it unchanged. Called again if another gateway has changed the room meanwhile
   * @throws RoomError ROOM_NOT_FOUND
   */
  update(
    id: string,
    by: RoomUser,
    change: (current: RecordedDefinition) => Promise<RoomRecord> | RoomRecord | null,
  ): Promise<RecordedDefinition> {
    return this.#basedOn(id, async (configuration, current) => {
      const changed = await change(current);
      if (changed === null) return current;
      const record = { ...changed, updatedAt: isoTime(this.#options.now()) };
      await this.#apply(id, await writeAs(by, (actor) => configuration.set(this.#namespace, id, record, { cas: current.version, actor })));
      return this.#known.get(id)?.definition ?? current;
    });
  }

  /** @param check throws if the room must not be deleted */
  delete(id: string, by: RoomUser | null, check?: (current: RecordedDefinition) => void): Promise<void> {
    return this.#basedOn(id, async (configuration, current) => {
      check?.(current);
      await this.#options.noteDeletion(current.logId);
      await writeAs(by, (actor) => configuration.delete(this.#namespace, id, { cas: current.version, actor }));
      await this.#apply(id, null, true);
    });
  }

  /** Stops following the store. */
  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#retry);
    this.#stopObserving?.();
  }

  /** Runs a write that depends on the latest state of a room. */
  #basedOn<Result>(id: string, write: (configuration: TenantConfiguration, current: RecordedDefinition) => Promise<Result>) {
    return this.#inTurn((configuration) =>
      retryOnConflict(async () => {
        await this.#read(configuration, id);
        const current = this.#known.get(id)?.definition;
        if (current === undefined) throw roomNotFound(id);
        return write(configuration, current);
      }),
    );
  }

  #inTurn<Result>(run: (configuration: TenantConfiguration) => Promise<Result>): Promise<Result> {
    return this.#queue.run("", async () => {
      this.#configuration ??= await this.#observe();
      return run(this.#configuration);
    });
  }

  /** Reads all rooms, and follows their changes from then on. */
  async #observe(): Promise<TenantConfiguration> {
    const configuration = await this.#options.store.tenant(this.#options.tenantId);
    const stop = await configuration.observe(this.#namespace, (change) => this.#follow(change));
    try {
      await this.#readAll(configuration);
    } catch (error) {
      stop();
      throw error;
    }
    this.#stopObserving = stop;
    if (this.#isClosed) stop();
    return configuration;
  }

  /** Reads what has changed in the background. @param change null if any room may have changed */
  #follow(change: Change | null): void {
    const read = async (configuration: TenantConfiguration) => {
      if (this.#isClosed) return;
      if (change === null) return this.#readAll(configuration);
      const known = this.#known.get(change.key);
      const isKnown = known === undefined ? change.op !== "set" : known.revision >= change.revision;
      if (!isKnown) await this.#read(configuration, change.key, change.op !== "set");
    };
    this.#inTurn(read).catch((error: unknown) => {
      if (this.#isClosed) return;
      this.#options.logger.warn({ error }, "reading the definitions of rooms failed");
      clearTimeout(this.#retry);
      this.#retry = setTimeout(() => this.#follow(null), RETRY_MS).unref();
    });
  }

  async #read(configuration: TenantConfiguration, id: string, isDeleted = false): Promise<void> {
    const [entry = null] = await configuration.readNow([{ namespace: this.#namespace, key: id }]);
    await this.#apply(id, entry, isDeleted);
  }

  async #readAll(configuration: TenantConfiguration): Promise<void> {
    const entries = new Map((await configuration.contents(this.#namespace)).entries.map((entry) => [entry.key, entry]));
    for (const id of new Set([...this.#known.keys(), ...entries.keys()])) await this.#apply(id, entries.get(id) ?? null);
  }

  /**
   * Makes a room of this process match its entry. Other programs can write to the store, so the entry may be invalid.
   *
   * @param isDeleted whether a missing entry is known to be deleted. Otherwise the store may have lost it, and the room's log stays
   */
  async #apply(id: string, entry: Entry | null, isDeleted = false): Promise<void> {
    const { tenantId, rooms, hidden, logger } = this.#options;
    if (this.#isClosed || this.#known.get(id)?.revision === entry?.revision) return;
    if (entry === null) {
      this.#known.delete(id);
      if (!hidden.has(id)) await rooms().forget(id, { keepsLog: !isDeleted });
      return;
    }
    const violations = isRoomId(id) ? specViolations(entry.value) : [{ path: "/id", message: "must be the ID of a room" }];
    if (violations.length > 0) {
      logger.warn({ roomId: id, violations }, "ignored an invalid definition of a room");
      return;
    }
    const record = entry.value as RoomRecord;
    const definition = toDefinition(tenantId, id, { ...record, ...settingsOf(record) }, entry.version);
    this.#known.set(id, { definition, revision: entry.revision });
    if (!hidden.has(id)) rooms().define(definition);
  }
}

/** Runs a write so that the store and the journal name its originator. */
function writeAs<Result>(by: RoomUser | null, write: (actor: string) => Promise<Result>): Promise<Result> {
  if (by === null) return write("gateway");
  const { auth, actor } = by as MemberUser;
  return actor === undefined ? write(storeActor(auth)) : currentActor.run(actor, write, storeActor(auth));
}
