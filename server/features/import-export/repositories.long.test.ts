import { execFileSync } from "node:child_process";
import { createHash, randomUUID } from "node:crypto";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import type { Project, Repository, Session } from "../../../generated/gateway/types.ts";
import { VersionBlobs } from "../../files/workspace/versions/version-blobs.ts";
import { EMPTY_TREE, encodeCheckpoint } from "../../sessions/git/checkpoint.ts";
import { STORED_LFS_CONTENT } from "../../sessions/git/checkpoint-store.ts";
import { GitWork, sh } from "../../sessions/restoring/testing/git-work.ts";
import { createRepository, GitServer, git, runShell, shellAgents } from "../../test/fixtures/git-repository.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { archiveOf, type Entries, entriesOf, lines, sessionOf } from "./testing/archives.ts";
import { countsOf, TransferClient } from "./testing/transfer-client.ts";

const STATE =
  "git status --porcelain; git stash list; git log --format=%H; git ls-files --stage; readlink link; ./run.sh; stat -c %a .env a.txt test; cat .env";

async function started(withTokens = false) {
  const gateway = await useGateway({ withTokens, catalogue: shellAgents(), config: { integrationNetworks: ["127.0.0.1"] } });
  const socket = await gateway.connect(withTokens ? "acme~ada" : undefined);
  const shell = (id: string, command: string) => socket.join(id).then(() => runShell(socket, id, command));
  return { gateway, shell, ada: new TransferClient(gateway) };
}

function described(entries: Entries, id: string, fields: object): Entries {
  const name = `sessions/${id}/session.json`;
  return { ...entries, [name]: JSON.stringify({ ...JSON.parse(String(entries[name])), ...fields }) };
}

test("a session moves with its repository, and its next turn has the remote, the author and the set-up", async () => {
  const [here, there] = [await started(), await started()];
  const location = await createRepository({ ".gitignore": "/node_modules/\n", "a.txt": "a\n", "test/node_modules/b.js": "b\n" });
  const setupCommand = "mkdir -p node_modules && echo done >> node_modules/setup";
  const tests = { testCommand: "npm test", testPaths: ["checks/"], testTimeLimitMs: 5000, fixCommand: "npm run format" };
  const { id: repositoryId } = await here.ada.call("POST", "repositories", { kind: "folder", location, setupCommand, ...tests });
  const { id } = await here.ada.call("POST", "sessions", { agentType: "shell", source: { repositoryId } });
  const state = await here.shell(
    id,
    `echo stashed > a.txt; git stash -q; ln -s a.txt link; git add link; git commit -qm Link; echo staged > a.txt; git add a.txt
     echo changed > a.txt; echo 'echo runs' > run.sh; chmod +x run.sh; mkdir -p .git/info; echo .env >> .git/info/exclude; echo own > .env
     chmod 600 .env a.txt; chmod 700 test
     ${STATE}`,
  );
  expect(state).toMatch(/^MM a.txt\n\?\? run.sh\n.*\na.txt\nruns\n600\n600\n700\nown$/s);
  const hash = createHash("sha256").update("large").digest("hex");
  const lfs = join(here.gateway.dataDir, "sessions", id, "checkpoints", STORED_LFS_CONTENT);
  await mkdir(lfs);
  await writeFile(join(lfs, hash), "large");
  const { archive, problems, report } = await here.ada.export();
  expect(problems).toEqual([]);

  const imported = await there.ada.import(archive);
  expect([imported.problems, countsOf(imported)]).toEqual([[], { sessions: "1 done", repositories: "1 done" }]);
  expect(await there.ada.call("GET", `repositories/${repositoryId}`)).toMatchObject(tests);
  await writeFile(join(here.gateway.dataDir, "sessions", id, "workspace/.git/HEAD"), "damaged");
  const version = `sessions/${id}/versions/${createHash("sha256").update("a\n").digest("hex")}`;
  for (const one of [archive, (await here.ada.export()).archive]) expect(Object.keys(await entriesOf(one))).toContain(version);
  expect((await there.ada.export()).report?.contentHash).toBe(report?.contentHash);
  const more = `cat node_modules/setup .git/lfs/objects/*/*/${hash}; git fetch -q origin && git commit -qm More && git rev-list --count HEAD`;
  expect(await there.shell(id, `${STATE}; ${more}`)).toBe(`${state}\ndone\nlarge3`);

  const [copy = ""] = (await there.ada.import(archive, { copyExisting: true })).report?.sessionIds ?? [];
  const { source } = await there.ada.call<Session>("GET", `sessions/${copy}`);
  expect(source?.branch).toContain(copy.slice(0, 8));
  expect(await git(join(there.gateway.dataDir, "sessions", copy, "workspace"), "branch", "--show-current")).toBe(source?.branch);
});

