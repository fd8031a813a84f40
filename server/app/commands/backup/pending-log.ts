import { appendFileSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { decodeBatches, encodeBatch, encodeSections, SECTION, type Section } from "../../../../packages/event-log/wal-format.ts";
import { segmentNumber } from "../../../core/storage/data-folder/layout.ts";
import { namesIn, nullIfAbsent } from "../../../core/util/files.ts";
import { withDatabase } from "./database-copies.ts";

/** A session as the copy of its registry has it. */
export interface RegisteredSession {
  readonly tenantId: string;
  readonly lastSeq: number;
  /** Whether it is a fork that is not complete, which the next start deletes. */
  readonly isCopying: boolean;
}

const EVENTS_IN_BATCH = 100;

/**
 * The write-ahead log of a backup. Registries are copied first, then the gateway's log is read, then the databases of sessions and rooms
 * are copied. This log brings them all to the same event when the restored gateway starts: it has what the databases lack, and also what
 * only the registries lack, so that each turn is charged and recorded once.
 */
export class PendingLog {
  readonly file: string;
  /** Sections that were read and not written yet, by log. */
  readonly #sections = new Map<string, Section[]>();

  constructor(file: string) {
    this.file = file;
    writeFileSync(file, "", { mode: 0o600 });
  }

  /** Reads the gateway's log. It removes a segment only when the databases have all of it. Returns the names of damaged segments. */
  async read(folder: string): Promise<string[]> {
    const damaged: string[] = [];
    for (const name of (await namesIn(folder)).filter((each) => segmentNumber(each) !== undefined).sort()) {
      const decode = async () => decodeBatches((await readFile(join(folder, name)).catch(nullIfAbsent)) ?? Buffer.alloc(0));
      const first = await decode();
      // The gateway may have replaced a batch that it could not complete.
      const decoded = first.damaged ? await decode() : first;
      if (decoded.damaged) damaged.push(name);
      for (const section of decoded.sections) {
        const sections = this.#sections.get(section.logId) ?? [];
        this.#sections.set(section.logId, sections);
        sections.push(section);
      }
    }
    return damaged;
  }

  /** Writes the sections of a session. @param copy file with the copy of its database */
  addSession(logId: string, { tenantId, lastSeq }: RegisteredSession, copy: string): void {
    const end = withDatabase(copy, (database) => {
      // @reads events: those of a copy, which no store has open.
      const read = database.prepare("SELECT json FROM events WHERE seq > ? ORDER BY seq LIMIT ?").pluck();
      for (let seq = lastSeq; ;) {
        const texts = read.all(seq, EVENTS_IN_BATCH) as string[];
        if (texts.length === 0) return Number(database.prepare("SELECT last_seq FROM session").pluck().get() ?? 0);
        appendFileSync(this.file, encodeBatch([{ kind: SECTION.events, tenantId, logId, firstSeq: seq + 1, texts }]).bytes);
        seq += texts.length;
      }
    });
    // An event that is in the log twice would be charged twice.
    this.#write(logId, ({ kind, firstSeq }) => kind !== SECTION.events || firstSeq > end);
  }

  /** Whether the log has all events of a session that has no database yet. */
  beginsWithFirstEvent(logId: string): boolean {
    return this.#sections.get(logId)?.some(({ firstSeq }) => firstSeq === 1) ?? false;
  }

  /** Records that a session was deleted while it was copied. */
  addDeletion(logId: string, tenantId: string): void {
    const isKnown = this.#sections.get(logId)?.some(({ kind }) => kind === SECTION.deleted);
    this.#write(logId);
    if (isKnown) return;
    appendFileSync(this.file, encodeSections([{ kind: SECTION.deleted, tenantId, logId, firstSeq: 0, payload: Buffer.alloc(0) }]));
  }

  /** Writes the sections of rooms, and of sessions without a database. */
  finish(): void {
    for (const logId of this.#sections.keys()) this.#write(logId);
  }

  #write(logId: string, isNeeded: (section: Section) => boolean = () => true): void {
    const sections = this.#sections.get(logId)?.filter(isNeeded) ?? [];
    this.#sections.delete(logId);
    if (sections.length > 0) appendFileSync(this.file, encodeSections(sections));
  }
}
