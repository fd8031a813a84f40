import { existsSync } from "node:fs";
import { appendFile, chmod, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { SetupProposal } from "../../../generated/gateway/types.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { OUTSIDE } from "../../sessions/git/git.ts";
import { readSetup } from "../../sessions/reduction/setup-record.ts";
import { commitFiles, createRepository, GitServer, git, registerRepository } from "../../test/fixtures/git-repository.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import type { CloneTarget } from "./clone.ts";
import { addLargeFiles } from "./large-files.ts";
import { addSubmodules } from "./submodules.ts";
import { atGithub, SOURCE, useLimits } from "./testing/clone-records.ts";
import { fingerprint, startClones } from "./testing/test-clones.ts";
import { startFiller } from "./testing/test-filler.ts";
import { storeUncommitted } from "./uncommitted.ts";

test("a session gets a branch and the uncommitted files, ignore rules and hooks of a folder, which stays byte-identical", async () => {
  const { gateway, open, shell } = await startClones();
  const folder = await createRepository({ ".gitignore": "*.env\n", "a b": "1\n", gone: "1\n", "-x": "1\n", "my hooks/pre-commit": "" });
  const [rules, hooks] = [join(folder, "../ignore"), join(folder, "my hooks")];
  const settings = `[user]\nname = Grace \\"G\\" Hopper\nemail = grace@example.com\n[core]\nexcludesFile = ${rules}\nhooksPath = ${hooks}\n`;
  await appendFile(join(folder, ".git/config"), settings);
  await writeFile(rules, "*.swp\r\n*.local");
  await writeFile(join(folder, ".git/info/exclude"), "!kept.local\nnotes/\n");
  await writeFile(join(folder, "a b"), "staged\n");
  await git(folder, "add", "a b");
  for (const name of ["a b", "ü\nnew", ":ü*", ".env", "other.env"]) await writeFile(join(folder, name), "working\n");
  await git(folder, "--literal-pathspecs", "add", "--intent-to-add", ":ü*");
  await Promise.all([rm(join(folder, "gone")), chmod(join(folder, "-x"), 0o755), symlink("a b", join(folder, "link"))]);
  await symlink(rules, join(folder, "out.env"));
  await chmod(join(folder, "a b"), 0o600);
  const [status, before] = [await git(folder, "status", "--porcelain"), await fingerprint(folder)];

  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder, copyFiles: [".env", "out.env"] });
  const { id, source, workspace } = await open({ name: "Fix the Login!", source: { repositoryId, includeUncommitted: true } });
  const branch = `diminuendo/fix-the-login-${id.slice(0, 8)}`;
  expect(source).toMatchObject({ state: "ready", ref: "main", branch, message: expect.stringContaining("out.env") });
  expect(await git(workspace, "status", "--porcelain")).toBe(status);
  expect(await git(workspace, "status", "--porcelain", "--ignored")).toBe(`${status}\n!! .env`);
  expect(await readFile(join(workspace, ".git/objects/info/alternates"), "utf8")).toMatch(/^\.\.\//);
  expect(await fingerprint(folder)).toEqual(before);
  expect(await git(workspace, "check-ignore", "a.swp", "a.local", "kept.local", "notes/a", "a")).toBe("a.swp\na.local\nnotes/a");
  expect(await git(workspace, "config", "core.hooksPath")).toBe("my hooks");

  await git(folder, "commit", "-m", "Newer");
  const script =
    "git fetch -q origin; git log -1 --format=%s origin/main; git branch --show-current; git show ':a b'; git config user.name";
  expect(await shell(id, `${script}; stat -c %a 'a b'`)).toBe(`Newer\n${branch}\nstaged\nGrace "G" Hopper\n600`);
});

