import { createHash, randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { chmod, mkdir, readdir, readFile, rm, stat, unlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import type { FileChanged, TurnComplete } from "../../../../generated/gateway/types.ts";
import { entriesBelow } from "../../../core/util/files.ts";
import { openTestSessions } from "../../../sessions/testing/test-sessions.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import { Work } from "../testing/work.ts";

const sha256 = (bytes: Buffer | string) => createHash("sha256").update(bytes).digest("hex");

const blobsOf = async (work: Work) => {
  const folder = join(work.gateway.dataDir, "sessions", work.sessionId, "blobs");
  const entries = existsSync(folder) ? await entriesBelow(folder) : [];
  return entries.filter((entry) => entry.isFile()).map(({ name }) => name);
};

test("500 files from before the first turn cause neither events nor copies, and a change of one shows its earlier content", async () => {
  let work = await Work.begin();
  const paths = Array.from({ length: 500 }, (_, index) => `src/${index % 20}/file-${index}.ts`);
  for (const path of paths) await work.write(path, `export const file = "${path}";\n`);
  const large = randomBytes(700_000);
  await work.write("large.bin", large);
  expect(await work.turn(async () => undefined)).toEqual([]);
  // The three pieces of the large file, and their list.
  expect(await blobsOf(work)).toHaveLength(4);
  expect((await readdir(join(work.gateway.dataDir, "sessions", work.sessionId, "baseline"))).sort()).toEqual([
    "content",
    "index.json",
    "turn.json",
  ]);
  work = await work.restart();
  expect(await work.turn(async () => undefined)).toEqual([]);

  const [changed = "", deleted = ""] = paths;
  const changes = await work.turn(async () => {
    await work.write(changed, "new");
    await work.write("large.bin", "small");
    await work.write("created.ts", "created");
    await unlink(work.at(deleted));
  });
  expect(changes.sort((left, right) => (left.path < right.path ? -1 : 1))).toEqual([
    { path: "created.ts", iteration: 1, size: 7, hash: sha256("created"), change: "created" },
    { path: "large.bin", iteration: 2, size: 5, hash: sha256("small"), change: "modified" },
    { path: changed, iteration: 2, size: 3, hash: sha256("new"), change: "modified" },
    { path: deleted, iteration: 1, size: 0, hash: sha256(`export const file = "${deleted}";\n`), change: "deleted" },
  ]);
  expect((await work.version(changed, 1)).toString()).toBe(`export const file = "${changed}";\n`);
  expect((await work.version(deleted, 1)).toString()).toBe(`export const file = "${deleted}";\n`);
  expect((await work.version("large.bin", 1)).equals(large)).toBe(true);
  expect(await blobsOf(work)).toHaveLength(4 + 5);

  const { client, sessionId } = work;
  const last = client.eventsOf(sessionId).findLast(({ type }) => type === "turn_complete") as TurnComplete;
  await client.request({ type: "rewind_session", sessionId, turnId: last.turnId }, "ack");
  for (const path of [changed, deleted]) expect(await readFile(work.at(path), "utf8")).toBe(`export const file = "${path}";\n`);
  expect((await readFile(work.at("large.bin"))).equals(large)).toBe(true);
  expect(existsSync(work.at("created.ts"))).toBe(false);
  work = await work.restart();
  expect(await work.turn(async () => undefined)).toEqual([]);
});

test("a fork has the files from before the first turn, with the content that they had at its event", async () => {
  const work = await Work.begin(useGateway);
  await work.write("a.txt", "a");
  await work.write("deep/b.txt", "b");
  await chmod(work.at("deep/b.txt"), 0o755);
  await work.turn(async () => undefined);
  const { lastSeq } = (await (await work.gateway.request("GET", `/api/v1/sessions/${work.sessionId}`)).json()) as { lastSeq: number };
  await work.turn(async () => {
    await work.write("a.txt", "changed");
    await chmod(work.at("a.txt"), 0o755);
  });
  for (const [seq, content] of [
    [lastSeq, "a"],
    [undefined, "changed"],
  ] as const) {
    const answer = await work.gateway.request("POST", `/api/v1/sessions/${work.sessionId}/fork`, {
      body: seq === undefined ? {} : { seq },
    });
    const { id } = (await answer.json()) as { id: string };
    const workspace = join(work.gateway.dataDir, "sessions", id, "workspace");
    expect(await readFile(join(workspace, "a.txt"), "utf8")).toBe(content);
    expect(await readFile(join(workspace, "deep/b.txt"), "utf8")).toBe("b");
    expect((await stat(join(workspace, "a.txt"))).mode & 0o777).toBe(content === "a" ? 0o644 : 0o755);
    expect((await stat(join(workspace, "deep/b.txt"))).mode & 0o777).toBe(0o755);
  }
});

test("files that are placed, changed and removed between turns are not changes of a turn, which starts from their newest state", async () => {
  const { session, agents, launchSettings, storage, accept, events } = await openTestSessions();
  const workspace = storage.layout.workspace(session.record.id);
  const skill = join(workspace, "skills/review/SKILL.md");
  let place: () => Promise<unknown> = async () => undefined;
  launchSettings.add(async ({ filesPlaced }) => {
    await mkdir(dirname(skill), { recursive: true });
    await place();
    await filesPlaced("skills");
    return {};
  });
  /** Runs a turn with a new agent, and returns the changes that it reports. */
  const turn = async (work: () => Promise<unknown> = async () => undefined) => {
    const before = session.log.lastSeq;
    (await accept()).begin();
    const running = await agents.next();
    await work();
    running.complete();
    while (session.state.active !== null) await new Promise(setImmediate);
    agents.leave();
    while (session.state.status !== "inactive") await new Promise(setImmediate);
    const changes = (await events()).filter((event) => event.type === "file_changed" && event.seq > before) as FileChanged[];
    return changes.map(({ path, iteration, change, baseline }) => [path, change, iteration, baseline?.hash ?? null]);
  };
  const path = "skills/review/SKILL.md";

  expect(await turn(() => writeFile(join(workspace, "own"), "own"))).toEqual([["own", "created", 1, null]]);
  place = () => writeFile(skill, "one");
  expect(await turn()).toEqual([]);
  place = () => writeFile(skill, "two");
  expect(await turn(() => writeFile(skill, "by the agent"))).toEqual([[path, "modified", 2, sha256("two")]]);
  place = () => writeFile(skill, "three");
  expect(await turn()).toEqual([]);
  place = async () => undefined;
  expect(await turn(() => rm(skill))).toEqual([[path, "deleted", 3, sha256("three")]]);
  place = () => writeFile(skill, "four");
  expect(await turn()).toEqual([]);
  place = () => rm(skill);
  expect(await turn()).toEqual([]);
  place = async () => undefined;
  expect(await turn(() => writeFile(skill, "own"))).toEqual([[path, "created", 5, null]]);

  await writeFile(join(workspace, "own"), "changed by hand");
  await session.workspace.filesPlaced("");
  expect(await turn(() => writeFile(join(workspace, "own"), "again"))).toEqual([["own", "modified", 3, sha256("changed by hand")]]);
});
