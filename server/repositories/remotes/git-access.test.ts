import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdir, readdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { json, text } from "node:stream/consumers";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { createLogger } from "../../core/observability/logger.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { restrictedRequest } from "../../core/security/restricted-fetch.ts";
import { FOLDER_MIRRORS } from "../../core/storage/file-store/file-store.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { commitFiles, createRepository, GitServer, git } from "../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { GitAccess } from "./git-access.ts";
import { Mirrors } from "./mirrors.ts";
import { GitProxy } from "./proxy/git-proxy.ts";
import type { Remote, RemoteAccess } from "./remote.ts";
import { SessionBranches } from "./session-branches.ts";

const TOKEN = "token-of-the-tenant";
const SESSION = { id: "session", source: { branch: "own", ref: "base" }, restrictions: null };

async function prepared(kind: Remote["kind"], location: string, maxBytes = 2 ** 30) {
  const folder = await temporaryFolder();
  const id = randomUUID();
  const mirror = join(folder, "mirrors", id);
  const remote: Remote = {
    tenantId: "acme",
    id,
    name: "shop",
    kind,
    location,
    mirror,
    credential: null,
    setupCommand: null,
    copyFiles: [],
  };
  const gitAccess: GitAccess = new GitAccess({
    proxy: new GitProxy(join(folder, "git-proxy")),
    open: restrictedRequest(["127.0.0.1"]),
    remotes: {
      current: async (given) => given,
      list: async () => [remote],
      token: async () => TOKEN,
      nextToken: async () => null,
    },
    branches: new SessionBranches({ createdBranches: () => join(folder, "branches") }, (given, refs) => mirrors.fetch(given, refs)),
    refsAt: (place) => gitAccess.refsAt(place),
    failures: { begin: async () => undefined, set: async () => undefined },
    refresh: (given) => mirrors.refresh(given),
    fetch: (given, refs) => mirrors.fetch(given, refs),
    push: async () => undefined,
    owns: () => true,
    onPush: async () => undefined,
    checkWork: async () => undefined,
    onMoved: async () => undefined,
  });
  const mirrors = new Mirrors({ gitAccess, files: FOLDER_MIRRORS, queue: new SerialQueue(), logger: createLogger("silent"), maxBytes });
  onTestFinished(() => gitAccess.close());
  /** Returns the output of a script, whether or not it fails. */
  const shell = async ({ environment }: RemoteAccess, script: string) => {
    const env = { PATH: process.env["PATH"], HOME: folder, EMAIL: "ada@example.com", GIT_AUTHOR_NAME: "Ada", GIT_COMMITTER_NAME: "Ada" };
    return (await promisify(execFile)("sh", ["-c", `exec 2>&1; ${script}; true`], { cwd: folder, env: { ...env, ...environment } })).stdout;
  };
  return { remote, gitAccess, mirrors, shell };
}

test("a session pushes its own branch only, and its merges do not name the key", async () => {
  const server = await GitServer.start({ password: TOKEN });
  const { remote, gitAccess, shell } = await prepared("gitea", await server.add("acme/shop"));
  const refs = () => git(server.pathOf("acme/shop"), "for-each-ref", "--format=%(refname) %(subject)");
  await git(server.pathOf("acme/shop"), "config", "receive.advertisePushOptions", "true");
  const access = await gitAccess.forSession(remote, SESSION);
  await shell(access, `git clone -q ${access.url} work; git -C work commit --allow-empty -m Work`);
  for (const refspec of ["HEAD:main", ":main", "HEAD:refs/tags/own", "HEAD:refs/heads/own HEAD:refs/heads/Main"]) {
    expect(await shell(access, `git -C work push origin ${refspec}`), refspec).toContain("can push only its own branch");
  }
  expect(await shell(access, "git -C work push -o merge origin HEAD:own")).toContain("cannot push with options");
  expect(await refs()).toBe("refs/heads/main First commit");
  await shell(access, "git -C work push origin HEAD:own");
  expect(await refs()).toBe("refs/heads/main First commit\nrefs/heads/own Work");

  const atServer = (script: string) => shell(access, `cd ${server.pathOf("acme/shop")}; ${script}`);
  const commitOn = (parent: string) => atServer(`git update-ref refs/heads/own $(git commit-tree -m Theirs -p ${parent} main^{tree})`);
  await commitOn("own");
  const pull = "git commit -q --allow-empty -m More; git pull -q --no-rebase --no-edit origin own; git push -q origin HEAD:own";
  await shell(access, `cd work; ${pull}`);
  expect(await refs()).toContain(`own Merge branch 'own' of http://127.0.0.1:${access.gitProxy?.port}/git/-/acme/shop`);
  expect(await shell(access, "git -C work fetch")).toBe("");
  // The branch was deleted, and somebody else has used its name.
  await commitOn("main");
  expect(await shell(access, "git -C work push -f origin HEAD:own")).toContain("can push only its own branch");
});

