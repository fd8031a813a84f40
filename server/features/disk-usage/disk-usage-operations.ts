import type * as rest from "../../../generated/gateway/operations.ts";
import type { DiskSpace, SessionSize, WorkspaceState } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { reportStep } from "../../core/request/progress.ts";
import { maySee } from "../../core/request/session-access.ts";
import { releaseReserve } from "../../core/storage/data-folder/disk-reserve.ts";
import { totalOf } from "../../core/storage/data-folder/folder-sizes.ts";
import { eventEntry } from "../../core/storage/journal-entry.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";
import { nullIfDeleted } from "../../sessions/api/background/background-sessions.ts";
import { type CountedSession, countedSessions, createdBy } from "../../sessions/directory/counted-sessions.ts";
import type { SessionOperation } from "../../sessions/directory/owner-calls.ts";
import { toSession } from "../../sessions/session-record.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import { onEachDisk } from "./each-disk.ts";
import type { SizeThreads } from "./size-threads.ts";
import type { StorageMeter } from "./storage-meter.ts";

interface StorageOptions extends Pick<ModuleContext, "storage" | "gate" | "gateways">, Pick<Sessions, "records" | "reducer" | "owners"> {
  readonly meter: StorageMeter;
  readonly threads: SizeThreads;
  readonly disk: () => DiskSpace | null;
  readonly warn: (fields: object) => undefined;
}

type Selected = Pick<CountedSession, "id" | "inPlaceFolder">;

interface Outcome {
  readonly state: WorkspaceState;
  readonly freedBytes?: number;
}

/** `/api/v1/storage` */
export class StorageOperations implements rest.StorageOperations<Call> {
  readonly #options: StorageOptions;
  /** Frees one session of a tenant at a time, so that concurrent requests do not repeat the work. */
  readonly #queue = new SerialQueue();
  readonly #disks: (request: null) => Promise<(DiskSpace | null)[]>;
  readonly #statesOnDisks: (sessions: readonly Selected[]) => Promise<([string, WorkspaceState][] | null)[]>;
  readonly #freeOnOwner: SessionOperation<{ readonly isChosen: boolean }, Outcome>;