test("a session gets a remote that its folder has gained, and an import reaches it only by the importer's folder", async () => {
  const [here, there, server] = [await started(), await started(), await GitServer.start({ password: "token-of-ada" })];
  const [location, url] = [await createRepository(), await server.add("shop")];
  const { id: repositoryId } = await here.ada.call("POST", "repositories", { kind: "folder", location });
  const { id } = await here.ada.call("POST", "sessions", { agentType: "shell", source: { repositoryId } });
  await expect.poll(() => here.ada.call("GET", `sessions/${id}`), { timeout: 20_000 }).toHaveProperty("source.state", "ready");
  await git(location, "remote", "add", "origin", url.replace("://", "://ada:token-of-ada@"));
  const work = "git fetch -q --all; git branch -r --list '*/main'; git push -q 2>&1; git config remote.origin.url";
  expect(await here.shell(id, work)).toBe(`  folder/main\n  origin/main\n${url}`);
  expect(await git(server.pathOf("shop"), "branch")).toContain(id.slice(0, 8));
  expect(await readFile(join(here.gateway.dataDir, "sessions", id, "workspace/.git/FETCH_HEAD"), "utf8")).not.toMatch(/[\w-]{43}/);
  await here.shell(id, "git remote -v");
  const { archive } = await here.ada.export();
  expect(Object.values(await entriesOf(archive)).join()).not.toMatch(/token-of-ada|git(?:\/|%2F)[\w-]{43}/);

  expect((await there.ada.import(archive)).problems).toEqual([]);
  expect(await there.shell(id, work)).toBe(`  folder/main\n  origin/main\n${url}`);
  const stranger = await started(true);
  expect((await stranger.ada.import(archive)).problems.join()).toContain("not registered here");
  expect(await stranger.shell(id, "git remote; git log --format=%s")).toBe("First commit");
});

test("an archive has the versions of a turn that ends during the export", async () => {
  const session = await GitWork.begin();
  const { gateway, sessionId } = session.work;
  vi.spyOn(VersionBlobs.prototype, "extract").mockImplementationOnce(() => session.turn("echo late > a").then(() => new Map()));
  const { archive, problems } = await new TransferClient(gateway).export({ what: "session", sessionId });
  const versions = Object.entries(await entriesOf(archive)).filter(([name]) => name.includes("/versions/"));
  expect([problems, versions.map(([, content]) => String(content)).sort()]).toEqual([[], ["a\n", "late\n", "results\n"]]);
});

test("a repository that an agent has created keeps its branches and its author, but no hooks", async () => {
  const gateway = await useGateway({ withTokens: true });
  const ada = new TransferClient(gateway);
  const { id } = await ada.call("POST", "sessions", { agentType: "echo" });
  sh(
    join(gateway.dataDir, "sessions", id, "workspace"),
    `git init -q -b main; git config user.name Ada; git config user.email ada@example.com; git config alias.run '!true'
     git commit -q --allow-empty -m One; git branch other; git fetch -q . main; git pack-refs --all; mkdir -p .git/hooks; echo true > .git/hooks/pre-push`,
  );
  const { archive } = await ada.export({ what: "session", sessionId: id });
  expect(Object.keys(await entriesOf(archive)).filter((name) => /\/hooks\/|FETCH_HEAD/.test(name))).toEqual([]);
  const { report, problems } = await ada.import(archive, { copyExisting: true });
  expect(problems).toEqual([]);
  expect(
    sh(
      join(gateway.dataDir, "sessions", report?.sessionIds[0] ?? "", "workspace"),
      "git branch; git config user.name; git config alias.run || true",
    ),
  ).toBe("* main\n  other\nAda\n");
});

