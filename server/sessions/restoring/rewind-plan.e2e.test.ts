import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { lstat, mkdir, readdir, readFile, readlink, stat, truncate, utimes } from "node:fs/promises";
import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { FileChanged, TurnComplete } from "../../../generated/gateway/types.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { Work } from "../../files/workspace/testing/work.ts";
import { fileSystemTime } from "../../files/workspace/versions/earlier-state.ts";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";

/** Runs a turn with a shell command. Returns its ID, and its changes as `path change earlier`. */
async function run(work: Work, command: string): Promise<{ turnId: string; changes: string[] }> {
  // A file from the tick of the clock in which a turn starts counts as one of that turn.
  const now = Date.now();
  await expect.poll(() => fileSystemTime(work.gateway.dataDir), { interval: 2 }).toBeGreaterThan(now);
  await work.turn(async () => execFileSync("sh", ["-ec", command], { cwd: work.at("") }));
  const events = work.client.eventsOf(work.sessionId);
  const { turnId } = events.findLast(({ type }) => type === "turn_complete") as TurnComplete;
  const changed = events.filter((event): event is FileChanged => event.type === "file_changed" && event.turnId === turnId);
  return { turnId, changes: changed.map(({ path, change, earlier = "" }) => `${path} ${change} ${earlier}`.trim()).sort() };
}

/** Rewinds to the start of a turn. Returns the paths that were left alone. */
async function rewind(
  { client, sessionId }: Pick<Work, "client" | "sessionId">,
  { turnId }: { turnId: string },
): Promise<readonly string[]> {
  await client.request({ type: "rewind_session", sessionId, turnId }, "ack");
  const { filesLeft = 0, pathsLeft = [] } = await client.next("session_rewound");
  expect(filesLeft).toBe(pathsLeft.length);
  return pathsLeft;
}

/** Returns the regular files of the workspace with their contents. */
async function filesOf(work: Work): Promise<Record<string, string>> {
  const root = join(work.at(""), ".");
  const entries = await readdir(root, { recursive: true, withFileTypes: true });
  const paths = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(
    await Promise.all(paths.map(async (path) => [path.slice(root.length + 1), (await readFile(path, "utf8")).trim()])),
  );
}

const IGNORED = "echo data/ > .gitignore; mkdir data; echo a > data/a; echo b > data/b";

test.each([false, true])("a folder that a turn no longer ignores stays, and new files go (after a restart: %s)", async (restarts) => {
  let work = await Work.begin();
  await run(work, IGNORED);
  if (restarts) work = await work.restart();
  const turn = await run(work, "echo > .gitignore; echo edited > edit; mv edit data/b; echo new > new");
  expect(turn.changes).toEqual([".gitignore modified", "data/b created unknown", "new created absent"]);
  const later = await run(work, "echo changed > data/a; echo c > data/c");
  expect(later.changes).toEqual(["data/a modified", "data/c created absent"]);
  expect(await rewind(work, turn)).toEqual(["data/b"]);
  expect(await filesOf(work)).toEqual({ ".gitignore": "data/", "data/a": "a", "data/b": "edited" });
});

test("a file that was deleted, and created again while it was ignored, stays", async () => {
  const work = await Work.begin(useGateway);
  await run(work, "mkdir data; echo one > data/a");
  await run(work, "rm data/a; echo data/ > .gitignore");
  await run(work, "echo two > data/a");
  expect(await rewind(work, await run(work, "rm .gitignore; echo three >> data/a"))).toEqual(["data/a"]);
  expect(await filesOf(work)).toEqual({ ".gitignore": "data/", "data/a": "two\nthree" });
});

test("files without a version stay when a turn has moved them, and versioned ones return", async () => {
  const work = await Work.begin(useGateway);
  await run(work, `${IGNORED}; echo code > app`);
  await work.write("by-hand", "placed");
  const turn = await run(work, "mv data results; mv app main; echo more >> main");
  await run(work, "mv results/b b");
  expect(await rewind(work, turn)).toEqual(["by-hand", "results/a", "results/b"]);
  expect(await filesOf(work)).toEqual({ ".gitignore": "data/", app: "code", "by-hand": "placed", "results/a": "a", "results/b": "b" });
});