test("a source that cannot be used is rejected, that of a project is the default, and a private submodule has a remedy", async () => {
  const { gateway, client, open } = await startClones();
  const folder = await createRepository();
  await git(folder, "tag", "-a", "-m", "One", "v1");
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder });
  const server = await GitServer.start({ password: "made-up" });
  const library = await server.add("acme/lib");
  await git(folder, "clone", "-q", server.pathOf("acme/lib"), "lib");
  await commitFiles(folder, { ".gitmodules": '[submodule "lib"]\npath = lib\nurl = ../lib.git\n' });
  await git(folder, "clone", "-q", "--bare", ".", server.pathOf("acme/site"));
  await gateway.request("PUT", "/api/v1/credentials/server", { body: { value: "made-up" } });
  const remote = await registerRepository(gateway, { kind: "git", location: `${server.url}/acme/site.git`, credential: "server" });
  for (const [given, code, path] of [
    [{ source: { repositoryId: crypto.randomUUID() } }, "NOT_FOUND", "/source/repositoryId"],
    [{ source: { repositoryId, ref: "nothing" } }, "NOT_FOUND", "/source/ref"],
    [{ source: { repositoryId: remote.id, ref: "nothing" } }, "NOT_FOUND", "/source/ref"],
    [{ source: { repositoryId, ref: "v1", includeUncommitted: true } }, "INVALID_MESSAGE", "/source/ref"],
    [{ source: { repositoryId: remote.id, includeUncommitted: true } }, "INVALID_MESSAGE", "/source/includeUncommitted"],
    [{ source: { repositoryId }, repository: { owner: "acme", name: "site" } }, "INVALID_MESSAGE", "/source"],
  ] as const) {
    const response = await gateway.request("POST", "/api/v1/sessions", { body: { agentType: "shell", ...given } });
    expect(JSON.stringify(await response.json())).toMatch(new RegExp(`${code}.*"/body${path}"`));
  }
  const project = await gateway.request("POST", "/api/v1/projects", { body: { name: "Site", source: { repositoryId, ref: "v1" } } });
  const { workspace } = await open({ projectId: ((await project.json()) as { id: string }).id });
  expect(await git(workspace, "log", "--format=%s")).toBe("First commit");

  await git(server.pathOf("acme/site"), "branch", "--move", "main", "trunk");
  const { id, source } = await open({ source: { repositoryId: remote.id } });
  const remedy = "Register it with a credential, then fork the session or start a new one.";
  expect(source).toMatchObject({ ref: "trunk", message: `The submodule lib is empty. The gateway cannot read ${library}. ${remedy}` });
  await registerRepository(gateway, { kind: "git", location: library, credential: "server" });
  const fork = (await (await gateway.request("POST", `/api/v1/sessions/${id}/fork`, { body: {} })).json()) as { id: string };
  await client.next("session_updated", ({ session }) => session.id === fork.id && session.source?.state === "ready");
  expect(await readFile(join(gateway.dataDir, "sessions", fork.id, "workspace/lib/README.md"), "utf8")).toBe("# Hello\n");
});

test("the set-up command runs again after a stop, but not after a failure, and its files are not the turn's", async () => {
  const { gateway, client, open, shell } = await startClones();
  const setupCommand = "test -e begun || { touch begun; echo waiting; sleep 600; }; echo run >> runs; seq 100000; exit 3";
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: await createRepository(), setupCommand });
  const { id } = await open({ source: { repositoryId } });
  await client.join(id);
  await client.request({ type: "run_turn", sessionId: id, text: "true" }, "ack");
  await client.next("process.output");
  await client.request({ type: "stop_turn", sessionId: id }, "ack");
  expect(await client.next("process.exited")).toMatchObject({ exitCode: null, message: expect.stringContaining("stopped") });

  const stopped = client.heard.length;
  expect(await shell(id, "cat runs")).toBe("run");
  const events = client.heard.slice(stopped);
  const output = events.flatMap((event) => (event.type === "process.output" ? [event.data] : [])).join("");
  expect(output).toMatch(/^1\n2\n[\d\n]+\[\d+ characters of output omitted\][\d\n]+\n100000\n$/);
  expect(events.filter(({ type }) => type === "process.exited" || type === "file_changed")).toMatchObject([{ exitCode: 3 }]);
  await gateway.request("POST", `/api/v1/sessions/${id}/archive`);
  await gateway.request("POST", `/api/v1/sessions/${id}/unarchive`);
  expect(await shell(id, "cat runs")).toBe("run");
});

