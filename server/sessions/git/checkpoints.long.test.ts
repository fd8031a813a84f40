import { createHash } from "node:crypto";
import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, onTestFinished, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { createLogger } from "../../core/observability/logger.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { folderStore } from "../../core/storage/file-store/file-store.ts";
import type { SessionRecord } from "../session-record.ts";
import { decodeCheckpoint, EMPTY_TREE, encodeCheckpoint } from "./checkpoint.ts";
import { CheckpointStore } from "./checkpoint-store.ts";
import { Checkpoints } from "./checkpoints.ts";
import { GitSandboxes } from "./git-sandboxes.ts";
import { storeCheckout } from "./take-checkpoint.ts";
import { FIRST, repository } from "./testing/test-repository.ts";

const STATE = `git status --porcelain=v2 --branch -uall; git ls-files -s
  find . -name .git -prune -o -type l -printf '%p -> %l\\n' -o -type f -printf '%p %m ' -exec cksum {} ';' | sort`;
const CHANGES = [
  ["a commit on another branch", "git checkout -qb other; echo x > x; git add -A; git commit -qm x"],
  ["files that become folders and links", "rm -r a d; mkdir a; echo x > a/x; ln -s a d; chmod -x run"],
  ["new rules that hide new files", "mkdir n; echo hidden > n/.gitignore; echo x > n/hidden; echo y >> .gitignore; echo y > y"],
  ["an ignored file that is committed", "git add -f .env; echo > .gitignore; git commit -qam secret"],
  ["a conflict", "git commit -qam one; git checkout -qb b HEAD~; echo c > a; git commit -qam two; git merge main || true"],
  ["a damaged repository", "for f in .git/index .git/config .git/HEAD; do echo junk > $f; done; touch .git/index.lock"],
  ["overwritten objects", "chmod -R u+w .git; for f in $(find .git/objects -type f ! -path '*/info/*'); do echo junk > $f; done"],
  ["a removed repository", "rm -rf .git"],
];

test("a restore undoes each change of files, index, HEAD and repository", async () => {
  const { sh, take, restore, store } = await repository(`${FIRST}; echo staged > a; git add a; echo working > a; rm d/b; echo secret > .env
    echo x > run; chmod +x run; ln -s missing link; echo x > "$(printf -- '-\\377 :(x)\\n*')"; echo i > intended; git add -N intended`);
  const before = sh(STATE);
  const checkpoint = await take();
  expect(sh(STATE)).toBe(before);
  expect(await store.read(checkpoint.id)).toEqual(checkpoint);
  for (const [name, change] of CHANGES) {
    sh(`mkdir -p d; ${change}`);
    await restore(checkpoint);
    expect(sh(`${STATE}; ls .git | grep MERGE_HEAD || true`), name).toBe(before);
    expect((await take(checkpoint)).id, name).toBe(checkpoint.id);
  }
});

/** Lets all files count as old enough for a stamp. */
function advanceClock() {
  vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 60_000 });
}

test("a checkpoint that builds on an earlier one equals one that reads all files", async () => {
  const { root, sh, read, take } = await repository(
    `${FIRST}; echo 1 > new; touch -t 200101010000 new; printf 'x\\r\\n' > crlf; mkdir ../kept`,
  );
  advanceClock();
  const place = { scratch: join(root, "kept") };
  let earlier = await read({}, place);
  for (const change of [
    "echo 2 > new; touch -t 200101010000 new",
    "echo new >> .gitignore; rm d/b",
    "git checkout -q .; echo x > a; git add a; rm -r d; echo file > d",
    "echo '* text' > .gitattributes",
    "git add -A; git commit -qm all",
    "mkdir -p x/y; echo 1 > x/y/z; ln -s a link; chmod +x a",
    "cp -r x copy; mv a moved",
    "rm -r copy; mv moved a",
    `mkdir sub; (cd sub; ${FIRST}); git add sub`,
    "cd sub; git commit -q --allow-empty -m next",
  ]) {
    sh(change);
    earlier = await read({ earlier }, place);
    sh(`cd ../store; git fsck --strict --no-dangling; git cat-file -e refs/checkpoints/${earlier.checkpoint.id}`);
    expect(earlier.checkpoint, change).toEqual(await take());
  }
});

