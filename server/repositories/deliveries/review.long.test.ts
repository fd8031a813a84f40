import { mkdir, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { ChangedFilePage, CommitReceipt, FileDiff } from "../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { commitFiles, createRepository, GitServer } from "../../test/fixtures/git-repository.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { sh, startReview } from "./testing/test-review.ts";

test("changes equal a pull request after merging main, git replace, a rewind, and the end of the base", async () => {
  const folder = await createRepository({ a: "1\n" });
  await sh(folder, "git checkout -qb topic");
  const { client, session, call, changes, paths, turn, work } = await startReview(folder);
  await turn("echo 2 > a; git commit -qam Two");
  await client.next("session_updated", (event) => event.session.changes?.files === 1);
  await commitFiles(folder, { colleague: "x\n" });
  await turn(
    "git fetch -q origin; git merge -q --no-edit origin/topic; git replace $(git rev-parse HEAD:a) $(git rev-parse origin/topic:a)",
  );
  const merged = await changes();
  expect(merged).toMatchObject({
    items: [{ path: "a", additions: 1, deletions: 1 }],
    hasUncommitted: false,
    commits: [{}, { subject: "Two" }],
  });
  expect(merged.warning).toBeUndefined();
  expect(await call("GET", `/changes/diff?from=${merged.from}&to=${merged.to}&path=a`)).toMatchObject({ newContent: "2\n" });

  const { turnId } = await client.runTurn(session.id, "echo x > mistake; git add mistake; git commit -qm Mistake");
  expect(await call("POST", "/rewind", { turnId })).not.toHaveProperty("code");
  expect(await paths()).toEqual(["a"]);
  expect(await changes(`scope=turn&turnId=${turnId}`)).toMatchObject({ items: [{ path: "mistake" }], commits: [{ subject: "Mistake" }] });

  await call("POST", "/deliveries", { commit: merged.head, how: "merge" });
  expect((await changes("ignoreWhitespace=true")).items).toEqual([]);
  expect(await call("GET", "")).toMatchObject({ changes: { files: 0 } });
  expect(await paths()).toEqual([]);
  await sh(folder, "git checkout -q main; git branch -qD topic");
  // With a commit of its own, the review waits for a slow fetch.
  await work("git commit -q --allow-empty -m More");
  expect(await changes()).toMatchObject({ totals: { files: 2 }, warning: expect.stringContaining("no longer exists") });
  await rename(folder, `${folder}-moved`);
  await call("POST", "/archive");
  expect(await changes()).toMatchObject({ totals: { files: 2 }, warning: expect.stringContaining("may appear as changes") });
});

test("changes follow a tag, an uncommitted merge, a rewritten base, a squash and an unrelated history", async () => {
  const folder = await createRepository({ a: "1\n" });
  await sh(folder, "git tag -am One v1; echo b > b; git add b; git commit -qm B");
  const { session, changes, paths, work, another } = await startReview(folder);
  const tagged = await another({ ref: "v1" });
  for (const run of [tagged.work, work]) await run("echo c > c; git add c; git commit -qm C");
  expect(await tagged.changes()).toMatchObject({ items: [{ path: "c" }], commits: [{ subject: "C" }] });
  await sh(folder, "echo amended > b; git commit -qa --amend -m Rewritten");
  expect(await paths()).toEqual(["b", "c"]);

  // The remedy that the manual gives.
  const rebase = `git fetch -q '${folder}' +main:refs/remotes/origin/main; git rebase -q --onto origin/main HEAD~`;
  await work(rebase);
  expect(await changes()).toMatchObject({ items: [{ path: "c" }], commits: [{ subject: "C" }] });
  await sh(folder, `git fetch -q '${session.workspace}' HEAD; git merge -q --squash FETCH_HEAD; git commit -qm Squashed`);
  await work(`echo ours > a; git commit -qam Ours; ${rebase}`);
  expect(await changes()).toMatchObject({ items: [{ path: "a" }], commits: [{ subject: "Ours" }] });

  const main = await commitFiles(folder, { a: "theirs\n", colleague: "x\n" });
  await work(`git fetch -q '${folder}'; git merge ${main} || true`);
  expect(await paths()).toEqual(["a"]);
  await work("git checkout -q --theirs a; git add a");
  expect(await paths()).toEqual([]);

  await tagged.work("git checkout -q --orphan alone; git commit -qm Alone");
  expect(await tagged.changes()).toMatchObject({ items: [{ path: "c" }], warning: expect.stringContaining("no commit in common") });
});

test("every kind of file is listed, compared and patched, and later pages keep their trees", async () => {
  const folder = await createRepository({ old: "1\n2\n3\n4\n5\n", run: "x\n", crlf: "a\r\nb\r\n", gone: "bye" });
  await sh(folder, "git config core.hooksPath hooks");
  const { gateway, url, call, changes, work } = await startReview(folder);
  await work(`mv old ':(new) "ü"'; chmod +x run; rm gone; ln -s /etc/hostname link; printf 'a\\r\\nc\\r\\n' > crlf; printf '\\0' > bin
    printf 'caf\\351\\n' > "$(printf 'n\\351')"; echo '* -diff' > .gitattributes; mkdir .husky hooks
    echo x > .husky/pre-push; echo y > hooks/post-merge; seq 700000 > huge`);
  const first = await changes("limit=4");
  await work("echo later > later");
  const rest = await changes(`cursor=${first.nextCursor}`);
  expect([...first.items, ...rest.items]).toMatchObject([
    { path: ".gitattributes", uncommitted: true },
    { path: ".husky/pre-push", hook: true },
    { path: ':(new) "ü"', oldPath: "old", change: "renamed", additions: 0 },
    { path: "bin", binary: true },
    { path: "crlf", additions: 1, deletions: 1, binary: false },
    { path: "gone", change: "deleted" },
    { path: "hooks/post-merge", hook: true },
    { path: "huge", additions: 700000 },
    { path: "link", mode: "link" },
    { path: "n\\xe9" },
    { path: "run", mode: "executable", oldMode: "file" },
  ]);
  const range = `from=${first.from}&to=${first.to}`;
  const diff = (path: string) => call<FileDiff>("GET", `/changes/diff?${range}&path=${encodeURIComponent(path)}`);
  expect((await diff("crlf")).hunks).toEqual([{ oldStart: 1, oldLines: 2, newStart: 1, newLines: 2, lines: [" a\r", "-b\r", "+c\r"] }]);
  expect((await diff("gone")).hunks).toMatchObject([{ newStart: 0, lines: ["-bye", "\\ No newline at end of file"] }]);
  expect(await diff("n\\xe9")).toMatchObject({ newContent: "café\n", assumedEncoding: "ISO-8859-1" });
  expect(await diff("huge")).toEqual({ hunks: [], binary: false, tooLarge: true });
  expect(await diff("later")).toMatchObject({ code: "FILE_NOT_FOUND" });
  expect(await call("GET", `/changes/patch?from=${first.from}&to=${"1".repeat(40)}`)).toMatchObject({ code: "NOT_FOUND" });
  await writeFile(join(folder, "../patch"), await (await gateway.request("GET", `${url}/changes/patch?${range}`)).bytes());
  expect(await sh(folder, "git apply --index ../patch 2>/dev/null; git write-tree")).toBe(first.to);
});

test("fingerprints and the changes since a checkpoint leave out an update from the base, and whitespace can be ignored", async () => {
  const folder = await createRepository();
  await sh(folder, "seq 20 > a; git add a; git commit -qm A");
  const { call, changes, work } = await startReview(folder);
  await work("(seq 17; echo ours; seq 18 20) > a");
  const seen = await changes();
  await sh(folder, "seq 0 20 > a; echo x > colleague; git add .; git commit -qm Theirs");
  await work(`git commit -qam Ours; git pull -q --rebase '${folder}' main; echo new > b`);
  const updated = await changes();
  expect(updated.items[0]?.fingerprint).toBe(seen.items[0]?.fingerprint);
  expect((await changes(`scope=since&checkpoint=${seen.checkpoint}`)).items).toEqual([updated.items[1]]);

  // The line only moves, and the update is undone, as by a rewind.
  await work(`git reset -q --hard ${seen.head}; (seq 16; echo ours; seq 17 20) > a`);
  const { items } = await changes(`scope=since&checkpoint=${updated.checkpoint}&fetch=false`);
  expect(items).toMatchObject([{ path: "a", additions: 1, deletions: 1, fingerprint: (await changes()).items[0]?.fingerprint }]);
  expect(items[0]?.fingerprint).not.toBe(seen.items[0]?.fingerprint);
  expect(await call("GET", `/changes?scope=since&checkpoint=${seen.to}`)).toMatchObject({ code: "NOT_FOUND" });
  for (const query of ["scope=since", `checkpoint=${seen.checkpoint}`])
    expect(await call("GET", `/changes?${query}`)).toMatchObject({ code: "INVALID_MESSAGE" });

  await work("(echo ' 1'; seq 2 21) > renamed; rm a; echo '* linguist-generated' > .gitattributes");
  const { items: counted, from, to } = await changes("ignoreWhitespace=true&fetch=false");
  expect(counted.at(-1)).toMatchObject({ path: "renamed", additions: 1, deletions: 0 });
  expect(counted.at(-1)).not.toHaveProperty("generated");
  const diff = await call("GET", `/changes/diff?from=${from}&to=${to}&ignoreWhitespace=true&path=renamed&oldPath=a`);
  expect(diff).toMatchObject({ hunks: [{ lines: [" 18", " 19", " 20", "+21"] }] });
});

test("a commit has the reviewed files, runs hooks, and leaves the other files as they were", async () => {
  const folder = await createRepository({ a: "1\n", b: "1\n" });
  await sh(folder, "git config user.name Grace; git config user.email grace@example.com");
  const { client, session, call, paths, work } = await startReview(folder);
  const commit = async (fields: object = {}) => {
    const files = await work("export GIT_INDEX_FILE=.git/files; git add -A; git write-tree");
    return call<CommitReceipt>("POST", "/commits", { message: "#1 Fix", tree: files, ...fields });
  };
  const hook = (script: string) =>
    work(`mkdir -p .git/hooks; cd .git/hooks; echo '#!/bin/sh\n${script}' > pre-commit; chmod +x pre-commit`);
  const outdated = await work("git write-tree");
  await work("echo 2 > a; echo staged > b; git add b; echo 3 > b; echo new > '*'");
  expect(await commit({ tree: outdated })).toMatchObject({ code: "CONFLICT" });
  await hook("echo Lint failed; exit 1");
  expect(await commit()).toMatchObject({
    code: "INVALID_STATE",
    detail: expect.not.stringContaining("Lint"),
    details: [{ path: "/body", message: "Lint failed" }, { path: "/body/skipHooks" }],
  });
  expect(await work("git status --porcelain")).toBe(" M a\nMM b\n?? *");

  await hook("true");
  expect(await commit({ paths: ["*"] })).not.toHaveProperty("expectedTree");
  expect(await work("git status --porcelain; git log -1 --format='%an %s'")).toBe(" M a\nMM b\nGrace #1 Fix");
  await hook("echo formatted > a; git add a");
  const { commit: last, tree, expectedTree } = await commit();
  expect(await call("GET", `/changes/diff?from=${expectedTree}&to=${tree}&path=a`)).toMatchObject({ newContent: "formatted\n" });
  expect(await work("git status --porcelain; git rev-parse HEAD")).toBe(last);
  expect(await commit()).toMatchObject({ code: "INVALID_STATE", detail: "There is nothing to commit." });
  await client.join(session.id);
  const { turnId } = await client.runTurn(session.id, "true");
  expect(await paths(`scope=turn&turnId=${turnId}`)).toEqual([]);

  await hook("true");
  await work("git checkout -q --detach origin/main; echo other > a; git commit -qam Other; git merge -q - >/dev/null || true");
  expect(await commit()).toMatchObject({ detail: expect.stringContaining("unresolved") });
  await work("echo both > a; git add a");
  await commit();
  expect(await work("git status --porcelain; git rev-parse HEAD^2")).toBe(last);
});

test("without a sandbox, a commit runs nothing that an agent without commands may have written", async () => {
  const catalogue = new AgentCatalogue({
    writer: { runtime: "ensemble", api: "anthropic", url: (await GitServer.start()).url, model: "none", tools: ["files"] },
  });
  const gateway = await useGateway({ catalogue });
  const id = await (await gateway.connect()).createSession("writer");
  const workspace = join(gateway.dataDir, "sessions", id, "workspace");
  await mkdir(workspace, { recursive: true });
  await sh(
    workspace,
    `git init -qb main; echo 1 > a; echo 1 > b; git add b; echo '* filter=x' > .gitattributes
    for name in pre-commit reference-transaction post-index-change; do printf '#!/bin/sh\\ntouch ../ran\\n' > .git/hooks/$name; done
    chmod +x .git/hooks/*; git config commit.gpgSign true
    for key in core.fsmonitor filter.x.clean gpg.program; do git config $key .git/hooks/pre-commit; done`,
  );
  const changes = async () => (await gateway.request("GET", `/api/v1/sessions/${id}/changes`)).json() as Promise<ChangedFilePage>;
  const body = { message: "First", tree: (await changes()).to, paths: ["a"] };
  expect((await gateway.request("POST", `/api/v1/sessions/${id}/commits`, { body })).status).toBe(200);
  const items = [{ uncommitted: true }, expect.not.objectContaining({ uncommitted: true }), { uncommitted: true }];
  expect(await changes()).toMatchObject({ items, commits: [{ subject: "First" }] });
  expect(await sh(workspace, "test ! -e ../ran; git -c core.fsmonitor=false ls-files")).toBe("a\nb");
});

test("the estimate of a review reads the working files, unless it is asked to use the newest checkpoint", async () => {
  const { call, turn, work } = await startReview(await createRepository());
  await turn("echo 1 > a");
  await work("echo 2 > b");
  expect(await call("GET", "/review-estimate?takeCheckpoint=false")).toMatchObject({ changes: { files: 1 } });
  expect(await call("GET", "/review-estimate")).toMatchObject({ changes: { files: 2 } });
});

test("changes that take no checkpoint have the newest one, and fetch the base only for a session with commits", async () => {
  const folder = await createRepository();
  const { changes, paths, turn, work } = await startReview(folder);
  await turn("echo 1 > a");
  await work("echo 2 > b");
  await rename(folder, `${folder}-moved`);
  for (const scope of ["branch", "uncommitted"]) expect(await paths(`scope=${scope}&takeCheckpoint=false`)).toEqual(["a"]);
  expect(await changes("takeCheckpoint=false")).not.toHaveProperty("warning");
  await work("git add a; git commit -qm A");
  const fetched = { totals: { files: 2 }, warning: expect.stringContaining("may appear as changes") };
  expect([await changes(), await changes("takeCheckpoint=false")]).toMatchObject([fetched, fetched]);
});
