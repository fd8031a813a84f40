import { hash } from "node:crypto";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { type FileChange, FileVersions } from "../../files/workspace/versions/file-versions.ts";
import { CheckpointFiles } from "../git/checkpoint-files.ts";
import { FIRST_COMMIT, filesOf, GitWork, sh } from "./testing/git-work.ts";

test("a rewind undoes commits and a new branch, keeps earlier edits, and ends with a checkpoint of the result", async () => {
  const session = await GitWork.begin();
  const { work, workspace } = session;
  await session.turn("true");
  sh(workspace, "echo by hand > a; echo placed > placed");
  const before = session.state();
  const first = await session.turn("git checkout -qb other; echo new > new; echo leaked > .env; git add -A; git commit -qm One");
  const between = session.state();
  const second = await session.turn("git rm -q run; git commit -qm Two; echo newer > data/new");
  const [two, one] = sh(workspace, "git rev-list -2 HEAD").split("\n");
  expect(await session.preview(first)).toEqual({
    deleted: { count: 1, paths: ["new"] },
    restored: { count: 2, paths: [".env", "run"] },
    left: { count: 0, paths: [] },
    commits: [
      { commit: two, subject: "Two" },
      { commit: one, subject: "One" },
    ],
    deliveredCommits: [],
    branch: "main",
  });
  sh(workspace, "rm data/new");
  await session.rewind(second);
  expect(session.state()).toEqual(between);
  await session.turn("echo again > again");
  const { checkpoint, filesLeft } = await session.rewind(first);
  expect([session.state(), filesLeft]).toEqual([before, undefined]);
  const checkpoints = work.client.eventsOf(work.sessionId).filter((event) => event.type === "checkpoint.created");
  expect(checkpoints.at(-1)).toMatchObject({ checkpoint, moment: "other", branch: "main" });
  expect((await session.turn("true")).changed).toEqual([]);
});

test("a rewind works after a turn has destroyed the workspace's content", async () => {
  const session = await GitWork.begin(`${FIRST_COMMIT}; rm -r data`);
  const before = session.state();
  const turn = await session.turn("find . -mindepth 1 -delete; echo x > x");
  expect(await session.preview(turn)).toMatchObject({ deleted: { paths: ["x"] }, restored: { count: before.files.size } });
  await session.rewind(turn);
  expect(session.state()).toEqual(before);
});

test("if the store lacks the checkpoint, the versions of files are restored", async () => {
  const session = await GitWork.begin();
  const { work, workspace } = session;
  const before = filesOf(workspace);
  const turn = await session.turn("rm run link; git commit -qam Gone");
  const { checkpoint } = work.client.eventsOf(work.sessionId).find((event) => event.type === "checkpoint.created") ?? {};
  sh(new Layout(work.gateway.dataDir).checkpoints(work.sessionId), `git update-ref -d refs/checkpoints/${checkpoint}`);
  expect(await session.rewind(turn)).not.toHaveProperty("checkpoint");
  expect(filesOf(workspace)).toEqual(before);
});

test("versions come from the checkpoints, with the bytes that the files had, and a rewind restores private permissions", async () => {
  const attributes = "printf '*.bat eol=crlf\\nid ident\\n' > .gitattributes; echo one > x.bat; echo '$Id$' > id";
  const session = await GitWork.begin(`${attributes}; ${FIRST_COMMIT}; rm x.bat id; git checkout -q .; chmod 600 .env`);
  const { work, workspace } = session;
  const stored = () => sh(join(workspace, ".."), "cat baseline/content blobs/??/*");
  await session.turn("echo key > key; chmod 600 key; mkdir -m 700 keys; echo one > keys/one");
  const PRIVATE = "stat -c %a .env key keys keys/one";
  expect(sh(await session.fork(), PRIVATE)).toBe("600\n600\n700\n644\n");
  const [before, id] = [session.state(), sh(workspace, "cat id")];
  const turn = await session.turn(
    "echo tracked > d/b; echo two >> x.bat; rm -r id key keys; chmod 644 .env; git mv a moved; echo x >> moved",
  );
  expect(turn.changed.sort()).toEqual([".env", "a", "d/b", "id", "key", "keys/one", "moved", "x.bat"]);
  const read = async (path: string, iteration: number) => String(await work.version(path, iteration));
  const versions = [await read("d/b", 1), await read("d/b", 2), await read("x.bat", 1), await read("x.bat", 2), await read("id", 1)];
  expect(versions).toEqual(["b\n", "tracked\n", "one\r\n", "one\r\ntwo\n", id]);
  const kept = await work.gateway.request("GET", `/api/v1/sessions/${work.sessionId}/files/kept/${hash("sha256", "tracked\n")}`);
  expect(await kept.text()).toBe("tracked\n");
  expect(stored()).not.toMatch(/tracked|key|run/);
  await session.rewind(turn);
  expect([session.state(), sh(workspace, PRIVATE)]).toEqual([before, "600\n600\n700\n644\n"]);
});

test("another process continues a turn with what its start has found", async () => {
  const session = await GitWork.begin(`${FIRST_COMMIT}; chmod 600 .env; git update-index --skip-worktree run`);
  const { work, workspace } = session;
  const started = vi.spyOn(FileVersions.prototype, "storeTurnStart");
  const changes: FileChange[] = [];
  await work.turn(async () => {
    const [[turnId = ""] = []] = started.mock.calls;
    const { storage, sessionId } = (started.mock.contexts[0] as FileVersions).places;
    const { tree = "" } = work.client.eventsOf(sessionId).find((event) => event.type === "checkpoint.created") ?? {};
    sh(workspace, "rm .env run; echo new > data.log");
    const checkpoints = new CheckpointFiles(storage.layout, sessionId);
    const files = new FileVersions(storage, sessionId, { isNew: false, hasRunTurns: true, checkpoints });
    await files.continueTurn(turnId);
    const report = { changed: (change: FileChange) => void changes.push(change), skipped: () => undefined };
    await files.captureAll(new AbortController().signal, report, Promise.resolve({ tree, outside: ["run", "data.log"], touched: [] }));
  });
  expect(changes).toMatchObject([
    { path: "data.log", earlier: "absent" },
    { path: ".env", change: "deleted", formerPermissions: 0o600 },
    { path: "run", change: "deleted" },
  ]);
});

test("a fork and a rewind have the bytes that git converts or hides, and a large ignored file", async () => {
  const session = await GitWork.begin(`echo '* text=auto' > .gitattributes; echo c > c; ${FIRST_COMMIT}; rm -r data; seq 800000 > .env`);
  await session.turn(`printf 'c\\r\\n' > c; echo local | tee a > d/b
    git update-index --assume-unchanged a; git update-index --skip-worktree d/b`);
  const before = session.state().files;
  const fork = await session.fork();
  expect([filesOf(fork), sh(fork, "git status --porcelain; git ls-files -v a d")]).toEqual([before, "h a\nS d/b\n"]);
  const turn = await session.turn("echo more | tee -a a c d/b; git update-index --skip-worktree run; rm .env run");
  expect(turn.changed.sort()).toEqual([".env", "a", "c", "d/b", "run"]);
  expect((await session.preview(turn)).restored.paths).toEqual([".env", "a", "c", "d/b", "run"]);
  await session.rewind(turn);
  expect(session.state().files).toEqual(before);
});