test("a checkpoint reads no uncommitted file again, also in a new sandbox and after the index has changed", async () => {
  const { sh, read, store } = await repository(
    `${FIRST}; echo 1 > kept; echo changed > a; touch .env; mkdir i; touch i/x; echo i/ > .git/info/exclude`,
  );
  advanceClock();
  const earlier = await read({});
  expect(earlier.paths.ignored).toEqual([".env", "i/"]);
  sh("echo 2 > staged; git add staged; echo 3 > new");
  const { checkpoint, copy } = await read({ earlier });
  expect(await store.git.text(["show", ...["a", "kept", "new"].map((path) => `${checkpoint.tree}:${path}`)])).toBe("changed\n1\n3");
  const has = (path: string) =>
    sh(`test -e ${copy.scratch}/git/objects/$(git hash-object ${path} | sed 's|..|&/|') && echo ${path} || true`);
  expect(["a", "kept", "new"].map(has).join("")).toBe("new\n");
});

test("a chmod counts within the second of the file's last change, and in a new scratch folder after git has seen it", async () => {
  const { sh, read } = await repository(FIRST);
  const first = await read({});
  sh("chmod 600 a");
  const second = await read({ earlier: first }, { scratch: first.copy.scratch });
  sh("chmod 600 d/b; touch -t 200101010000 d/b; git status");
  const third = await read({ earlier: second });
  expect([second.paths.touched, third.paths.touched]).toEqual([expect.arrayContaining(["a"]), expect.arrayContaining(["d/b"])]);
});

test.for([
  ["a branch without commits", "git init -qb main; echo x > x"],
  ["a detached HEAD", `${FIRST}; git checkout -q --detach`],
  [
    "a folder in the place of a file with a conflict",
    `${FIRST}; echo 1 > a; git commit -qam one; git branch other; echo 2 > a; git commit -qa --amend -m two
     git merge other || true; rm a; mkdir a; echo inner > a/inner`,
  ],
  ["a split index", `${FIRST}; git update-index --split-index; echo x > x; git add x`],
])("a checkpoint holds %s", async ([, script = ""]) => {
  const { sh, take, restore } = await repository(script);
  const before = sh(STATE);
  const checkpoint = await take();
  sh("git add -A; git checkout -qB main; echo y > y; git add -A; git commit -qm later");
  await restore(checkpoint);
  expect(sh(STATE)).toBe(before);
});

test.for([
  ["with conflicts", "true"],
  ["that is resolved", "git add -A"],
])("a checkpoint holds a merge %s, also for a new repository", async ([, resolve]) => {
  const { sh, take, restore, store } = await repository(`${FIRST}; git checkout -qb other; echo 1 > a; echo 1 > d/b; echo n > new
    git add -A; git commit -qm other; git tag -am tag v1; git checkout -q main; echo 2 > a; rm d/b; git commit -qam main
    git merge v1 || ${resolve}`);
  const [before, parents] = [sh(STATE), sh("git rev-parse main other")];
  const checkpoint = await take();
  expect(await store.read(checkpoint.id)).toEqual(checkpoint);
  sh("git merge --abort; rm -rf .git");
  await restore(checkpoint);
  expect(sh(STATE)).toBe(before);
  expect((await take(checkpoint)).id).toBe(checkpoint.id);
  expect(sh("cat .git/MERGE_MODE")).toBe("no-ff");
  expect(sh("git commit -qa --no-edit; git rev-parse HEAD^@")).toBe(parents);
});

test("what a killed git has left in the store fails no checkpoint, and is removed", async () => {
  const { sh, take, store } = await repository(FIRST);
  const { id } = await take();
  sh(`cd ../store; mv refs/checkpoints/${id} refs/checkpoints/${id}.lock; touch objects/pack/tmp_pack_a
    mkdir objects/lfs; touch objects/lfs/${"0".repeat(64)}-tmp`);
  expect(await store.read((await take()).id)).not.toBeNull();
  await store.compact(new AbortController().signal);
  expect(sh("ls -R ../store/objects")).not.toContain("tmp");
});

