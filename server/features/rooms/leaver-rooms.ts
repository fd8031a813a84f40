import type { Holding } from "../../../generated/gateway/types.ts";
import { addJob } from "../../core/jobs/add-job.ts";
import type { JobDefinition } from "../../core/jobs/job.ts";
import type { Module, ModuleContext } from "../../core/modules/module.ts";
import { retryOnConflict } from "../../core/request/resource.ts";
import { isoTime } from "../../core/util/text.ts";
import { formerMembers, tenantsWithFormerMembers } from "../../sessions/former-members.ts";
import type { ConfigStore } from "../settings/config-store.ts";
import { roomsNamespace } from "../settings/namespaces.ts";
import { admitted, type RoomRecord } from "./room-resource.ts";
import { roomsOf } from "./stored-rooms.ts";

/** The removal that has added a job. A job that a start has added has none. */
interface Removal {
  readonly userId?: string;
}

/**
 * Takes removed members out of rooms, so that they do not regain the private ones by joining again. Rooms are not in the registry, so a job
 * does it. Each start repeats the job for all former members, because earlier versions have left them in their rooms.
 */
export function leaverRooms({ storage, now }: Pick<ModuleContext, "storage" | "now">, store: ConfigStore) {
  const job: JobDefinition<Removal> = {
    type: "member.leave_rooms",
    timeLimit: 600_000,
    removeWhenDone: true,
    run: ({ userId }, { tenantId, signal }) =>
      retryOnConflict(async () => {
        const leavers = new Set(userId === undefined ? await formerMembers(storage, tenantId) : [userId]);
        for (const { id, record, version } of await roomsOf(store, tenantId)) {
          if (!admitted(record).some((one) => leavers.has(one))) continue;
          signal.throwIfAborted();
          const changed = { ...without(record, leavers), updatedAt: isoTime(now()) };
          await (await store.tenant(tenantId)).set(roomsNamespace(tenantId), id, changed, { cas: version, actor: "gateway" });
        }
      }),
  };
  return {
    jobs: [job],
    holdingsOf: async (tenantId, userId) =>
      (await roomsOf(store, tenantId)).flatMap(({ id, record }): Holding[] => [
        ...(record.visibility === "private" && admitted(record).includes(userId)
          ? [{ kind: "privateRoom", id, outcome: "kept" } as const]
          : []),
        ...(record.agents?.length && record.agentsSetBy === userId ? [{ kind: "roomAgents", id, outcome: "stopped" } as const] : []),
      ]),
    onMemberRemoval: async (_tenantId, userId) => addJob({ type: job.type, input: { userId }, priority: "high" }),
    tenantsToStart: () => tenantsWithFormerMembers(storage),
    async startTenant(tenantId) {
      if ((await formerMembers(storage, tenantId)).length === 0) return;
      await storage.transact({ kind: "registry", tenantId }, addJob({ type: job.type, input: {}, dedupeKey: "start" }));
    },
  } satisfies Module;
}

/** Also changes a public room, because it can become private. Pure. */
function without(record: RoomRecord, leavers: ReadonlySet<string>): RoomRecord {
  const { members, createdBy = "" } = record;
  return {
    ...record,
    ...(members !== undefined && { members: members.filter((member) => !leavers.has(member)) }),
    ...(leavers.has(createdBy) && { excludesCreator: true }),
  };
}
