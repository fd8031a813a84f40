import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { rename } from "node:fs/promises";
import { setTimeout as delay } from "node:timers/promises";
import { createLinkedParts, isUsedPart, SHARED_PARTS } from "../../agents/home/package-caches.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { CachePart } from "../../core/storage/data-folder/folder-sizes.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { nullIfMissing, nullIfOutside, withEntry } from "../../files/workspace/workspace-path.ts";
import { liveSessions } from "../../sessions/session-store.ts";
import type { SizeThreads } from "./size-threads.ts";

export interface CacheLimitOptions extends Pick<ModuleContext, "storage" | "logger" | "now"> {
  readonly threads: Pick<SizeThreads, "caches">;
  readonly closed: AbortSignal;
}

/** Longest wait for a moment in which no turn of a tenant runs, and the interval of its checks, in ms. */
const QUIET = { withinMs: 3_600_000, pollMs: 1000 };

/** Keeps package caches below a size. A package manager notices a missing cache, but not always a missing file, so parts go whole. */
export class CacheLimit {
  readonly #options: CacheLimitOptions;
  /** IDs of the tenants whose caches are being reduced. */
  readonly #running = new Set<string>();

  constructor(options: CacheLimitOptions) {
    this.#options = options;
  }

  async enforce(tenantId: string, maxBytes: number): Promise<void> {
    const { storage, threads, logger, now } = this.#options;
    if (this.#running.has(tenantId) || !existsSync(storage.layout.tenantCaches(tenantId))) return;
    this.#running.add(tenantId);
    const deadline = now() + QUIET.withinMs;
    try {
      for (const { cache, path, bytes } of excessOf(await threads.caches(tenantId), maxBytes)) {
        await this.#whenQuiet(tenantId, deadline);
        const moved = `${cache}.${randomUUID()}`;
        await withEntry(cache, path, { follows: "none" }, ({ location }) => rename(location, moved)).catch(nullIfMissing);
        if (SHARED_PARTS.includes(path)) await createLinkedParts(cache).catch(nullIfOutside);
        await removeTree(moved);
        logger.info({ tenantId, part: path, bytes }, "removed a part of a package cache");
      }
    } finally {
      this.#running.delete(tenantId);
    }
  }

  async #whenQuiet(tenantId: string, deadline: number): Promise<void> {
    const { storage, now, closed } = this.#options;
    const isBusy = async () =>
      (await liveSessions(storage, tenantId)).some(
        ({ id, status }) => (status === "activating" || status === "running") && storage.files.sessions.usesThisDisk(id),
      );
    while (now() < deadline && (await isBusy())) await delay(QUIET.pollMs, null, { signal: closed });
  }
}

/** Returns the unused parts and the largest ones, as many as each cache has to lose. Pure. */
function excessOf(parts: readonly CachePart[], maxBytes: number): CachePart[] {
  const totals = new Map<string, number>();
  const smallestFirst = parts.toSorted((left, right) => left.bytes - right.bytes);
  return smallestFirst.filter(({ cache, path, bytes }) => {
    if (!isUsedPart(cache, path)) return true;
    const total = (totals.get(cache) ?? 0) + bytes;
    totals.set(cache, total);
    return total > maxBytes;
  });
}