test.for(["a\0b", "../../x", "/x", "", "x".repeat(300)])("a checkpoint from an archive cannot have the branch %j", (branch) => {
  const { objects } = encodeCheckpoint({ tree: EMPTY_TREE, index: EMPTY_TREE, head: null, branch, skipped: [], intended: [] });
  for (const { id, bytes } of objects) expect(decodeCheckpoint(id, bytes.subarray(bytes.indexOf(0) + 1).toString())).toBeNull();
});

test("a submodule is reported while it has uncommitted changes, also in its own submodules", async () => {
  const { sh, take } = await repository(`${FIRST}; mkdir 'é s'; cd 'é s'; ${FIRST}; mkdir in; (cd in; ${FIRST})
    git submodule -q add ./in; git commit -qm in; cd ..; git submodule -q add './é s'; git submodule -q absorbgitdirs`);
  for (const [change, isReported] of [
    ["touch a .env", false],
    ["echo x > new", true],
    ["git add new", true],
    ["git commit -qm new", false],
    ["echo x >> in/a", true],
    ["rm -rf in; mkdir in", false],
    ["touch in/new", true],
    ["rm in/new", false],
    ['echo junk > "$(git rev-parse --git-path index)"', true],
  ] as const) {
    sh(`cd 'é s'; ${change}`);
    expect((await take()).skipped, change).toEqual(isReported ? [{ path: "é s", reason: "submodule" }] : []);
  }
});

test("the folder of a deleted session is not created again", async () => {
  const { root } = await repository("true");
  await expect(CheckpointStore.open(join(root, "deleted/store"), null)).rejects.toThrow("ENOENT");
});

test("a restore ends each unfinished operation and removes locks, without setting the repository aside", async () => {
  const { sh, take, restore } = await repository(`${FIRST}; git config user.name Kept`);
  const checkpoint = await take();
  const before = sh("ls .git .git/refs/heads; cat .git/config");
  sh(`cd .git; touch AUTO_MERGE CHERRY_PICK_HEAD MERGE_AUTOSTASH MERGE_HEAD MERGE_MODE MERGE_MSG MERGE_RR REBASE_HEAD REVERT_HEAD SQUASH_MSG
    mkdir rebase-apply rebase-merge sequencer; touch index.lock HEAD.lock packed-refs.lock commondir refs/heads/main.lock; echo junk > index`);
  expect(await restore(checkpoint)).toBeNull();
  expect(sh("ls .git .git/refs/heads; cat .git/config")).toBe(before);
  await expect(restore({ ...checkpoint, branch: "no name" })).rejects.toThrow("no name");
  expect(sh("ls .git")).not.toContain("damaged");
});

test("a clone borrows from its mirror, also after a restore, and its clean checkout equals a checkpoint", async () => {
  const { root, sh, take, restore } = await repository(`${FIRST}; git clone -q --bare . ../mirror`);
  const mirror = join(root, "mirror");
  const store = await CheckpointStore.open(join(root, "store"), mirror);
  const head = sh("git rev-parse HEAD").trim();
  const checkpoint = await storeCheckout(store, { head, branch: "main" }, new AbortController().signal);
  expect(await store.read(checkpoint.id)).toEqual(checkpoint);
  sh("rm -rf .git a");
  await restore(checkpoint, {}, { mirror });
  expect(sh("cat a .git/objects/info/alternates")).toBe("a\n../../../mirror/objects\n");
  expect(sh("git count-objects -v")).toContain("in-pack: 2\n");
  sh(`git -C ../store update-ref -d refs/checkpoints/${checkpoint.id}`);
  expect(await store.read((await take(null, { mirror })).id)).toEqual(checkpoint);
  await expect(take(null, { mirror: join(root, "store") })).rejects.toThrow("borrows objects");
  expect(await take(checkpoint, { isIsolated: true })).toEqual(checkpoint);
  sh("mv ../mirror ../away");
  await expect(restore(checkpoint)).rejects.toThrow("The checkpoint is incomplete.");
  expect(sh("cat .git/objects/info/alternates")).toContain("mirror");
});