test("a neighbour on the server is asked without the token, and transfers of LFS hide it", async () => {
  const server = await GitServer.start({ password: TOKEN });
  const { remote, gitAccess, shell } = await prepared("gitea", await server.add("acme/shop"));
  const output = await gitAccess.forGateway(remote, (access) => shell(access, `git ls-remote ${server.url}/acme/secrets.git`));
  expect(output).toContain("needs a credential");
  expect(server.arrived).toEqual([{ path: "/acme/secrets.git/info/refs", authorization: undefined }]);

  server.intercept = ({ url = "", headers: { authorization } }, response) => {
    const download = { href: `${server.url}/content`, header: { Authorization: authorization } };
    response.end(url === "/content" ? "large file" : JSON.stringify({ objects: [{ oid: "1", size: 10, actions: { download } }] }));
    return true;
  };
  const { gitProxy, secrets } = await gitAccess.forSession(remote, SESSION);
  const url = `http://127.0.0.1:${gitProxy?.port}/git/${secrets[0]}/acme/shop.git/info/lfs/objects/batch`;
  const batch = await (await fetch(url, { method: "POST", body: JSON.stringify({ operation: "download" }) })).text();
  const login = btoa(`oauth2:${TOKEN}`);
  expect(batch).not.toContain(login);
  expect(await (await fetch(JSON.parse(batch).objects[0].actions.download.href)).text()).toBe("large file");
  expect(server.arrived.at(-1)).toEqual({ path: "/content", authorization: `Basic ${login}` });
});

testWith("git-lfs")("Git LFS uploads and downloads through the proxy", async () => {
  const server = await GitServer.start({ password: TOKEN });
  const { remote, gitAccess, shell } = await prepared("gitlab", await server.add("acme/shop"));
  let stored = "";
  server.intercept = (request, response) => {
    if (!request.url?.includes("/lfs/")) return false;
    const answer = async () => {
      if (request.method === "PUT") stored = await text(request);
      if (request.method !== "POST") return stored;
      const { operation, objects } = (await json(request)) as { operation: string; objects: object[] };
      return JSON.stringify({ objects: objects.map((each) => ({ ...each, actions: { [operation]: { href: `${server.url}/lfs/1` } } })) });
    };
    void answer().then((body) => response.end(body));
    return true;
  };
  const access = await gitAccess.forSession(remote, SESSION);
  const script = `git lfs install; git clone -q ${access.url} work; git -C work lfs track '*.bin'; echo large > work/a.bin; git -C work add .
    git -C work commit -m Large; git -C work push origin HEAD:own; git clone -q -b own ${access.url} other; cat other/a.bin`;
  expect(await shell(access, script)).toMatch(/\nlarge\n$/);
  expect(stored).toBe("large\n");
});

testWith("git-lfs")("Git LFS downloads from a folder's remote on this machine", async () => {
  const [folder, team] = await Promise.all([createRepository(), createRepository()]);
  await git(folder, "remote", "add", "team", `file://${team}`);
  const { remote, gitAccess, shell } = await prepared("folder", folder);
  const access = await gitAccess.forSession({ ...remote, isOwn: true }, SESSION);
  const script = `git lfs install; (cd ${team}; git lfs track '*.bin'; echo large > a.bin; git add .; git commit -m Large)
    GIT_LFS_SKIP_SMUDGE=1 git clone -q -b main file://${team} work; git -C work lfs pull; cat work/a.bin`;
  expect(await shell(access, script)).toMatch(/\slarge\n$/);
});

test("the session of a folder fetches its new commits, and cannot push", async () => {
  const folder = await createRepository();
  const { remote, gitAccess, shell } = await prepared("folder", folder);
  const access = await gitAccess.forSession(remote, SESSION);
  await shell(access, `git clone -q ${access.url} work`);
  const commit = await commitFiles(folder, { "new.txt": "" });
  expect(await shell(access, "cd work; git -c protocol.version=0 fetch -q; git rev-parse origin/main")).toBe(`${commit}\n`);
  expect(await shell(access, "git -C work push origin HEAD:own")).toContain("can only be fetched");
});

test("the remotes of a folder are only for the user's own machine, hide their login, and keep the guard", async () => {
  const [folder, server] = await Promise.all([createRepository(), GitServer.start({ password: TOKEN })]);
  const url = await server.add("acme/shop");
  await git(folder, "remote", "add", "team", url.replace("://", `://ada:${TOKEN}@`));
  const { remote, gitAccess, shell } = await prepared("folder", folder);
  const status = async ({ gitProxy, secrets }: RemoteAccess, path: string, body?: string) =>
    (await fetch(`http://127.0.0.1:${gitProxy?.port}/git/${secrets[0]}/${remote.id}/${path}`, body ? { method: "POST", body } : {})).status;
  const ofTenant = await gitAccess.forSession(remote, SESSION);
  expect([ofTenant.servers, await status(ofTenant, "team.git/info/refs?service=git-upload-pack")]).toEqual([[], 403]);
  const own = { ...remote, isOwn: true };
  const reader = await gitAccess.forSession(own, { ...SESSION, restrictions: stub({ git: "read" }) });
  const writes = [["info/refs?service=git-receive-pack"], ["git-receive-pack", "0000"], ["info/lfs/objects/batch", "{}"]];
  for (const [path, body] of writes) expect(await status(reader, `team.git/${path}`, body)).toBe(403);
  expect(server.arrived).toEqual([]);

  const access = await gitAccess.forSession(own, SESSION);
  expect([access.servers, JSON.stringify(access).includes(TOKEN)]).toEqual([[{ name: "team", url }], false]);
  expect(await shell(access, `git clone -q ${url} work; git -C work push origin HEAD:Main`)).toContain("can push only its own branch");
  const moved = await gitAccess.forSession(own, SESSION, [{ name: "team", url: "/former/shop.git" }]);
  expect(await shell(moved, "git ls-remote /former/shop.git")).toContain("refs/heads/");
  await git(folder, "remote", "set-url", "team", url.replace("://", "://expired@"));
  const warning = await shell(access, "git -C work fetch");
  expect([warning.includes("could-not-read-Password"), warning.includes("expired")]).toEqual([true, false]);
});