const AUTHOR = { name: "Ada", email: "ada@example.com" };

function placeOf(root: string, fields: Partial<CloneTarget>): CloneTarget {
  const signal = new AbortController().signal;
  return { sandbox: OUTSIDE, root, folder: null, url: null, environment: {}, proxyPort: undefined, signal, ...fields };
}

test("a clone begins with a branch rather than a tag of its name, and has its own objects if the mirror is not mounted", async () => {
  const folder = await createRepository();
  await sh(folder, "git tag -am One v1; git tag trunk; git branch -m trunk");
  const head = await commitFiles(folder, { a: "1\n" });
  const { fill, workspace, progress } = await startFiller(folder, { isMounted: false });
  const filled = await fill("a", { source: { ...SOURCE, ref: "HEAD" } });
  expect([filled, progress]).toEqual([{ ref: "trunk", notes: [], checkout: { head, branch: "work" } }, [49]]);
  expect(await sh(workspace("a"), "test ! -e .git/objects/info/alternates; git show HEAD:a")).toBe("1");
  await expect(fill("b")).rejects.toThrow("The repository has no branch or tag main.");

  const ofGithub = async (ref: string) => {
    const { source } = atGithub("cloning");
    return (await fill(ref, { source: source && { ...source, ref } })).checkout;
  };
  expect(await ofGithub("trunk")).toEqual({ head, branch: "work" });
  expect(await ofGithub("v1")).toEqual({ head: await git(folder, "rev-parse", "HEAD~"), branch: "work" });
});

test("outside of development mode a clone has none of the user's settings, and it outlives its origin", async () => {
  const folder = await createRepository();
  await sh(
    folder,
    `git config user.name Grace; git config user.email grace@example.com; mkdir -p .git/info .git/hooks; echo notes > .git/info/exclude
    touch .git/hooks/pre-commit; chmod +x .git/hooks/pre-commit`,
  );
  const { fill, layout, workspace, ofSession, progress } = await startFiller(folder, { remote: { setupCommand: "make" } });
  await sh(folder, `mkdir -p '${workspace("a")}'; echo own > '${workspace("a")}/README.md'`);
  expect(await fill("a")).toEqual({ ref: "main", notes: [], checkout: undefined });
  expect(await sh(workspace("a"), "touch notes; git status -s; git config user.name")).toBe(" M README.md\n?? notes\nada@acme.example");
  expect(await readSetup(layout, "a")).toEqual({ command: "make" });

  await sh(workspace("a"), "rm .git/packed-refs; printf '[core]\\n\\tbare = false\\n' > .git/config");
  await fill("a");
  expect(progress).toHaveLength(1);
  expect(await sh(workspace("a"), "git remote; git log --format=%s origin/main")).toBe("origin\nFirst commit");
  ofSession.mockRejectedValue(new GatewayError("NOT_FOUND", "It is gone."));
  expect(await fill("a")).toEqual({ ref: "main", notes: ["It is gone."], checkout: undefined });
  await expect(fill("b")).rejects.toThrow("It is gone.");
  ofSession.mockRejectedValue(new Error("Broken."));
  await expect(fill("a")).rejects.toThrow("Broken.");
});

