import { randomUUID } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { decodeBatches, encodeBatch, SECTION, type SectionKind } from "../../../../packages/event-log/wal-format.ts";
import { segmentName } from "../../../core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { PendingLog } from "./pending-log.ts";

test("a backup has each event once, and the queued turns, answers and room events that only the gateway's log has", async () => {
  const [folder, session, room] = [await temporaryFolder(), randomUUID(), randomUUID()];
  const draft = (kind: SectionKind, firstSeq: number, logId = session) => ({ kind, tenantId: "acme", logId, firstSeq, texts: ["{}"] });
  const onlyInLog = [draft(SECTION.turn, 0), draft(SECTION.answer, 0), draft(SECTION.events, 3), draft(SECTION.roomEvents, 1, room)];
  writeFileSync(join(folder, segmentName(1)), encodeBatch([draft(SECTION.events, 1), draft(SECTION.events, 2), ...onlyInLog]).bytes);
  const copy = join(folder, "session.db");
  new Database(copy)
    .exec("CREATE TABLE session AS SELECT 2 AS last_seq; CREATE TABLE events (seq, json); INSERT INTO events VALUES (1, '{}'), (2, '{}')")
    .close();

  const log = new PendingLog(join(folder, "pending"));
  expect(await log.read(folder)).toEqual([]);
  log.addSession(session, { tenantId: "acme", lastSeq: 1, isCopying: false }, copy);
  log.finish();
  const expected = [draft(SECTION.events, 2), ...onlyInLog].map(({ texts: _texts, ...section }) => section);
  expect(decodeBatches(readFileSync(log.file)).sections).toMatchObject(expected);
});
