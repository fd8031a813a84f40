import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { SECTION } from "../../../../packages/event-log/wal-format.ts";
import { segmentName } from "../data-folder/layout.ts";
import { registeredSession } from "../projections/registry-projection.ts";
import { events, TENANT, WriterStage } from "../testing/writer-stage.ts";

/** Events with which a turn of a session ends. */
const turnEnd = (sessionId: string, firstSeq: number) => ({
  ...events(sessionId, firstSeq),
  texts: [
    `{"type":"turn_complete","seq":${firstSeq},"ts":7,"turnId":"t","usage":{"inputTokens":3,"outputTokens":4}}`,
    `{"type":"session_state","seq":${firstSeq + 1},"ts":8,"status":"ready"}`,
  ],
});

test("sections before an unreadable one are applied exactly once", async () => {
  const stage = await WriterStage.set();
  const sessionId = await stage.session();
  await stage.write(0, [events(sessionId, 1)]);
  const next = await stage.write(1, [events(sessionId, 2)]);
  const path = join(stage.layout.journal, segmentName(1));
  await rm(path);
  expect(() => stage.applier.ingest(next)).toThrow("ENOENT");
  expect(stage.lastSeq(sessionId)).toBe(1);
  await stage.write(1, [events(sessionId, 2)]);
  stage.applier.ingest(next);
  expect(stage.lastSeq(sessionId)).toBe(2);
});

test("the database of a session releases its cache last, after it is loaded and after each portion", async () => {
  const stage = await WriterStage.set();
  const sessionId = await stage.session();
  const database = stage.pool.get({ kind: "session", sessionId });
  const [release, statement] = [vi.spyOn(database, "releaseCache"), vi.spyOn(database, "statement")];
  const expectReleases = (count: number) => {
    expect(release).toHaveBeenCalledTimes(count);
    expect(release.mock.invocationCallOrder.at(-1)).toBeGreaterThan(Math.max(...statement.mock.invocationCallOrder));
  };
  stage.applier.hydrate(TENANT, sessionId);
  expectReleases(1);
  stage.applier.ingest(await stage.write(0, [events(sessionId, 1), events(sessionId, 2)]));
  expect(stage.applier.applyAll()).toEqual([]);
  expectReleases(2);
});

test("new databases are written whole, each with its own events, and keep their epoch when they are opened", async () => {
  const stage = await WriterStage.set();
  const [first, second] = [await stage.session(), await stage.session()];
  const epoch = registeredSession(stage.pool, TENANT, second)?.epoch;
  stage.applier.ingest(await stage.write(0, [turnEnd(first, 1), events(second, 1)]));
  expect(stage.applier.applyAll()).toEqual([]);
  expect(await readdir(stage.layout.sessionData(second))).toEqual(["session.db", "workspace"]);
  expect(stage.applier.hydrate(TENANT, second)?.row).toMatchObject({ epoch, lastSeq: 1, inputTokens: 0 });
  expect(stage.applier.hydrate(TENANT, first)?.row).toMatchObject({ lastSeq: 2, inputTokens: 3 });
});

test("the file of a new database has no bytes of the one before it", async () => {
  const stage = await WriterStage.set();
  const [first, second] = [await stage.session(), await stage.session()];
  const sections = (sessionId: string, word: string) =>
    [1, 10, 5000, 100, 300, 300].map((count, index) => ({
      ...events(sessionId, index + 1),
      texts: [`{"type":"x","seq":${index + 1},"ts":1,"text":"${word.repeat(count)}"}`],
    }));
  stage.applier.ingest(await stage.write(0, [...sections(first, "private"), ...sections(second, "b")]));
  expect(stage.applier.applyAll()).toEqual([]);
  expect((await readFile(stage.layout.sessionDatabase(first))).includes("private")).toBe(true);
  const content = await readFile(stage.layout.sessionDatabase(second));
  expect([content.includes("private"), content.includes(first)]).toEqual([false, false]);
});

