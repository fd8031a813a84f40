import { mkdir, rm, stat, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { removeSessionFiles } from "../../../core/storage/data-folder/remove-tree.ts";
import { replaceFile } from "../../../core/util/durable-files.ts";
import { namesIn, nullIfAbsent, readIfExists } from "../../../core/util/files.ts";
import { parsedRecord } from "../../../core/util/json.ts";
import type { Stamps } from "./folder-scan.ts";
import type { StateRow } from "./state-rows.ts";

/** The relation of a session's local folder to the bucket. */
export interface CopyRecord {
  readonly tenantId: string;
  /** Random. See `StateRow.unstoredIn`. */
  readonly id: string;
  /** Revisions that the folder includes: the committed one, and one that may be. None while it is written or removed. */
  readonly revisions: readonly string[];
}

type StoredRecord = CopyRecord & { readonly boot: string };

/** Keeps the records of the local copies on this disk. */
export class CopyRecords {
  readonly #layout: Layout;
  readonly #folder: string;
  readonly #boot = readIfExists("/proc/sys/kernel/random/boot_id").then(String, String);

  constructor(layout: Layout) {
    this.#layout = layout;
    this.#folder = join(layout.files, "session-copies");
  }

  async sessionIds(): Promise<string[]> {
    return (await namesIn(this.#folder)).filter((name) => /^[0-9a-f-]{36}$/.test(name));
  }

  async read(sessionId: string): Promise<StoredRecord | null> {
    return parsedRecord((await readIfExists(join(this.#folder, sessionId))) ?? "") as StoredRecord | null;
  }

  /** Returns the record of a copy that has all that a row names. A power cut damages files, so only unstored changes outlast a boot. */
  async current(sessionId: string, row: Pick<StateRow, "revision" | "unstoredIn">): Promise<CopyRecord | null> {
    const record = await this.read(sessionId);
    return record?.revisions.includes(row.revision) && (record.id === row.unstoredIn || record.boot === (await this.#boot)) ? record : null;
  }

  async write(sessionId: string, record: CopyRecord): Promise<void> {
    await mkdir(this.#folder, { recursive: true });
    await replaceFile(join(this.#folder, sessionId), JSON.stringify({ ...record, boot: await this.#boot } satisfies StoredRecord));
  }

  /** Returns the time of the last store or release, in Unix milliseconds. */
  async usedAt(sessionId: string): Promise<number> {
    return (await stat(join(this.#folder, sessionId)).catch(nullIfAbsent))?.mtimeMs ?? 0;
  }

  /** Records the stamps of a copy that is released, so that its next use need not read all files. */
  async writeStamps(sessionId: string, revision: string, stamps: Stamps): Promise<void> {
    await utimes(join(this.#folder, sessionId), new Date(), new Date());
    await writeFile(join(this.#folder, `${sessionId}.stamps`), JSON.stringify({ revision, stamps: [...stamps] }));
  }

  async readStamps(sessionId: string, revision: string): Promise<Stamps> {
    const stored = parsedRecord((await readIfExists(join(this.#folder, `${sessionId}.stamps`))) ?? "");
    return new Map(stored?.["revision"] === revision ? (stored["stamps"] as [string, string][]) : []);
  }

  /** Removes a copy. If that is interrupted, the rest counts as outdated. Needs no free space. */
  async remove(sessionId: string): Promise<void> {
    await writeFile(join(this.#folder, sessionId), "", { flush: true }).catch(nullIfAbsent);
    await removeSessionFiles(this.#layout, sessionId);
    for (const name of [`${sessionId}.stamps`, `${sessionId}.new`, sessionId]) await rm(join(this.#folder, name), { force: true });
  }
}