test("uncommitted files come with a commit that the mirror lacks and with conflicts, but not above the limits", async () => {
  const folder = await createRepository({ a: "1\n", file: "" });
  const { fill, layout, workspace } = await startFiller(folder);
  await sh(
    folder,
    `git checkout -qb other; echo 2 > a; git commit -qam Other; git checkout -q main; echo 3 > a; git commit -qam Newer
    git merge -q other || true; echo both > a; rm file; mkdir file; printf 1234 > file/fits; printf 12 > small; printf 12345 > üppig
    git init -q nested`,
  );
  const store = (id: string) => storeUncommitted(folder, layout.uncommitted(id), new AbortController().signal);
  useLimits({ checkpointFileBytes: 4, cloneBytes: 5 });
  await expect(store("b")).rejects.toThrow("The untracked files are larger than");
  useLimits({ cloneBytes: 6 });
  await store("a");
  expect(existsSync(join(layout.uncommitted("a"), "work"))).toBe(false);
  useLimits({ cloneBytes: 2 ** 30 });
  expect(await fill("a")).toEqual({ ref: "main", notes: [expect.stringMatching(/not included: nested\/, üppig\.$/)], checkout: undefined });
  expect(await sh(workspace("a"), "git log -1 --format=%s; git status -s; cat a file/fits")).toBe(
    "Newer\n M a\n D file\n?? small\nboth\n1234",
  );
});

test("submodules come from the folder up to five levels deep, but not from a repository outside of it", async () => {
  const folder = await createRepository({ ".gitmodules": "" });
  await sh(
    folder,
    `for level in 1 2 3 4 5 6; do mkdir inner; mv .git .gitmodules inner; test ! -e s || mv s inner; mv inner s
      git init -qb main --template=; touch .gitmodules; git add . 2>/dev/null; git commit -qm $level; done
    git clone -q --separate-git-dir ../outside s linked; git commit -q --allow-empty -m Later; git add linked 2>/dev/null; git commit -qm Linked
    git clone -q . ../clone; git -C s commit -q --allow-empty -m Unrecorded`,
  );
  const place = placeOf(join(folder, "../clone"), { folder });
  const outside = "The submodule linked is empty. It is not checked out in the folder: run git submodule update --init there.";
  expect(await addSubmodules(place, AUTHOR)).toEqual([
    outside,
    "The submodule s/s/s/s/s/s is empty. It is nested more than 5 levels deep.",
  ]);
  expect(await sh(join(place.root, "s"), "git log --format=%s; git config user.email; echo own > .gitmodules")).toBe("5\nada@example.com");
  expect(await addSubmodules(place, AUTHOR)).toEqual([outside]);
  expect(await readFile(join(place.root, "s/.gitmodules"), "utf8")).toBe("own\n");
});

test("submodules come only from the server of the repository and without history, and one that fails leaves nothing", async () => {
  const [server, other] = [await GitServer.start(), await GitServer.start()];
  const root = await createRepository();
  const commit = await commitFiles(root, { a: "1\n" });
  const urls = { lib: "../lib.git", lost: "../lib.git", other: `${other.url}/acme/lib.git` };
  const modules = Object.entries(urls).map(([path, url]) => `[submodule "${path}"]\npath = ${path}\nurl = ${url}\n`);
  await writeFile(join(root, ".gitmodules"), modules.join(""));
  const url = `${server.url}/acme/site.git`;
  await sh(
    root,
    `git clone -q --bare . '${server.pathOf("acme/lib")}'; git remote add origin ${url}
    printf '160000 %s\\t%s\\n' ${commit} lib ${"1".repeat(40)} lost ${commit} other ${commit} unnamed | git update-index --index-info`,
  );
  expect(await addSubmodules(placeOf(root, { url, proxyPort: Number(new URL(url).port) }), AUTHOR)).toEqual([
    expect.stringContaining(`lost is empty. Its commit cannot be fetched from ${server.url}/acme/lib.git.`),
    expect.stringContaining("other is empty. It is not on the server"),
    expect.stringContaining("unnamed is empty. It is not on the server"),
  ]);
  expect([await sh(root, "ls -A lost; git -C lib rev-list HEAD"), other.arrived]).toEqual([commit, []]);
});

