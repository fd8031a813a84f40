import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { DiskSpace } from "../../../generated/gateway/types.ts";
import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import { CacheLimit } from "./cache-limit.ts";
import { StorageOperations } from "./disk-usage-operations.ts";
import { SizeThreads } from "./size-threads.ts";
import { StorageMeter } from "./storage-meter.ts";

interface Needs {
  readonly sessions: Sessions;
  readonly diskMonitor: { readonly workspaceDisk: () => DiskSpace | null; readonly isLow: () => boolean };
}

/** Shows what takes disk space, frees it on request, and limits the package caches. */
export function diskUsageModule({ storage, gate, gateways, logger, now }: ModuleContext, { sessions, diskMonitor }: Needs) {
  const { directory, records, reducer, owners } = sessions;
  const { workspaces } = sessions.git.sandboxes;
  const closing = new AbortController();
  const warn = (fields: object): undefined => {
    if (!closing.signal.aborted) logger.warn({ ...fields }, "measuring or limiting disk use failed");
  };
  const threads = new SizeThreads(storage.layout.folders);
  const meter = new StorageMeter({ storage, gateways, directory, workspaces, threads, closed: closing.signal, now, warn });
  const { workspaceDisk: disk, isLow } = diskMonitor;
  const caches = new CacheLimit({ storage, threads, logger, now, closed: closing.signal });
  const limitCaches = async (tenantIds: readonly string[]) => {
    const maxBytes = isLow() ? LIMITS.packageCacheBytesOnLowDisk : LIMITS.packageCacheBytes;
    // Each waits for its own turns.
    for (const tenantId of tenantIds) caches.enforce(tenantId, maxBytes).catch((error: unknown) => warn({ tenantId, error }));
  };
  const limitIfLow = () => isLow() && directory.tenants().then(limitCaches, (error: unknown) => warn({ error }));
  const timer = setInterval(limitIfLow, LIMITS.workspaceIdleOnLowDisk).unref();
  return {
    operations: { storage: new StorageOperations({ storage, gate, gateways, owners, records, reducer, meter, threads, disk, warn }) },
    sweepFolder: limitCaches,
    stop() {
      clearInterval(timer);
      closing.abort();
      return threads.close();
    },
  } satisfies Module;
}