test("a tracked file that has become a pipe counts as deleted, and a HEAD that cannot be stored is explained", async () => {
  const { sh, take, store } = await repository(`${FIRST}; rm a; mkfifo a; echo ${"1".repeat(40)} > .git/MERGE_HEAD`);
  const checkpoint = await take();
  expect(await store.changedPaths(checkpoint.index, checkpoint.tree, new AbortController().signal)).toEqual(["a"]);
  expect(checkpoint).not.toHaveProperty("merging");
  for (const [head, reason] of Object.entries({
    "ref: refs/heads/.invalid": "reftable",
    junk: "no valid HEAD",
    ["a".repeat(64)]: "SHA-256",
  })) {
    sh(`echo ${head} > .git/HEAD`);
    await expect(take()).rejects.toThrow(reason);
  }
});

test("the content of LFS pointers is stored if it has its hash, and is given to a new repository", async () => {
  const [good = "", forged = "", unused = ""] = ["good", "forged", "unused"].map((text) => createHash("sha256").update(text).digest("hex"));
  const folderOf = (hash: string) => `.git/lfs/objects/${hash.slice(0, 2)}/${hash.slice(2, 4)}`;
  const content = (hash: string, text: string) => `mkdir -p ${folderOf(hash)}; printf ${text} > ${folderOf(hash)}/${hash}`;
  const pointer = (hash: string) => `printf 'version https://git-lfs.github.com/spec/v1\\noid sha256:${hash}\\nsize 4\\n' > ${hash}.bin`;
  const script = [content(good, "good"), content(forged, "other"), content(unused, "unused"), pointer(good), pointer(forged)];
  const { sh, read, restore } = await repository(FIRST);
  const earlier = await read({});
  sh(script.join("; "));
  const { checkpoint } = await read({ earlier }, { scratch: earlier.copy.scratch });
  expect(sh("ls ../store/objects/lfs")).toBe(`${good}\n`);
  sh(content(good, "kept"));
  await restore(checkpoint);
  expect(sh(`cat ${folderOf(good)}/*; ls .git/lfs`)).toBe("keptobjects\n");
  sh("rm -rf .git");
  await restore(checkpoint);
  expect(sh(`cat ${folderOf(good)}/*; ls .git/lfs`)).toBe("gooddiminuendo\nobjects\n");
});

/** Returns the checkpoints of a session whose workspace a script prepares. */
async function sessionWith(script: string, isInPlace = false) {
  const { root, sh } = await repository(script);
  // The folder of the session is `root`.
  const layout = Object.defineProperty(new Layout(root), "sessions", { value: join(root, "..") });
  const id = root.slice(root.lastIndexOf("/") + 1);
  const record: SessionRecord = stub({ id, source: null, inPlaceFolder: isInPlace ? join(root, "workspace") : null });
  const database = new Database(":memory:");
  database.exec("CREATE TABLE events (seq INTEGER PRIMARY KEY, type TEXT, json TEXT)");
  const query = async (_database: unknown, sql: string, params: string[]) => database.prepare(sql).all(...params);
  const logger = createLogger("silent");
  const sandboxes = new GitSandboxes({ layout, policy: { isolationOf: () => undefined }, logger });
  const checkpoints = new Checkpoints({
    storage: stub({ layout, files: folderStore(layout), query, applyWal: async () => undefined }),
    sandboxes,
    logger,
  });
  const events: object[] = [];
  const session = {
    record,
    deletion: null as object | null,
    state: { active: null as object | null },
    log: { lastSeq: 1, whenCommitted: async () => undefined },
    isBusy: false,
    runningRequests: 0,
    append(added: readonly { type: string }[]) {
      for (const event of added) database.prepare("INSERT INTO events (type, json) VALUES (?, ?)").run(event.type, JSON.stringify(event));
      events.push(...added);
    },
  };
  onTestFinished(async () => {
    await checkpoints.stop(stub(session));
    database.close();
  });
  const { signal } = new AbortController();
  return {
    sh,
    session,
    checkpoints,
    /** Returns the events since the last call. */
    appended: () => events.splice(0),
    take: () => checkpoints.take("acme", stub(session)),
    before: (startedBy = "user", loaded = session) =>
      checkpoints.beforeTurn("acme", stub(loaded), stub({ turnId: "turn", startedBy }), signal),
    after: (loaded = session) => checkpoints.afterTurn("acme", stub(loaded), signal),
  };
}