testWith("git-lfs")("files of LFS whose content is missing are named, and only the server of the repository is asked", async () => {
  const [server, other] = [await GitServer.start(), await GitServer.start()];
  server.intercept = (_request, response) => Boolean(response.writeHead(404).end());
  const root = await createRepository({
    ".gitattributes": "*.bin filter=lfs\n",
    ".lfsconfig": `[lfs]\nurl = ${other.url}/lfs\n`,
    "a.bin": `version https://git-lfs.github.com/spec/v1\noid sha256:${"1".repeat(64)}\nsize 1\n`,
  });
  const url = `${server.url}/acme/site`;
  await git(root, "remote", "add", "origin", url);
  const notesOf = async (fields: Partial<CloneTarget>) => (await addLargeFiles(placeOf(root, fields))).join();
  const note = "These files are pointers of Git LFS: a.bin.";
  expect(await notesOf({ folder: root })).toBe(`${note} The folder lacks their content: run git lfs pull there.`);
  expect(await notesOf({ url })).toBe(`${note} The repository is not available.`);
  expect(await notesOf({ url, proxyPort: Number(new URL(url).port) })).toContain(`${note} Their download has failed.`);
  expect([server.arrived[0]?.path, other.arrived]).toEqual(["/acme/site.git/info/lfs/objects/batch", []]);
  expect(await git(root, "config", "lfs.skipDownloadErrors")).toBe("true");
});

testWith("git-lfs")("files of LFS get their content from a bare repository", async () => {
  const [root, folder] = [await createRepository(), join(await createRepository(), "bare")];
  await sh(root, "echo content | git lfs clean > a.bin; git add a.bin; echo '*.bin filter=lfs' > .gitattributes; git commit -qm Add");
  await sh(root, `git clone -q --bare . '${folder}'; mv .git/lfs '${folder}'`);
  expect([await addLargeFiles(placeOf(root, { folder })), await sh(root, "cat a.bin")]).toEqual([[], "content"]);
});

test.each([true, false])("a clone and a fork get the folder's local settings, but no keys, if development mode is %s", async (devMode) => {
  const folder = await createRepository({ ".gitignore": ".claude\n" });
  await sh(folder, "mkdir .claude .gemini; touch .claude/settings.local.json CLAUDE.local.md .gemini/.env");
  const { fill, workspace } = await startFiller(folder, { devMode });
  for (const _ of ["clone", "fork"]) {
    await fill("a");
    const status = await git(workspace("a"), "status", "--porcelain", "--ignored", "--untracked-files=all");
    expect(status).toBe(devMode ? "!! .claude/settings.local.json\n!! CLAUDE.local.md" : "");
    await git(workspace("a"), "clean", "-fdx");
  }
});

test("a session uses only reviewed settings and says so, and scripts of other tools get their variables", async () => {
  const { gateway, open, shell } = await startClones();
  const script = 'cat "$CONDUCTOR_ROOT_PATH/.env" .git/root-files/.env > ran; echo " $CONDUCTOR_DEFAULT_BRANCH $PASEO_PORT" >> ran';
  const fileOf = (setup: string) => ({ "conductor.json": JSON.stringify({ scripts: { setup } }) });
  const folder = await createRepository({ ".gitignore": ".env\n", ".env": "key", ...fileOf(script) });
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder });
  const path = `/api/v1/repositories/${repositoryId}`;
  const start = async (ref = "main") => {
    const { id, source } = await open({ source: { repositoryId, ref } });
    return [source?.message, await shell(id, "cat ran .env 2>/dev/null; echo .")];
  };
  expect(await start()).toEqual([
    expect.stringMatching(`conductor.json was left out, because nobody has reviewed.* setup ${repositoryId}$`),
    ".",
  ]);
  const { settings, hash } = (await (await gateway.request("GET", `${path}/setup`)).json()) as SetupProposal;
  await gateway.request("PATCH", path, { body: { ...settings, reviewedSetup: hash } });
  await git(folder, "checkout", "-qb", "other");
  await commitFiles(folder, fileOf("echo unseen > ran"));
  await git(folder, "checkout", "-q", "main");
  const ran = expect.stringMatching(/^keykey main \d{5}\nkey\.$/);
  expect(await start()).toEqual([undefined, ran]);
  expect(await start("other")).toEqual([expect.stringContaining("The saved settings apply."), ran]);
});
