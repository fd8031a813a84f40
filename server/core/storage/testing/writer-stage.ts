import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { encodeBatch, SECTION, type SectionDraft } from "../../../../packages/event-log/wal-format.ts";
import { MIGRATIONS } from "../../../features/migrations.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { Layout, segmentName } from "../data-folder/layout.ts";
import { removeTree } from "../data-folder/remove-tree.ts";
import type { Fault } from "../fault.ts";
import { DatabasePool, type OpenDatabase } from "../sqlite/database-pool.ts";
import { LogApplier } from "../wal/log-applier.ts";
import type { WalPosition } from "../wal/write-ahead-log.ts";

export const TENANT = "acme";
const REFUSAL = Object.assign(new Error("EACCES: permission denied, rmdir"), { code: "EACCES" });

/** A section with one event. */
export const events = (logId: string, firstSeq: number): SectionDraft => ({
  kind: SECTION.events,
  tenantId: TENANT,
  logId,
  firstSeq,
  texts: [`{"type":"x","seq":${firstSeq},"ts":1}`],
});
/** A section that deletes a session. */
export const deletion = (logId: string): SectionDraft => ({
  kind: SECTION.deleted,
  tenantId: TENANT,
  logId,
  firstSeq: 0,
  texts: [""],
});

/** A data folder with its journal and a `LogApplier` that can be restarted. */
export class WriterStage {
  readonly layout: Layout;
  readonly faults: Fault[] = [];
  /** Selects paths whose removal fails. */
  refused: ((path: string) => boolean) | undefined;
  /** Number of attempts to remove a folder. */
  attempts = 0;
  pool: DatabasePool;
  applier: LogApplier;

  private constructor(layout: Layout) {
    this.layout = layout;
    ({ pool: this.pool, applier: this.applier } = this.#begin());
  }

  static async set(): Promise<WriterStage> {
    const layout = new Layout(await temporaryFolder());
    await mkdir(layout.journal);
    const stage = new WriterStage(layout);
    onTestFinished(() => stage.#end());
    return stage;
  }

  /** Writes a segment of the write-ahead log, and returns its end. */
  async write(segment: number, drafts: SectionDraft[]): Promise<WalPosition> {
    const { bytes } = encodeBatch(drafts);
    await writeFile(join(this.layout.journal, segmentName(segment)), bytes);
    return { segment, offset: bytes.length };
  }

  /** Simulates a restart of the process. */
  restart(mayDefer = false): ReturnType<LogApplier["recover"]> {
    this.#end();
    this.faults.length = 0;
    ({ pool: this.pool, applier: this.applier } = this.#begin());
    return this.applier.recover(mayDefer);
  }

  /** Creates a session with a file in its workspace. */
  async session(): Promise<string> {
    const sessionId = randomUUID();
    this.registry
      .statement(
        "INSERT INTO sessions (id, name, agent_type, metadata, created_by, created_at, updated_at, epoch) VALUES (?, '', '', '{}', '', 1, 1, 'e')",
      )
      .run(sessionId);
    await mkdir(this.layout.workspace(sessionId), { recursive: true });
    await writeFile(join(this.layout.workspace(sessionId), "file"), "");
    return sessionId;
  }

  /** The registry of the tenant. */
  get registry(): OpenDatabase {
    return this.pool.get({ kind: "registry", tenantId: TENANT });
  }

  /** Returns the rows of the sessions in the registry, in the order in which they were created. */
  rows(): { id: string }[] {
    return this.registry.statement("SELECT * FROM sessions ORDER BY rowid").all() as { id: string }[];
  }

  /** Returns the session IDs in the registry of the tenant. */
  registered(): string[] {
    return this.rows().map(({ id }) => id);
  }

  /** Returns the sequence number of the last event of a session. */
  lastSeq(sessionId: string): number | undefined {
    return this.applier.hydrate(TENANT, sessionId)?.row.lastSeq;
  }

  #begin(): { pool: DatabasePool; applier: LogApplier } {
    const { layout } = this;
    const pool = new DatabasePool({ layout, migrations: MIGRATIONS, capacity: 20, readonly: false });
    const remove = async (path: string) => {
      this.attempts++;
      if (existsSync(path) && this.refused?.(path)) throw REFUSAL;
      await removeTree(path);
    };
    return { pool, applier: new LogApplier({ pool, layout, onFault: (fault) => this.faults.push(fault), removeTree: remove }) };
  }

  #end(): void {
    this.applier.finish();
    this.pool.close();
  }
}