  constructor(options: StorageOptions) {
    this.#options = options;
    this.#disks = onEachDisk(options, "storage.disk", async () => options.disk());
    this.#statesOnDisks = onEachDisk(options, "storage.states", (sessions: readonly Selected[]) => this.#statesHere(sessions));
    this.#freeOnOwner = options.owners.define<{ readonly isChosen: boolean }, Outcome>(
      "storage.free",
      ({ record }, { tenantId, isChosen }) => this.#free(tenantId, record, isChosen),
    );
  }

  async read({ limit }: rest.StorageReadInput, { membership }: Call) {
    const { meter, records } = this.#options;
    const [{ tenantId }, userId] = [membership, scopeOf(membership)];
    const { measuring, bytes, sessions: largest } = await meter.report({ tenantId, userId, limit });
    const found: (Omit<SessionSize, "state"> & Selected)[] = [];
    for (const size of largest) {
      const record = (await records.find(tenantId, size.id).catch(nullIfDeleted))?.record;
      if (record === undefined) continue;
      const { createdBy, archived, updatedAt } = toSession(record);
      const name = maySee(membership.userId, record) ? record.name : null;
      found.push({ ...size, name, createdBy, archived, updatedAt, inPlaceFolder: record.inPlaceFolder });
    }
    const stateOf = await this.#states(found);
    const sessions = found.map(({ inPlaceFolder: _, ...size }) => ({ ...size, state: stateOf(size.id) }));
    const scope = userId === null ? "tenant" : "own";
    return { status: 200, body: { scope, measuring, totalBytes: totalOf(bytes), bytes, sessions } } as const;
  }

  async overview({ limit }: rest.StorageOverviewInput) {
    const [overview, disks] = await Promise.all([this.#options.meter.overview({ limit }), this.#disks(null)]);
    const [disk = null] = disks
      .filter((one) => one !== null)
      .sort((one, other) => one.freeBytes / one.sizeBytes - other.freeBytes / other.sizeBytes);
    return { status: 200, body: { ...overview, disk } } as const;
  }

  async free({ body: { sessionId } }: rest.StorageFreeInput, { membership, actor, http }: Call) {
    const { storage, gate } = this.#options;
    const { tenantId } = membership;
    const selected = await this.#select(membership, sessionId);
    const free = await this.#freer(tenantId, selected, sessionId !== undefined);
    const counts = new Map<WorkspaceState, number>();
    let freedBytes = 0;
    try {
      for (const [index, session] of selected.entries()) {
        await yieldIfBusy();
        http.closed.throwIfAborted();
        gate.check(tenantId);
        reportStep(`Freeing session ${index + 1} of ${selected.length}`);
        const outcome = await this.#queue.run(tenantId, () => free(session)).catch(nullIfDeleted);
        if (outcome !== null) counts.set(outcome.state, (counts.get(outcome.state) ?? 0) + 1);
        freedBytes += outcome?.freedBytes ?? 0;
      }
    } finally {
      const [subject, data] = [sessionId === undefined ? "storage" : `sessions/${sessionId}`, { freedBytes }];
      const entry = eventEntry(actor, { type: "storage.freed", subject, data, before: {}, after: data });
      await storage.transact({ kind: "registry", tenantId }, [entry]);
    }
    return { status: 200 as const, body: { freedBytes, workspaces: [...counts].map(([state, count]) => ({ state, count })) } };
  }

  async #select(membership: Membership, sessionId: string | undefined): Promise<readonly Selected[]> {
    const { storage, records } = this.#options;
    const [{ tenantId }, userId] = [membership, scopeOf(membership)];
    if (sessionId === undefined) return createdBy(userId, await countedSessions(storage, tenantId));
    return [(await (userId === null ? records.find(tenantId, sessionId) : records.findFor(membership, sessionId))).record];
  }

  /** Returns a function with the states of workspaces. One that is on no disk counts as reduced. */
  async #states(sessions: readonly Selected[]): Promise<(id: string) => WorkspaceState> {
    const answers = await this.#statesOnDisks(sessions.map(({ id, inPlaceFolder }) => ({ id, inPlaceFolder })));
    const states = new Map<string, WorkspaceState>();
    for (const [id, state] of answers.flatMap((answer) => answer ?? [])) if (states.get(id) !== "full") states.set(id, state);
    return (id) => states.get(id) ?? "reduced";
  }

  async #statesHere(sessions: readonly Selected[]): Promise<[string, WorkspaceState][]> {
    const { storage, reducer } = this.#options;
    const states: [string, WorkspaceState][] = [];
    for (const session of await storage.files.sessions.withLocalFolder(sessions)) states.push([session.id, await reducer.stateOf(session)]);
    return states;
  }

  /** Returns a function that frees a session on a gateway that has its folder. It fetches none from a bucket. */
  async #freer(tenantId: string, sessions: readonly Selected[], isChosen: boolean): Promise<(session: Selected) => Promise<Outcome>> {
    const elsewhere = new Set(sessions.filter(({ id }) => !this.#options.storage.files.sessions.usesThisDisk(id)));
    const stateOf = await this.#states([...elsewhere]);
    return async (session) => {
      if (!elsewhere.has(session)) return this.#free(tenantId, session, isChosen);
      const sessionId = session.id;
      if (stateOf(sessionId) !== "full") return { state: stateOf(sessionId) };
      return this.#freeOnOwner({ tenantId, sessionId, isChosen }).catch((error: unknown) => {
        if (error instanceof GatewayError && error.code === "SESSION_NOT_FOUND") throw error;
        this.#options.warn({ tenantId, sessionId, error });
        return { state: "failed" };
      });
    };
  }

  async #free(tenantId: string, session: Selected, isChosen: boolean): Promise<Outcome> {
    const { storage, reducer, threads, meter, warn } = this.#options;
    const key = { tenantId, sessionId: session.id };
    const state = await reducer.stateOf(session);
    if (state !== "full") return { state };
    await releaseReserve(storage.layout);
    const measure = () => threads.session(tenantId, session.id).catch((error: unknown) => warn({ ...key, error }));
    let before = 0;
    const obstacle = await reducer.now(key, isChosen ? "chosen" : "ended", async () => {
      before = (await measure())?.workspaces ?? 0;
    });
    if (obstacle !== null) return { state: obstacle };
    const bytes = await measure();
    if (bytes !== undefined) await meter.reduced({ ...key, bytes });
    return { state: await reducer.stateOf(session), freedBytes: Math.max(0, before - (bytes?.workspaces ?? before)) };
  }
}

/** Returns the user whose sessions a caller gets; null for those of the whole tenant. */
function scopeOf(membership: Membership): string | null {
  return membership.may("session:manage") ? null : membership.userId;
}