test("a rewind neither deletes nor writes through links, and restores a link that a file has replaced", async () => {
  const work = await Work.begin(useGateway);
  await run(work, "mkdir real old; echo real > real/x; echo old > old/x; echo a > a; echo b > b; ln -s b link");
  const turn = await run(work, "mkdir new; echo new > new/x; rm link; echo file > link");
  await run(work, "rm -r new old a; ln -s real new; ln -s real old; ln -s b a");
  expect(await rewind(work, turn)).toEqual([]);
  expect((await readdir(work.at(""))).sort()).toEqual(["a", "b", "link", "old", "real"]);
  expect(await readlink(work.at("link"))).toBe("b");
  expect((await lstat(work.at("a"))).isFile()).toBe(true);
  expect(await filesOf(work)).toMatchObject({ a: "a", b: "b", "old/x": "old", "real/x": "real" });
});

/** Returns the type, mode and content of everything in a workspace. */
function stateOf(workspace: string): string[] {
  const script = `find . -type l -exec sh -c 'echo "$1 -> $(readlink "$1")"' - {} \\; -o -type f -exec cksum {} \\; -perm -100 -print`;
  return execFileSync("sh", ["-c", script], { cwd: workspace, encoding: "utf8" }).split("\n").sort();
}

test.each([false, true])("modes and links are rewound and forked (after a restart: %s)", async (restarts) => {
  let work = await Work.begin();
  const create = (at: string) =>
    `mkdir -p ${at}/dir; cd ${at}; echo x | tee plain script gone file dir/x; chmod +x script gone; printf plain > same; ` +
    "ln -s plain changed; ln -s nowhere deleted; ln -s dir folder";
  await mkdir(work.at(""), { recursive: true });
  execFileSync("sh", ["-ec", create("placed")], { cwd: work.at("") });
  await run(work, create("made"));
  const before = stateOf(work.at(""));
  if (restarts) work = await work.restart();
  const change =
    "chmod +x plain; chmod -x script; rm -r gone changed deleted file dir folder same; ln -s .. changed; ln -s plain created; " +
    "ln -s script file; ln -s .. dir; ln -s plain same; mkdir folder; echo y > folder/y";
  const turn = await run(work, `(cd placed; ${change}); cd made; ${change}`);
  expect(turn.changes).toContain("made/plain modified");
  if (restarts) work = await work.restart();
  const response = await work.gateway.request("POST", `/api/v1/sessions/${work.sessionId}/fork`, { body: {} });
  const { id } = (await response.json()) as { id: string };
  expect(stateOf(new Layout(work.gateway.dataDir).workspace(id))).toEqual(stateOf(work.at("")));
  expect(await rewind(work, turn)).toEqual([]);
  expect(stateOf(work.at(""))).toEqual(before);
  expect((await run(work, "true")).changes).toEqual([]);
});

test("a single version is restored with its mode, in the place of a link, and not in that of other files", async () => {
  const work = await Work.begin(useGateway);
  const restore = (path: string, iteration: number, reply: "ack" | "error" = "ack") =>
    work.client.request({ type: "restore_file", sessionId: work.sessionId, path, iteration }, reply);
  await run(work, "mkdir dir other; echo x | tee script dir/x; echo kept > other/x; chmod +x script; ln -s nowhere link");
  const before = stateOf(work.at(""));
  await run(work, "rm -r script dir link; ln -s other/x script; ln -s other dir; echo file > link");
  for (const path of ["script", "dir/x", "link"]) await restore(path, 1);
  expect(stateOf(work.at(""))).toEqual(before);
  expect(await restore("dir", 1, "error")).toMatchObject({ code: "CONFLICT" });
  expect((await run(work, "true")).changes).toEqual([]);
});

test("edits after the last turn get a version before a rewind replaces or deletes them", async () => {
  const work = await Work.begin(useGateway);
  const { client, sessionId } = work;
  await run(work, "echo one > changed; echo one > deleted");
  const turn = await run(work, "echo two > changed; echo two > created; rm deleted");
  const iterations = { changed: 3, created: 2, deleted: 2 };
  for (const path of Object.keys(iterations)) await work.write(path, "by hand");
  expect(await rewind(work, turn)).toEqual([]);
  expect(await filesOf(work)).toEqual({ changed: "one", deleted: "one" });
  for (const [path, iteration] of Object.entries(iterations))
    await client.request({ type: "restore_file", sessionId, path, iteration }, "ack");
  expect(await filesOf(work)).toEqual({ changed: "by hand", created: "by hand", deleted: "by hand" });
});