test("a segment that cannot be removed is reported, and does not affect sessions", async () => {
  const stage = await WriterStage.set();
  const [first, second] = [await stage.session(), await stage.session()];
  await stage.write(0, [events(first, 1), events(second, 1)]);
  stage.applier.ingest(await stage.write(1, [events(first, 2), events(second, 2)]));
  const path = join(stage.layout.journal, segmentName(0));
  await rm(path);
  // Removing a folder as if it were a file fails.
  await mkdir(path);
  expect(stage.applier.applyAll()).toEqual([]);
  expect(stage.lastSeq(first)).toBe(2);
  expect(stage.lastSeq(second)).toBe(2);
  expect(stage.faults).toMatchObject([
    { sessionId: "", error: { message: expect.stringMatching(/^Removing a segment of the write-ahead log failed: /) } },
  ]);
});

test("the registry includes all committed events before any session database is opened", async () => {
  const stage = await WriterStage.set();
  const sessions = [await stage.session(), await stage.session(), await stage.session()];
  const opened = () => sessions.filter((id) => existsSync(stage.layout.sessionDatabase(id)));
  stage.applier.ingest(
    await stage.write(
      0,
      sessions.map((id) => turnEnd(id, 1)),
    ),
  );
  expect(stage.applier.applyToRegistry(TENANT)).toEqual([]);
  const row = { status: "ready", last_seq: 2, updated_at: 8, input_tokens: 3, output_tokens: 4 };
  expect(stage.rows()).toMatchObject([row, row, row]);
  stage.applier.ingest(
    await stage.write(
      1,
      sessions.slice(1).map((id) => turnEnd(id, 3)),
    ),
  );
  expect(stage.applier.applyToRegistry(TENANT)).toEqual([]);
  const later = { ...row, last_seq: 4, input_tokens: 6, output_tokens: 8 };
  expect(stage.rows()).toMatchObject([row, later, later]);
  expect(opened()).toEqual([]);

  const registered = stage.rows();
  expect(stage.applier.applyAll()).toEqual([]);
  expect(stage.rows()).toEqual(registered);
  expect(opened()).toEqual(sessions);
});

test("a registry that is ahead of a session database when the process is killed does not invalidate cursors", async () => {
  const stage = await WriterStage.set();
  const sessionId = await stage.session();
  stage.applier.ingest(await stage.write(0, [turnEnd(sessionId, 1)]));
  stage.applier.applyToRegistry(TENANT);
  const registered = stage.rows();
  expect(stage.restart().faults).toEqual([]);
  expect(stage.applier.hydrate(TENANT, sessionId)?.row).toMatchObject({ epoch: "e", lastSeq: 2, inputTokens: 3 });
  expect(stage.rows()).toEqual(registered);
});

test("a registry that lacks events, as after it was restored from a backup, is completed from the session database", async () => {
  const stage = await WriterStage.set();
  const sessionId = await stage.session();
  stage.applier.ingest(await stage.write(0, [turnEnd(sessionId, 1)]));
  stage.applier.applyAll();
  stage.registry.statement("UPDATE sessions SET last_seq = 0, input_tokens = 0, output_tokens = 0").run();
  stage.applier.ingest(await stage.write(1, [turnEnd(sessionId, 3)]));
  expect(stage.applier.applyToRegistry(TENANT)).toEqual([]);
  expect(stage.rows()).toMatchObject([{ last_seq: 4, input_tokens: 6, output_tokens: 8 }]);
});

test("applying a large backlog can be interrupted after each session, so that others are read meanwhile", async () => {
  const stage = await WriterStage.set();
  const sessions = [await stage.session(), await stage.session(), await stage.session()];
  const applied = () => sessions.filter((id) => existsSync(stage.layout.sessionDatabase(id)));
  stage.applier.ingest(
    await stage.write(
      0,
      sessions.map((id) => turnEnd(id, 1)),
    ),
  );
  const past = performance.now();
  expect(stage.applier.applyAll(past)).toEqual([]);
  expect(applied()).toEqual(sessions.slice(0, 1));
  expect(stage.lastSeq(sessions[2] ?? "")).toBe(2);
  expect(applied()).toEqual([sessions[0], sessions[2]]);
  stage.applier.applyAll(past);
  expect(applied()).toEqual(sessions);
  expect(stage.applier.backlogBytes).toBe(0);
});

