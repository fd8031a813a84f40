import type { CachePart, SessionBytes, SharedBytes } from "../../core/storage/data-folder/folder-sizes.ts";
import type { Folders } from "../../core/storage/data-folder/layout.ts";
import { TaskPool } from "../../core/threads/task-pool.ts";

interface SizeRequest {
  readonly folders: Folders;
  readonly id: string;
  readonly withinMs: number;
}

/** The functions of `sizes.worker.ts`. */
export interface SizeTasks {
  session: { request: SizeRequest; result: SessionBytes };
  caches: { request: SizeRequest; result: CachePart[] };
  shared: { request: SizeRequest; result: SharedBytes };
}

/** Time after which the rest of a session, or of the other data of a tenant, is not counted, in ms. */
const MEASURE_MS = 300_000;

/** Measures folders in threads with low priority, one at a time for each tenant. */
export class SizeThreads {
  readonly #pool = new TaskPool<SizeTasks>(new URL("./sizes.worker.ts", import.meta.url), { timeMs: 2 * MEASURE_MS, heapMib: 256 });
  readonly #folders: Folders;

  constructor(folders: Folders) {
    this.#folders = folders;
  }

  session(tenantId: string, id: string): Promise<SessionBytes> {
    return this.#pool.run(tenantId, "session", { folders: this.#folders, id, withinMs: MEASURE_MS });
  }

  shared(tenantId: string): Promise<SharedBytes> {
    return this.#pool.run(tenantId, "shared", { folders: this.#folders, id: tenantId, withinMs: MEASURE_MS });
  }

  caches(tenantId: string): Promise<CachePart[]> {
    return this.#pool.run(tenantId, "caches", { folders: this.#folders, id: tenantId, withinMs: MEASURE_MS });
  }

  close(): Promise<void> {
    return this.#pool.close();
  }
}