test("an archive chooses no credential, forbidden folder, branch or program", async () => {
  const { gateway, ada } = await started(true);
  const by = { createdBy: "bob", createdAt: "2025-01-02T03:04:05.678Z" };
  const server = { id: randomUUID(), kind: "git", location: await (await GitServer.start()).add("site"), credential: "TOKEN", ...by };
  const folder = { id: randomUUID(), kind: "folder", location: await createRepository(), ...by };
  const [id, other] = [randomUUID(), randomUUID()];
  const source = { kind: "git", name: "site", ref: "main", branch: "main", includeUncommitted: false, state: "ready" };
  const { problems } = await ada.import(
    await archiveOf({
      "repositories.jsonl": lines(server, folder),
      ...described(sessionOf(id, "One"), id, { source: { ...source, repositoryId: server.id } }),
      ...described(sessionOf(other, "Two"), other, { source: { ...source, repositoryId: folder.id } }),
      [`sessions/${id}/workspace/.git/config`]: "[user]\n\tname = Bob\n[core]\n\tfsmonitor = ./run\n",
      [`sessions/${id}/workspace/.git/hooks/pre-commit`]: "./run",
    }),
  );
  expect(problems.filter((line) => line.startsWith("error"))).toEqual([expect.stringContaining("repositories.jsonl:2")]);
  expect((await ada.items<Repository>("repositories")).map(({ id, credential }) => [id, credential])).toEqual([[server.id, undefined]]);
  expect((await ada.call<Session>("GET", `sessions/${id}`)).source?.branch).toBe(`diminuendo/one-${id.slice(0, 8)}`);
  expect(await ada.call("GET", `sessions/${other}`)).not.toHaveProperty("source");
  const settings = join(gateway.dataDir, "sessions", id, "workspace", ".git");
  expect([await readdir(settings), await readFile(join(settings, "config"), "utf8")]).toEqual([["config"], "[user]\n\tname = Bob\n"]);
});

test("an import registers the repository that a session and a project name at GitHub, without trust or a connection", async () => {
  const { ada } = await started();
  const [id, projectId, at] = [randomUUID(), randomUUID(), "2025-01-02T03:04:05.678Z"];
  const repository = { owner: "acme", name: "site", ref: "next" };
  const project = { id: projectId, name: "Site", description: "", metadata: {}, createdBy: "bob", createdAt: at, updatedAt: at };
  const session = described(sessionOf(id, "One"), id, { repository: { ...repository, state: "failed" } });
  const { problems } = await ada.import(await archiveOf({ ...session, "projects.jsonl": lines({ ...project, repository }) }));
  expect(problems).toEqual([]);
  const { items } = await ada.call<{ items: Repository[] }>("GET", "repositories");
  expect(items).toMatchObject([{ name: "acme/site", isTrusted: false }]);
  const source = { repositoryId: items[0]?.id, ref: "next" };
  expect((await ada.call<Session>("GET", `sessions/${id}`)).source).toMatchObject(source);
  expect((await ada.call<Project>("GET", `projects/${projectId}`)).source).toEqual(source);
});

test("a damaged pack, or one that describes too many bytes, costs only the repository", async () => {
  const gateway = await useGateway({ withTokens: true });
  const ada = new TransferClient(gateway);
  const cwd = await createRepository({ large: Buffer.alloc(8 * 1024 * 1024) });
  const pipe = (input: string, ...args: string[]) => execFileSync("git", args, { cwd, input });
  const blob = await git(cwd, "rev-parse", "HEAD:large");
  const tree = String(pipe(Array.from({ length: 300 }, (_, name) => `100644 blob ${blob}\t${name}\n`).join(""), "mktree")).trim();
  const [large = "", empty = ""] = [tree, EMPTY_TREE].map((index) => {
    const { checkpoint, objects } = encodeCheckpoint({ tree: EMPTY_TREE, index, head: null, branch: "main", skipped: [], intended: [] });
    for (const { bytes } of objects) pipe(String(bytes.subarray(bytes.indexOf(0) + 1)), "hash-object", "-w", "-t", "commit", "--stdin");
    return checkpoint.id;
  });
  const whole = pipe(`${large}\n${empty}\n`, "pack-objects", "--revs", "--stdout", "--quiet");
  for (const [pack, current, problem] of [
    [Buffer.from("PACK"), empty, /but not its repository/],
    [whole, large, /exceeds the maximum/],
    [whole, undefined, /are left out: 1/],
  ] as const) {
    const id = randomUUID();
    const entries = described(sessionOf(id, "One"), id, { checkpoints: { ids: [empty, large], current } });
    const { problems } = await ada.import(
      await archiveOf({ ...entries, [`sessions/${id}/checkpoints.pack`]: pack, [`sessions/${id}/workspace/a.txt`]: "a" }),
    );
    expect(problems).toEqual([expect.stringMatching(problem)]);
    expect(await readdir(join(gateway.dataDir, "sessions", id, "workspace"))).toEqual(["a.txt"]);
    expect(await git(join(gateway.dataDir, "sessions", id, "checkpoints"), "for-each-ref")).not.toContain(large);
  }
});
