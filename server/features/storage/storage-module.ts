import type { DiskSpace } from "../../../generated/gateway/types.ts";
import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import { SizeThreads } from "./size-threads.ts";
import { StorageMeter } from "./storage-meter.ts";
import { StorageOperations } from "./storage-operations.ts";

interface Needs {
  readonly sessions: Sessions;
  readonly diskMonitor: { readonly workspaceDisk: () => DiskSpace | null };
}

/** Shows what takes disk space, and frees it on request. */
export function storageModule({ storage, gate, gateways, logger, now }: ModuleContext, { sessions, diskMonitor }: Needs) {
  const { directory, records, reducer } = sessions;
  const { workspaces } = sessions.git.sandboxes;
  const closing = new AbortController();
  const warn = (fields: object): undefined => {
    if (!closing.signal.aborted) logger.warn({ ...fields }, "measuring disk use failed");
  };
  const threads = new SizeThreads(storage.layout.folders);
  const meter = new StorageMeter({ storage, gateways, directory, workspaces, threads, closed: closing.signal, now, warn });
  const disk = diskMonitor.workspaceDisk;
  return {
    operations: { storage: new StorageOperations({ storage, gate, records, reducer, meter, threads, disk, warn }) },
    stop() {
      closing.abort();
      return threads.close();
    },
  } satisfies Module;
}
