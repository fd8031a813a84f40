import { statfs } from "node:fs/promises";
import { hostname } from "node:os";
import type { DiskSpace } from "../../../generated/gateway/types.ts";
import type { Module, ModuleContext } from "../../core/modules/module.ts";
import { tenantsOfOperator } from "../../core/platform/operator-store.ts";
import { keepReserve } from "../../core/storage/data-folder/disk-reserve.ts";
import { diskLevel } from "../../core/util/disk-level.ts";
import { CoalescedTask } from "../../core/util/queues.ts";
import type { People } from "../../identity/people/people-module.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import { type Notice, notify } from "../notifications/notice.ts";
import { diskWarning } from "./disk-warning.ts";

interface Needs {
  readonly sessions: Sessions;
  readonly people: People;
}

/** Interval at which disks are measured, in ms. */
const MEASURE_MS = 30_000;

/** Measures the disks of the gateway for its metrics and the reduction of workspaces, and notifies the operators before one is full. */
export function diskMonitorModule({ config, storage, platform, metrics, logger, now }: ModuleContext, { sessions, people }: Needs) {
  let workspaceDisk: DiskSpace | null = null;
  let isLow = false;

  /** Notifies an operator in only one of their tenants, so that they get one email. */
  async function notifyOperator(notice: Notice): Promise<void> {
    const { userId } = notice;
    for (const tenantId of [...(await tenantsOfOperator(platform, userId)), ...(await people.memberships.storedTenantsOf(userId))]) {
      if (!sessions.directory.isActive(tenantId) || (await people.members.read(tenantId, userId))?.removed !== 0) continue;
      await storage.transact({ kind: "registry", tenantId }, notify(notice));
      return;
    }
  }

  /** Returns the check of a disk. One runs at a time, because each takes a thread for as long as the file system hangs. */
  function checkOf(folder: "data" | "files", path: string, name: string): CoalescedTask {
    let sentKey = "";
    return new CoalescedTask(async () => {
      const { blocks, bavail, bsize } = await statfs(path);
      const space = { size: blocks * bsize, free: bavail * bsize };
      metrics.diskSize.set({ folder }, space.size);
      metrics.diskFree.set({ folder }, space.free);
      if (folder === "files" || storage.layout.hasLocalFiles) {
        workspaceDisk = { sizeBytes: space.size, freeBytes: space.free };
        isLow = diskLevel(space.size, space.free) !== null;
        sessions.reducer.diskMeasured(isLow);
        await keepReserve(storage.layout, space.size, space.free).catch((error: unknown) =>
          logger.warn({ error }, "reserving disk space failed"),
        );
      }
      const warning = config.devMode ? null : diskWarning(name, space, now());
      if (warning === null || warning.key === sentKey) return;
      const userIds = await people.operators.list();
      await Promise.all(userIds.map((userId) => notifyOperator({ ...warning, userId })));
      sentKey = warning.key;
    });
  }

  const checks = [checkOf("data", config.dataDir, `DATA_DIR on ${hostname()}`)];
  if (!storage.layout.hasLocalFiles) checks.push(checkOf("files", storage.layout.files, "FILES_DIR"));
  const measure = () => {
    for (const check of checks) check.run().catch((error: unknown) => logger.warn({ error }, "checking the disk space failed"));
  };
  let timer: NodeJS.Timeout | undefined;
  return {
    workspaceDisk: () => workspaceDisk,
    isLow: () => isLow,
    async start() {
      measure();
      timer = setInterval(measure, MEASURE_MS).unref();
    },
    stop: async () => clearInterval(timer),
  } satisfies Module & { workspaceDisk(): DiskSpace | null; isLow(): boolean };
}
