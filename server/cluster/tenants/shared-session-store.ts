import { mkdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { readDatabase } from "../../core/storage/sqlite/open-database.ts";
import { removeAtOnce, type SessionStore } from "../../features/import-export/session-store.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import type { NumberedSection } from "../logs/log-table.ts";
import { eventsAfter, turnSections } from "../logs/session-sections.ts";
import type { SharedLogs } from "../logs/shared-logs.ts";

/** Size of the sections that one statement stores, in bytes. Reading them blocks the event loop for about a millisecond. */
const WRITE_BYTES = 1024 * 1024;
/** File with the tenant of a session that is not registered yet. */
const MARK = "importing";

/** Stores imported sessions of a cluster: their files in the shared folder, and then their logs in PostgreSQL. */
export class SharedSessionStore implements SessionStore {
  readonly #layout: Layout;
  readonly #logs: Pick<SharedLogs, "write" | "remove">;

  constructor(layout: Layout, logs: Pick<SharedLogs, "write" | "remove">) {
    this.#layout = layout;
    this.#logs = logs;
  }

  async add(tenantId: string, records: readonly SessionRecord[], staging: Layout, register: () => Promise<unknown>): Promise<void> {
    await mkdir(this.#layout.sessions, { recursive: true });
    let sections: NumberedSection[] = [];
    let bytes = 0;
    for (const record of records) {
      // The folder keeps other imports from taking the ID, also if the session has no files.
      await mkdir(staging.session(record.id), { recursive: true });
      await writeFile(join(staging.session(record.id), MARK), tenantId);
      await rename(staging.session(record.id), this.#layout.session(record.id));
      for (const section of sectionsOf(tenantId, record, staging)) {
        sections.push(section);
        bytes += section.payload.length;
        if (bytes < WRITE_BYTES) continue;
        await this.#logs.write(sections);
        [sections, bytes] = [[], 0];
      }
      await removeTree(staging.sessionData(record.id));
    }
    if (sections.length > 0) await this.#logs.write(sections);
    await register();
    for (const { id } of records) await rm(this.#markOf(id), { force: true });
  }

  async discard(tenantId: string, sessionId: string): Promise<void> {
    if ((await readFile(this.#markOf(sessionId), "utf8").catch(nullIfMissing)) !== tenantId) return;
    await this.#logs.remove([sessionId]);
    await removeAtOnce(this.#layout, sessionId);
  }

  #markOf(sessionId: string): string {
    return join(this.#layout.session(sessionId), MARK);
  }
}

/** Opens the database for each section, because the caller waits between them. */
function* sectionsOf(tenantId: string, { id, lastSeq }: SessionRecord, staging: Layout): Generator<NumberedSection> {
  // An imported session has no queued turns.
  const turns = lastSeq === 0 ? [] : (readDatabase(staging.sessionDatabase(id), turnSections)?.before ?? []);
  yield* turns.map((section, at) => ({ ...section, tenantId, logId: id, number: at + 1 }));
  for (let [afterSeq, number] = [0, turns.length + 1]; afterSeq < lastSeq; number++) {
    const run = readDatabase(staging.sessionDatabase(id), (database) => eventsAfter(database, afterSeq, lastSeq));
    if (run === null) throw new Error(`The imported session ${id} lacks its events after ${afterSeq}.`);
    yield { ...run.section, tenantId, logId: id, number };
    afterSeq = run.lastSeq;
  }
}