test("what a turn has changed before a crash, without a version, is reported as left", async () => {
  const dataDir = await temporaryFolder();
  const gateway = await GatewayProcess.start({ dataDir, env: { LOG_LEVEL: "error" } });
  const before = await TestClient.connect(gateway.url);
  const sessionId = await before.createSession("coding-agent");
  await before.join(sessionId);
  const cwd = new Layout(dataDir).workspace(sessionId);
  await mkdir(cwd, { recursive: true });
  execFileSync("sh", ["-ec", "echo one | tee changed deleted same"], { cwd });
  const { turnId = "" } = await before.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  await before.next("permission_requested");
  execFileSync("sh", ["-ec", "echo two | tee changed created; rm deleted"], { cwd });
  await gateway.kill();
  await gateway.restart();
  const client = await TestClient.connect(gateway.url);
  await client.join(sessionId);
  expect(await rewind({ client, sessionId }, { turnId })).toEqual(["changed", "created", "deleted"]);
  expect((await readdir(cwd)).sort()).toEqual(["changed", "created", "same"]);
});

test("a file is reported as left if a file that stays is in its way", async () => {
  const work = await Work.begin(useGateway);
  await run(work, `${IGNORED}; echo file > x; echo file > y`);
  expect(await rewind(work, await run(work, "rm x y; mv data x; mkdir -p y/empty"))).toEqual(["x", "x/a", "x/b"]);
  expect(await filesOf(work)).toEqual({ ".gitignore": "data/", "x/a": "a", "x/b": "b", y: "file" });
});

test("a file that is too large for a version is moved back, and what remains of it is not deleted", async () => {
  const work = await Work.begin(useGateway);
  const size = LIMITS.iterationBytes + 1;
  await work.write("small", "small");
  await work.write("large", "start");
  await truncate(work.at("large"), size);
  expect(await rewind(work, await run(work, "mkdir deep; mv large deep/moved; echo new > large"))).toEqual([]);
  expect((await readdir(work.at(""))).sort()).toEqual(["large", "small"]);
  expect(await rewind(work, await run(work, "mv large small"))).toEqual([]);
  expect([(await stat(work.at("large"))).size, await readFile(work.at("small"), "utf8")]).toEqual([size, "small"]);

  const turn = await run(work, `mv large shrunk; echo rest > shrunk; dd of=packed bs=1 count=0 seek=${size} 2>/dev/null; echo new > new`);
  expect(await rewind(work, turn)).toEqual(["large", "packed", "shrunk"]);
  expect((await readdir(work.at(""))).sort()).toEqual(["packed", "shrunk", "small"]);
});

test("in a log without a record of earlier states, ignored and old files stay, and new ones go", async () => {
  let work = await Work.begin();
  await run(work, IGNORED);
  await work.write("by-hand", "placed");
  await utimes(work.at("by-hand"), 1000, 1000);
  const turn = await run(work, "echo > .gitignore; echo edited > edit; mv edit data/a; echo new > new");
  await work.gateway.close();
  const database = new Database(new Layout(work.gateway.dataDir).sessionDatabase(work.sessionId));
  expect(
    database
      .prepare(`UPDATE stored_events AS stored SET ts = NULL, rest = NULL, json = json_remove(events.json, '$.earlier') FROM events
        WHERE events.seq = stored.seq AND events.json ->> '$.turnId' = ? AND events.type = 'file_changed'`)
      .run(turn.turnId).changes,
  ).toBe(4);
  database.close();
  work = await work.restart();
  expect(await rewind(work, turn)).toEqual(["by-hand", "data/a"]);
  expect(existsSync(work.at("new"))).toBe(false);
  expect(await filesOf(work)).toEqual({ ".gitignore": "data/", "by-hand": "placed", "data/a": "edited", "data/b": "b" });
});
