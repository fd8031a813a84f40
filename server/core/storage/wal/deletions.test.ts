import { existsSync } from "node:fs";
import { mkdir, readdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { segmentName } from "../data-folder/layout.ts";
import { deletion, events, TENANT, WriterStage } from "../testing/writer-stage.ts";

/** Number of a segment left by an earlier process. */
const LEFT = 50;

test("a deleted session whose folder cannot be removed disappears at once, and does not affect other sessions", async () => {
  const stage = await WriterStage.set();
  const { layout } = stage;
  const [deleted, other] = [await stage.session(), await stage.session()];
  stage.refused = () => true;
  stage.applier.ingest(await stage.write(0, [events(deleted, 1), deletion(deleted), events(other, 1), events(other, 2)]));
  expect(stage.applier.applyAll()).toEqual([]);
  expect(stage.lastSeq(other)).toBe(2);
  expect(stage.registered()).toEqual([other]);
  expect(stage.lastSeq(deleted)).toBeUndefined();
  expect(() => stage.applier.applySession(deleted)).not.toThrow();
  expect(existsSync(layout.session(deleted))).toBe(false);
  await expect.poll(() => stage.faults).toHaveLength(1);
  expect(stage.faults).toMatchObject([
    { sessionId: deleted, tenantId: TENANT, error: { failure: "failed", message: expect.stringContaining("EACCES: permission denied") } },
  ]);
});

test("a failed removal is reported once and retried until it succeeds", async () => {
  const stage = await WriterStage.set();
  const { layout } = stage;
  const deleted = await stage.session();
  await stage.write(LEFT, [deletion(deleted)]);
  stage.refused = () => true;
  stage.restart();
  await expect.poll(() => stage.attempts).toBeGreaterThan(3);
  expect(stage.faults).toHaveLength(1);
  expect(await readdir(layout.trash)).toEqual([`${deleted}.${TENANT}`]);
  stage.refused = undefined;
  await expect.poll(() => readdir(layout.trash)).toEqual([]);
  expect(stage.faults).toHaveLength(1);
});

test("the next process resumes the deletion without the write-ahead log, and reports a failure again", async () => {
  const stage = await WriterStage.set();
  const { layout } = stage;
  const [deleted, other] = [await stage.session(), await stage.session()];
  await stage.write(LEFT, [deletion(deleted), events(other, 1)]);
  stage.refused = () => true;
  stage.restart();
  await expect.poll(() => stage.faults).toHaveLength(1);
  expect(await readdir(layout.journal)).toEqual([]);
  expect(stage.restart()).toMatchObject({ faults: [] });
  await expect.poll(() => stage.faults).toMatchObject([{ sessionId: deleted, tenantId: TENANT }]);
  expect(stage.registered()).toEqual([other]);
  stage.refused = undefined;
  stage.restart();
  await expect.poll(() => readdir(layout.trash)).toEqual([]);
  expect(stage.lastSeq(other)).toBe(1);
});

test("a deletion that fails does not block others", async () => {
  const stage = await WriterStage.set();
  const { layout } = stage;
  const [stuck, other] = [await stage.session(), await stage.session()];
  await stage.write(LEFT, [deletion(stuck), deletion(other)]);
  stage.refused = (path) => path.includes(stuck);
  stage.restart();
  await expect.poll(() => readdir(layout.trash)).toEqual([`${stuck}.${TENANT}`]);
  expect(stage.registered()).toEqual([]);
});

test("a folder that cannot be moved to the trash is removed in place, and the write-ahead log keeps the deletion until then", async () => {
  const stage = await WriterStage.set();
  const { layout } = stage;
  const [deleted, other] = [await stage.session(), await stage.session()];
  await stage.write(LEFT, [deletion(deleted), events(other, 1)]);
  await writeFile(layout.trash, "no folder");
  stage.refused = () => true;
  stage.restart();
  await expect.poll(() => stage.faults).toContainEqual(expect.objectContaining({ sessionId: deleted }));
  expect(stage.registered()).toEqual([other]);
  expect(stage.lastSeq(other)).toBe(1);
  expect(await readdir(layout.journal)).toEqual([segmentName(LEFT)]);
  await rm(layout.trash);
  stage.refused = undefined;
  stage.restart();
  await expect.poll(() => existsSync(layout.session(deleted))).toBe(false);
  await expect.poll(() => readdir(layout.journal)).toEqual([]);
  expect(stage.registered()).toEqual([other]);
});

test("a deletion that the registry rejects keeps its originator and the events before it until it is recorded", async () => {
  const stage = await WriterStage.set();
  const deleted = await stage.session();
  const actor = { actor: "user:ada", address: "127.0.0.1", correlationId: null };
  const end = `{"type":"turn_error","sessionId":"${deleted}","seq":1,"ts":1,"turnId":"t","code":"INTERNAL"}`;
  await stage.write(LEFT, [{ ...events(deleted, 1), texts: [end] }]);
  await stage.write(LEFT + 1, [{ ...deletion(deleted), texts: [JSON.stringify(actor)] }]);
  stage.registry.statement("CREATE TRIGGER refused BEFORE DELETE ON sessions BEGIN SELECT RAISE(ABORT, 'no'); END").run();
  stage.restart();
  expect(stage.registered()).toEqual([deleted]);
  stage.registry.statement("DROP TRIGGER refused").run();
  stage.restart();
  expect(stage.registered()).toEqual([]);
  expect(stage.registry.statement("SELECT type, actor FROM journal ORDER BY sequence").all()).toEqual([
    { type: "turn.failed", actor: "agent:" },
    { type: "session.deleted", actor: "user:ada" },
  ]);
  await expect.poll(() => readdir(stage.layout.journal)).toEqual([]);
});

test("deleting a session without a folder leaves no files", async () => {
  const stage = await WriterStage.set();
  const { layout } = stage;
  const deleted = await stage.session();
  await rm(layout.session(deleted), { recursive: true });
  await stage.write(LEFT, [deletion(deleted)]);
  expect(stage.restart()).toMatchObject({ faults: [] });
  await expect.poll(() => readdir(layout.trash)).toEqual([]);
  expect(stage.registered()).toEqual([]);
  expect(stage.faults).toEqual([]);
});

test("other files in the trash are not touched", async () => {
  const stage = await WriterStage.set();
  const { layout } = stage;
  await mkdir(join(layout.trash, "notes"), { recursive: true });
  stage.restart();
  const deleted = await stage.session();
  await stage.write(LEFT, [deletion(deleted)]);
  stage.restart();
  await expect.poll(() => readdir(layout.trash)).toEqual(["notes"]);
  expect(stage.faults).toEqual([]);
});