test("a start with many sessions in the write-ahead log updates their rows, and opens only the databases of those with a queued turn", async () => {
  const stage = await WriterStage.set();
  const [queued = "", ...idle] = await Promise.all(Array.from({ length: 12 }, () => stage.session()));
  const accepted = (id: string) => ({ ...events(id, 0), kind: SECTION.turn, texts: ['{"turnId":"t","text":"go","position":1}'] });
  const started = (id: string) => ({
    ...events(id, 1),
    texts: [`{"type":"turn_started","sessionId":"${id}","seq":1,"ts":6,"turnId":"t","text":"go"}`],
  });
  await stage.write(5, [accepted(queued), ...idle.flatMap((id) => [accepted(id), started(id), turnEnd(id, 2)])]);
  const rows = [{ queued_turns: 1 }, ...idle.map(() => ({ status: "ready", last_seq: 3, queued_turns: 0, input_tokens: 3 }))];
  for (const start of ["first", "second"]) {
    expect(stage.restart(true).faults, start).toEqual([]);
    expect(stage.rows(), start).toMatchObject(rows);
    expect(stage.registered().filter((id) => existsSync(stage.layout.sessionDatabase(id)))).toEqual([queued]);
  }
  expect(idle.map((id) => stage.lastSeq(id))).toEqual(idle.map(() => 3));
  expect(stage.rows()).toMatchObject(rows);
});

test("the end of a turn reaches the journal at once and only once, while other events and the session databases wait", async () => {
  const stage = await WriterStage.set();
  const [ended, streaming] = [await stage.session(), await stage.session()];
  const entries = () => stage.registry.statement("SELECT type FROM journal").all();
  const start = performance.now();
  stage.applier.ingest(await stage.write(0, [turnEnd(ended, 1), events(streaming, 1)]));
  expect([...stage.applier.applyUrgent(), ...stage.applier.applyUntil(Number.POSITIVE_INFINITY, start)]).toEqual([]);
  expect(entries()).toEqual([{ type: "turn.completed" }]);
  expect(stage.rows()).toMatchObject([{ status: "ready" }, { last_seq: 0 }]);
  expect([ended, streaming].filter((id) => existsSync(stage.layout.sessionDatabase(id)))).toEqual([]);
  expect(stage.applier.applyUntil(Number.POSITIVE_INFINITY, performance.now() + 500)).toEqual([]);
  expect(stage.rows()).toMatchObject([{ last_seq: 2 }, { last_seq: 1 }]);
  expect(entries()).toHaveLength(1);
});

test("a turn costs one commit of the registry, and a second one only if the queue has changed", async () => {
  const stage = await WriterStage.set();
  const sessionId = await stage.session();
  const queued = { ...events(sessionId, 0), kind: SECTION.turn, texts: ['{"turnId":"next","text":"go","userId":"ada","position":1}'] };
  const commits = vi.spyOn(stage.registry, "transaction").mock.calls;
  stage.applier.ingest(await stage.write(0, [turnEnd(sessionId, 1)]));
  expect([...stage.applier.applyUrgent(), ...stage.applier.applyAll()]).toEqual([]);
  expect([commits.length, stage.applier.backlogBytes]).toEqual([1, 0]);
  stage.applier.ingest(await stage.write(1, [turnEnd(sessionId, 3), queued]));
  expect([...stage.applier.applyUrgent(), ...stage.applier.applyAll()]).toEqual([]);
  expect(commits).toHaveLength(3);
  expect(stage.rows()).toMatchObject([{ last_seq: 4, queued_turns: 1 }]);
});
