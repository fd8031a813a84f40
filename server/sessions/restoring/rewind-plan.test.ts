import { hash } from "node:crypto";
import { existsSync } from "node:fs";
import { lstat, readdir, readlink, rm } from "node:fs/promises";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { Work } from "../../files/workspace/testing/work.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { filesOf, rewind, run } from "./testing/rewinds.ts";

const IGNORED = "echo data/ > .gitignore; mkdir data; echo a > data/a; echo b > data/b";
const DATA = { ".gitignore": "data/", "data/a": "a", "data/b": "b" };
/** Gives `data` too many entries for a copy. */
const TOO_LARGE = `mkdir data/many; cd data/many; seq ${LIMITS.ignoredFiles} | xargs mkdir`;

test.each([false, true])("a folder that a turn no longer ignores stays, and new files go (after a restart: %s)", async (restarts) => {
  let work = await Work.begin();
  await run(work, `${IGNORED}; ${TOO_LARGE}`);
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
  await run(work, `echo two > data/a; ${TOO_LARGE}`);
  expect(await rewind(work, await run(work, "rm .gitignore; echo three >> data/a"))).toEqual(["data/a"]);
  expect(await filesOf(work)).toEqual({ ".gitignore": "data/", "data/a": "two\nthree" });
});

test("files without a version stay when a turn has moved them, and versioned ones return", async () => {
  const work = await Work.begin(useGateway);
  await run(work, `${IGNORED}; echo code > app`);
  await work.write("by-hand", "placed");
  const turn = await run(work, "mv data results; mv app main; echo more >> main");
  await run(work, "mv results/b b");
  expect(await rewind(work, turn)).toEqual(["results/a", "results/b"]);
  expect(await filesOf(work)).toEqual({ ...DATA, app: "code", "by-hand": "placed", "results/a": "a", "results/b": "b" });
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

test("a file is reported as left if a file that stays is in its way", async () => {
  const work = await Work.begin(useGateway);
  await run(work, `${IGNORED}; echo file > x; echo file > y`);
  expect(await rewind(work, await run(work, "rm x y; mv data x; mkdir -p y/empty"))).toEqual(["x", "x/a", "x/b"]);
  expect(await filesOf(work)).toEqual({ ...DATA, "x/a": "a", "x/b": "b", y: "file" });
});

test("content without a stored version is moved back, and a file that may be all that remains of it stays", async () => {
  const work = await Work.begin(useGateway);
  await run(work, "echo one > a; echo two > b");
  const turn = await run(work, "mv a moved; mv b packed; echo more >> packed");
  const layout = new Layout(work.gateway.dataDir);
  for (const content of ["one\n", "two\n", "two\nmore\n"]) await rm(layout.blob(work.sessionId, hash("sha256", content)));
  expect(await rewind(work, turn)).toEqual(["b", "packed"]);
  expect(await filesOf(work)).toEqual({ a: "one", packed: "two\nmore" });
});

test("in a log without a record of earlier states, ignored and old files stay, and new ones go", async () => {
  let work = await Work.begin();
  await run(work, IGNORED);
  // Such a log reports a file that was placed between turns as a change of the next one.
  const placing = "echo placed > by-hand; touch -t 197001020000 by-hand";
  const turn = await run(work, `${placing}; echo > .gitignore; echo edited > edit; mv edit data/a; echo new > new`);
  await work.gateway.close();
  const database = new Database(new Layout(work.gateway.dataDir).sessionDatabase(work.sessionId));
  expect(
    database
      .prepare(`UPDATE stored_events AS stored SET ts = NULL, rest = NULL, json = json_remove(events.json, '$.earlier') FROM events
        WHERE events.seq = stored.seq AND events.json ->> '$.turnId' = ? AND events.type = 'file_changed'`)
      .run(turn.turnId).changes,
  ).toBe(4);
  database.close();
  await rm(`${new Layout(work.gateway.dataDir).baseline(work.sessionId)}/ignored`, { recursive: true });
  work = await work.restart();
  expect(await rewind(work, turn)).toEqual(["by-hand", "data/a"]);
  expect(existsSync(work.at("new"))).toBe(false);
  expect(await filesOf(work)).toEqual({ ".gitignore": "data/", "by-hand": "placed", "data/a": "edited", "data/b": "b" });
});
