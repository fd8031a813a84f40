import { existsSync } from "node:fs";
import { mkdir, rename } from "node:fs/promises";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeSessionFiles } from "../../core/storage/data-folder/remove-tree.ts";
import { withTemporaryPath } from "../../core/storage/data-folder/temporary-path.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { nullIfAbsent, syncUpTo } from "../../core/util/files.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";

/** Destination of the files and logs of imported sessions. */
export interface SessionStore {
  /** Takes sessions out of the folders in which they wait, and then registers them. */
  add(tenantId: string, records: readonly SessionRecord[], staging: Layout, register: () => Promise<unknown>): Promise<void>;
  /** Removes a session that `add` has not registered. Leaves one of another tenant, which may have taken the ID after a crash. */
  discard(tenantId: string, sessionId: string): Promise<void>;
}

/** Stores imported sessions in the data folder. */
export class LocalSessionStore implements SessionStore {
  readonly #storage: Storage;

  constructor(storage: Storage) {
    this.#storage = storage;
  }

  async add(_tenantId: string, records: readonly SessionRecord[], staging: Layout, register: () => Promise<unknown>): Promise<void> {
    const { layout } = this.#storage;
    await mkdir(layout.sessions, { recursive: true });
    // One at a time: commits of turns use the same pool of threads.
    for (const { id } of records) {
      await syncUpTo(staging.sessionDatabase(id), staging.session(id));
      await rename(staging.session(id), layout.session(id));
      const separate = layout.separateWorkspace(id);
      if (separate !== null) await rename(layout.workspace(id), separate).catch(nullIfAbsent);
    }
    await syncUpTo(layout.sessions, layout.root);
    await register();
  }

  async discard(tenantId: string, sessionId: string): Promise<void> {
    const storage = this.#storage;
    if (!existsSync(storage.layout.sessionDatabase(sessionId))) return;
    const session = { kind: "session", sessionId } as const;
    const own = await storage.query(session, "SELECT 1 FROM session WHERE tenant_id = ?", [tenantId]);
    await storage.release(session);
    if (own.length > 0) await removeAtOnce(storage.layout, sessionId);
  }
}

/** Removes the folder of a session. A file in it names its tenant, so it must not be left half removed. */
export async function removeAtOnce(layout: Layout, sessionId: string): Promise<void> {
  await withTemporaryPath(layout, async (moved) => {
    await rename(layout.session(sessionId), moved);
    await removeSessionFiles(layout, sessionId);
  });
}