const ACTIVE = { turn: { turnId: "turn" } };

test("a checkpoint is announced around each turn, with the paths that the turn has changed, and otherwise only if it is new", async () => {
  const { sh, session, checkpoints, appended, take, before, after } = await sessionWith(FIRST);
  const heard: string[] = [];
  checkpoints.onTaken((_tenantId, _session, { id }) => heard.push(id));
  const taking = take();
  expect(session.runningRequests).toBe(1);
  const first = await taking;
  const created = { type: "checkpoint.created", checkpoint: first?.id, tree: first?.tree, head: first?.head, branch: "main" };
  await take();
  await after();
  expect([appended(), heard, session.runningRequests]).toEqual([[{ ...created, moment: "other" }], [first?.id], 0]);
  session.append([{ type: "session_rewound" }]);
  await take();
  expect(before("agent")).toBeNull();
  expect(appended().slice(1)).toEqual([
    { ...created, moment: "other" },
    { ...created, moment: "before_turn", turnId: "turn" },
  ]);

  const changed = () => appended().map((event) => ("changedPaths" in event ? event.changedPaths : null));
  sh("echo idle > a");
  await take();
  session.state.active = ACTIVE;
  sh("echo before > a");
  await before();
  await take();
  sh("echo during > d/b");
  await take();
  await after();
  expect(changed()).toEqual([null, null, ["d/b"], null]);

  const reloaded = { ...session };
  expect(before("agent", reloaded)).toBeNull();
  sh("git checkout -q --detach; touch new; for n in $(seq 21); do truncate -s 101M huge$n; done");
  await after(reloaded);
  const [last, ...more] = appended();
  expect([last, more]).toMatchObject([{ moment: "after_turn", turnId: "turn", changedPaths: ["new"] }, []]);
  expect(last).toHaveProperty("skipped.length", LIMITS.rewindPaths);
  expect(last).not.toHaveProperty("branch");
});

test("a checkpoint that fails is reported, unless it was stopped, its session is deleted, or there is no repository", async () => {
  const { sh, session, checkpoints, appended, take, before, after } = await sessionWith("touch .git");
  session.state.active = ACTIVE;
  expect([await take(), before(), await after(), appended()]).toEqual([null, null, null, []]);
  sh("rm .git; mkdir .git");
  await Promise.all([before(), checkpoints.stop(stub(session))]);
  expect(appended()).toEqual([]);
  await before();
  expect(appended()).toEqual([{ type: "checkpoint.failed", turnId: "turn", message: expect.stringContaining("no valid HEAD") }]);
  await expect(checkpoints.take("acme", stub(session), AbortSignal.abort())).rejects.toThrow("Taking the checkpoint was stopped.");
  await expect(checkpoints.restore("acme", session.record, EMPTY_TREE)).rejects.toThrow("The checkpoint is not stored.");
  session.deletion = {};
  await after();
  expect(appended()).toEqual([]);
  await expect(checkpoints.storeOf("acme", session.record)).rejects.toMatchObject({ code: "SESSION_NOT_FOUND" });
});

test.for([false, true])("checkpoints leave the index alone, and a restore respects a user's lock (in place: %s)", async (isInPlace) => {
  const { sh, session, checkpoints, take, before, after } = await sessionWith(`${FIRST}; touch -t 200101010000 a .git/index`, isInPlace);
  const index = () => sh("cksum .git/index");
  const stale = index();
  Object.assign(session, { isBusy: true, state: { active: ACTIVE } });
  const checkpoint = await take();
  await after();
  await before();
  expect(index()).toBe(stale);
  sh("touch kept extra .git/index.lock");
  const restored = checkpoints.restore("acme", session.record, checkpoint?.id ?? "", undefined, ["kept"]);
  await (isInPlace ? expect(restored).rejects.toThrow("lock file index.lock") : restored);
  expect(sh("ls")).toBe(isInPlace ? "a\nd\nextra\nkept\n" : "a\nd\nkept\n");
});
