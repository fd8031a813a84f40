import { statSync } from "node:fs";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { Work } from "../../files/workspace/testing/work.ts";
import { FIRST_COMMIT, filesOf, GitWork, sh } from "./testing/git-work.ts";

const WITH_AND_WITHOUT_GIT = [
  ["with git", FIRST_COMMIT],
  ["without git", "echo data/ > .gitignore; mkdir data; echo results > data/results"],
];
/** Lets the clock of the file system pass the end of a turn. */
const LATER = "sleep 0.05";

test("my files in a folder that a turn has made git ignore stay, and those of the turn get a version", async () => {
  const session = await GitWork.begin();
  const turn = await session.turn("echo out/ >> .gitignore; mkdir out; echo built | tee out/built out/edited");
  sh(session.workspace, `${LATER}; echo mine | tee out/mine out/edited; ${LATER}`);
  await session.turn("echo more >> out/mine");
  const left = ["out/edited", "out/mine"];
  expect(await session.preview(turn)).toMatchObject({ deleted: { paths: ["out/built"] }, left: { paths: left } });
  expect(await session.rewind(turn)).toMatchObject({ pathsLeft: left });
  expect(sh(session.workspace, "ls out; cat out/*")).toBe("edited\nmine\nmine\nmine\nmore\n");
  expect(String(await session.work.version("out/built", 1))).toBe("built\n");
});

test("my edit of a tracked file that a turn has made git ignore gets a version", async () => {
  const session = await GitWork.begin();
  const turn = await session.turn("echo d/ >> .gitignore; git rm -rq --cached d");
  sh(session.workspace, "echo mine > d/b");
  await session.rewind(turn);
  expect(sh(session.workspace, "cat d/b")).toBe("b\n");
  const versions = await Promise.all((await session.work.iterations("d/b")).map((iteration) => session.work.version("d/b", iteration)));
  expect(versions.map(String)).toContain("mine\n");
});

test("my ignored file gets a version if its folder has to give way to a file", async () => {
  const session = await GitWork.begin(`${FIRST_COMMIT}; echo a/ >> .gitignore`);
  const turn = await session.turn("rm a; mkdir a");
  sh(session.workspace, `${LATER}; echo mine > a/mine`);
  expect((await session.preview(turn)).deleted.paths).toEqual(["a/mine"]);
  await session.rewind(turn);
  expect([sh(session.workspace, "cat a"), String(await session.work.version("a/mine", 1))]).toEqual(["a\n", "mine\n"]);
});

test("a file that an earlier rewind has restored does not count as mine", async () => {
  const session = await GitWork.begin();
  const before = session.state();
  const first = await session.turn("echo out/ >> .gitignore; mkdir out; echo one > out/x");
  const second = await session.turn("git checkout .gitignore; echo two > out/x");
  for (const turn of [second, first]) await session.rewind(turn);
  expect(session.state()).toEqual(before);
});

test.each(WITH_AND_WITHOUT_GIT)(
  "%s, a deleted ignored folder returns after a restart, and survives an earlier rewind",
  async (_, script) => {
    let session = new GitWork(await Work.begin());
    sh(session.workspace, `${script}; mkdir data/keys; echo key > data/keys/key; chmod 600 data/keys/key; ln -s results data/link`);
    const first = await session.turn("true");
    const before = filesOf(session.workspace);
    const turn = await session.turn("rm -r data");
    await session.turn("true");
    session = new GitWork(await session.work.restart());
    expect(await session.preview(turn)).toMatchObject({
      restored: { paths: ["data/keys/key", "data/link", "data/results"] },
      left: { count: 0 },
    });
    for (const one of [turn, first]) {
      expect(await session.rewind(one)).not.toHaveProperty("filesLeft");
      expect([filesOf(session.workspace), statSync(`${session.workspace}/data/keys/key`).mode & 0o777]).toEqual([before, 0o600]);
    }
  },
);

test("dependencies return only as a whole, and survive an earlier rewind", async () => {
  const session = await GitWork.begin("mkdir node_modules; touch node_modules/a node_modules/b");
  const first = await session.turn("rm node_modules/a");
  for (const turn of [await session.turn("rm -r node_modules"), first]) {
    await session.rewind(turn);
    expect(sh(session.workspace, "ls node_modules")).toBe("b\n");
  }
});

test("my symlink in the place of a deleted ignored folder stays", async () => {
  const session = await GitWork.begin(`${FIRST_COMMIT}; mkdir data/keys; echo key > data/keys/key`);
  const turn = await session.turn("rm -r data/keys");
  sh(session.workspace, `${LATER}; ln -s elsewhere data/keys`);
  expect(await session.rewind(turn)).toMatchObject({ pathsLeft: ["data/keys/key"] });
  expect(sh(session.workspace, "readlink data/keys")).toBe("elsewhere\n");
});

test("a folder that was deleted before the turn stays deleted", async () => {
  const session = await GitWork.begin("mkdir .cache; echo a > .cache/a");
  await session.turn("rm -r .cache");
  expect(await session.preview(await session.turn("true"))).toMatchObject({ restored: { count: 0 }, left: { count: 0 } });
});

test("deleted files and folders that are too large are named", async () => {
  const session = await GitWork.begin(`${FIRST_COMMIT}; echo many/ >> .gitignore; truncate -s ${LIMITS.ignoredBytes} data/large
    mkdir many; cd many; seq 0 ${LIMITS.ignoredFiles} | xargs touch`);
  const turn = await session.turn("rm -r data many");
  const left = ["data/large", "many/"];
  expect(await session.preview(turn)).toMatchObject({ restored: { paths: ["data/results"] }, left: { paths: left } });
  expect(await session.rewind(turn)).toMatchObject({ pathsLeft: left });
  expect(sh(session.workspace, "cat data/*")).toBe("results\n");
});

test("a changed file of an ignored folder stays without its old journal, unless the folder was replaced", async () => {
  const session = await GitWork.begin(`${FIRST_COMMIT}; echo old | tee data/db data/db-wal; ${LATER}`);
  const turn = await session.turn("rm data/results data/db-wal; echo new | tee data/db data/added");
  expect(await session.rewind(turn)).toMatchObject({ pathsLeft: ["data/db"] });
  expect(sh(session.workspace, "ls data; cat data/db")).toBe("added\ndb\nresults\nnew\n");
  const before = filesOf(session.workspace);
  await session.rewind(await session.turn("rm -r data; mkdir data; echo empty > data/db"));
  expect(filesOf(session.workspace)).toEqual(before);
});

test.each(WITH_AND_WITHOUT_GIT)("%s, a fork names the ignored folders that it lacks, also in a repeated response", async (_, script) => {
  const session = await GitWork.begin(`${script}; echo __pycache__ >> .gitignore; mkdir __pycache__; touch __pycache__/a`);
  await session.turn("true");
  const { gateway, sessionId } = session.work;
  for (const _attempt of [1, 2]) {
    const response = await gateway.request("POST", `/api/v1/sessions/${sessionId}/fork`, {
      body: {},
      headers: { "Idempotency-Key": "one" },
    });
    expect(await response.json()).toMatchObject({ missingFolders: ["data"] });
  }
});
