import { basename, join } from "node:path";
import type { ModuleContext } from "../../core/modules/module.ts";
import { removeAside } from "../../core/storage/data-folder/remove-tree.ts";
import { namesIn, readIfExists } from "../../core/util/files.ts";
import type { Queue } from "../../core/util/queues.ts";
import { sessionBase } from "../../sessions/git/session-base.ts";
import { remotesOfSessions } from "../../sessions/session-store.ts";
import { mirrorKey } from "./mirrors.ts";
import type { RepositoryStore } from "./repository-store.ts";

export interface MirrorRemovalOptions extends Pick<ModuleContext, "storage" | "gateways" | "logger"> {
  readonly store: Pick<RepositoryStore, "all">;
  /** The queue of `Mirrors`. */
  readonly queue: Queue;
}

/** Notification with the ID of a tenant whose mirrors each gateway checks on its own disk. */
const UNUSED = "mirrors.unused";

/** Removes the mirrors that neither a registered repository nor a session has. No method rejects. */
export class MirrorRemoval {
  readonly #options: MirrorRemovalOptions;

  constructor(options: MirrorRemovalOptions) {
    this.#options = options;
    options.gateways.subscribe<string>(UNUSED, (tenantId) => this.sweepFolder([tenantId]));
  }

  async removeUnused(tenantId: string): Promise<void> {
    const { storage, gateways } = this.#options;
    await this.sweepFolder([tenantId]);
    await Promise.all([storage.files.onOtherDisks(gateways).publish(UNUSED, tenantId), this.sweepStore([tenantId])]);
  }

  sweepFolder(tenantIds: readonly string[]): Promise<void> {
    const { layout } = this.#options.storage;
    return this.#forEach(tenantIds, async (tenantId) => this.#remove(tenantId, await namesIn(layout.mirrors(tenantId))));
  }

  sweepStore(tenantIds: readonly string[]): Promise<void> {
    const { mirrors } = this.#options.storage.files;
    return this.#forEach(tenantIds, async (tenantId) => {
      await this.#remove(tenantId, [...(await mirrors.sizes(tenantId)).keys()]);
      await mirrors.sweep(tenantId, Date.now());
    });
  }

  async #forEach(tenantIds: readonly string[], sweep: (tenantId: string) => Promise<void>): Promise<void> {
    for (const tenantId of tenantIds) {
      await sweep(tenantId).catch((error: unknown) => this.#options.logger.warn({ tenantId, error }, "removing mirrors failed"));
    }
  }

  async #remove(tenantId: string, entries: readonly string[]): Promise<void> {
    const { storage, queue } = this.#options;
    const folder = storage.layout.mirrors(tenantId);
    const used = entries.length === 0 ? new Set() : await this.#usedNames(tenantId);
    let lenders: ReadonlySet<string> | undefined;
    for (const entry of entries) {
      // An incomplete mirror has a suffix.
      const [name = ""] = entry.split(".");
      if (used.has(name)) continue;
      lenders ??= await this.#lenders();
      if (lenders.has(`${tenantId}/mirrors/${name}`)) continue;
      await queue.run(mirrorKey({ tenantId, mirror: name }), async () => {
        if ((await this.#usedNames(tenantId)).has(name)) return;
        await removeAside(join(folder, entry));
        await storage.files.mirrors.remove(tenantId, name);
      });
    }
  }

  /** Returns the mirrors, as paths below `tenants/`, that the folders of sessions use. A missing or older registry lacks some of these. */
  async #lenders(): Promise<Set<string>> {
    const { layout } = this.#options.storage;
    const lenders = new Set<string>();
    // A local copy of a session in a bucket may be outdated.
    for (const sessionId of (await namesIn(layout.sessions)).filter((id) => layout.hasSessionFolder(id))) {
      const line = await readIfExists(join(layout.checkpoints(sessionId), "objects/info/alternates")).catch(() => null);
      if (line !== null) lenders.add(line.trim().split("/").slice(-4, -1).join("/"));
    }
    return lenders;
  }

  async #usedNames(tenantId: string): Promise<Set<string>> {
    const { storage, store } = this.#options;
    const [repositories, sessions] = await Promise.all([store.all(tenantId), remotesOfSessions(storage, tenantId)]);
    const borrowed = sessions.map((session) => basename(sessionBase(storage.layout, tenantId, session)?.mirror ?? ""));
    return new Set([...repositories.map(({ id }) => id), ...borrowed]);
  }
}