test("a mirror has no stash, survives a killed git, and keeps dropped history when it combines its packs", async () => {
  const folder = await createRepository();
  const { remote, mirrors, shell } = await prepared("folder", folder);
  const dropped = await commitFiles(folder, { "old.txt": "old" });
  await writeFile(join(folder, "old.txt"), "private");
  await git(folder, "stash");
  await mkdir(`${remote.mirror}.incomplete`, { recursive: true });
  await Promise.all([mirrors.ready(remote), mirrors.ready(remote)]);
  expect(await readdir(join(remote.mirror, ".."))).toEqual([remote.id]);
  await expect(git(remote.mirror, "cat-file", "-e", await git(folder, "rev-parse", "stash"))).rejects.toThrow();

  const addPacks = `cd ${remote.mirror}; for n in $(seq 20); do echo $n | git hash-object -w --stdin | git pack-objects -q objects/pack/pack; done`;
  await shell({ url: "", environment: {}, secrets: [] }, `${addPacks}; touch refs/heads/main.lock`);
  await git(folder, "reset", "-q", "--hard", "HEAD~");
  const commit = await commitFiles(folder, { "new.txt": "new" });
  await mirrors.refresh(remote);
  expect(await git(remote.mirror, "rev-parse", "main")).toBe(commit);
  expect((await readdir(join(remote.mirror, "objects/pack"))).filter((name) => name.endsWith(".pack")).length).toBeLessThan(4);
  expect(await git(remote.mirror, "show", `${dropped}:old.txt`)).toBe("old");
});

test("the mirror of the user's own folder has only what its branches and tags reach, and does not need the folder", async () => {
  const text = Array.from({ length: 500 }, (_, line) => `line ${line}\n`).join("");
  const folder = await createRepository({ file: text });
  const { remote, mirrors, shell } = await prepared("folder", folder);
  const run = (cwd: string, script: string) => shell({ url: "", environment: {}, secrets: [] }, `set -e; cd ${cwd}; ${script}`);
  // The committed file becomes a delta of a larger, private version.
  const hide = "echo dropped >> file; git commit -qam dropped; git reset -q --hard HEAD~; echo stashed >> file; git stash -q; git gc -q";
  await run(folder, `${hide}; git commit -qm loose --allow-empty; git tag -am tag v1; echo staged > new; git add new`);
  const reached = await run(folder, "git rev-list --objects --no-object-names --branches --tags | sort");
  await mirrors.ready({ ...remote, isOwn: true });
  const stored = "git fsck --strict; git cat-file --batch-all-objects --batch-check='%(objectname)' | sort; find . -type f -links +1";
  expect(await run(remote.mirror, stored)).toBe(reached);
  await rm(folder, { recursive: true });
  expect(await run(remote.mirror, stored)).toBe(reached);
});

test.each([false, true])("a repository above the size limit leaves no mirror; own folder: %s", async (isOwn) => {
  const { remote: given, mirrors } = await prepared("folder", await createRepository(), 200);
  const remote = { ...given, isOwn };
  await expect(mirrors.ready(remote)).rejects.toThrow("is larger than");
  expect(await mirrors.status(remote)).toMatchObject({ state: "failed" });
  expect(await readdir(join(remote.mirror, ".."))).toEqual([]);
});

test("a mirror follows new, moved and deleted branches and tags, and HEAD also to a branch without commits", async () => {
  const folder = await createRepository();
  const { remote, mirrors, shell } = await prepared("folder", folder);
  const refs = "git for-each-ref; git symbolic-ref HEAD";
  const run = (cwd: string, script: string) => shell({ url: "", environment: {}, secrets: [] }, `cd ${cwd}; ${script}`);
  await run(folder, "git branch a; git branch gone; git tag v1; git checkout -q --detach; git commit -qm x --allow-empty");
  await mirrors.ready(remote);
  expect(await mirrors.defaultBranch(remote)).toBe("main");
  for (const change of ["git tag -f v1; git checkout -q a", "git branch -D gone", "git checkout -q --orphan unborn"]) {
    const expected = await run(folder, `(${change}) >/dev/null 2>&1; ${refs}`);
    await mirrors.refresh(remote);
    expect(await run(remote.mirror, refs), change).toBe(expected);
  }
});
