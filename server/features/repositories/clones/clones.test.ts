import { spawnSync } from "node:child_process";
import { chmod, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { commitFiles, createRepository, GitServer, git, registerRepository } from "../../../test/fixtures/git-repository.ts";
import { fingerprint, startClones } from "./testing/test-clones.ts";

test("a session gets a branch and the uncommitted files of a folder, which stays byte-identical", async () => {
  const { gateway, open, shell } = await startClones();
  const folder = await createRepository({ ".gitignore": "*.env\n", "a b": "1\n", gone: "1\n", "-x": "1\n" });
  await git(folder, "config", "user.name", 'Grace "G" Hopper');
  await git(folder, "config", "user.email", "grace@example.com");
  await writeFile(join(folder, "a b"), "staged\n");
  await git(folder, "add", "a b");
  for (const name of ["a b", "ü\nnew", ":ü*", ".env", "other.env"]) await writeFile(join(folder, name), "working\n");
  await git(folder, "--literal-pathspecs", "add", "--intent-to-add", ":ü*");
  await Promise.all([rm(join(folder, "gone")), chmod(join(folder, "-x"), 0o755), symlink("a b", join(folder, "link"))]);
  await symlink(join(await createRepository(), "README.md"), join(folder, "out.env"));
  const [status, before] = [await git(folder, "status", "--porcelain"), await fingerprint(folder)];

  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder, copyFiles: [".env", "out.env"] });
  const { id, source, workspace } = await open({ name: "Fix the Login!", source: { repositoryId, includeUncommitted: true } });
  const branch = `diminuendo/fix-the-login-${id.slice(0, 8)}`;
  expect(source).toMatchObject({ state: "ready", ref: "main", branch, message: expect.stringContaining("out.env") });
  expect(await git(workspace, "status", "--porcelain")).toBe(status);
  expect(await git(workspace, "status", "--porcelain", "--ignored")).toBe(`${status}\n!! .env`);
  expect(await readFile(join(workspace, ".git/objects/info/alternates"), "utf8")).toMatch(/^\.\.\//);
  expect(await fingerprint(folder)).toEqual(before);

  await git(folder, "commit", "-m", "Newer");
  const script =
    "git fetch -q origin; git log -1 --format=%s origin/main; git branch --show-current; git show ':a b'; git config user.name";
  expect(await shell(id, script)).toBe(`Newer\n${branch}\nstaged\nGrace "G" Hopper`);
});

test("a clone ignores what its folder ignores, and has the folder's tracked hooks", async () => {
  const { gateway, open } = await startClones();
  const folder = await createRepository({ "my hooks/pre-commit": "" });
  await writeFile(join(folder, "../ignore"), "*.swp\r\n*.local");
  await writeFile(join(folder, ".git/info/exclude"), "!kept.local\nnotes/\n");
  await git(folder, "config", "core.excludesFile", join(folder, "../ignore"));
  await git(folder, "config", "core.hooksPath", join(folder, "my hooks"));
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder });
  const { workspace } = await open({ source: { repositoryId } });
  expect(await git(workspace, "check-ignore", "a.swp", "a.local", "kept.local", "notes/a", "a")).toBe("a.swp\na.local\nnotes/a");
  expect(await git(workspace, "config", "core.hooksPath")).toBe("my hooks");
});

test("a source that cannot be used is rejected, and that of a project is the default", async () => {
  const { gateway, open } = await startClones();
  const folder = await createRepository();
  await git(folder, "tag", "-a", "-m", "One", "v1");
  await commitFiles(folder, { later: "" });
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder });
  const remote = await registerRepository(gateway, { kind: "git", location: await (await GitServer.start()).add("acme/site") });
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
  expect((await open({ source: { repositoryId: remote.id } })).source).toMatchObject({ state: "ready", ref: "main" });
});

test("the set-up command runs once before the first turn, also if it fails, and its files are not the turn's", async () => {
  const { gateway, client, open } = await startClones();
  const setupCommand = "echo run >> runs; seq 100000; exit 3";
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: await createRepository(), setupCommand });
  const { id } = await open({ source: { repositoryId } });
  await client.join(id);
  await client.runTurn(id, "true");
  const output = client.heard.flatMap((event) => (event.type === "process.output" ? [event.data] : [])).join("");
  expect(output).toMatch(/^1\n2\n[\d\n]+\[\d+ characters of output omitted\][\d\n]+\n100000\n$/);
  expect(client.heard.filter(({ type }) => type === "process.exited" || type === "file_changed")).toMatchObject([{ exitCode: 3 }]);
  await gateway.request("POST", `/api/v1/sessions/${id}/archive`);
  await gateway.request("POST", `/api/v1/sessions/${id}/unarchive`);
  await client.runTurn(id, "true");
  expect(client.heard.filter(({ type }) => type === "process.started")).toHaveLength(1);
});

test("a stop ends the set-up command, and the next turn runs it again", async () => {
  const { gateway, client, open, shell } = await startClones();
  const setupCommand = "test -e begun && echo done > result || { touch begun; echo waiting; sleep 600; }";
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: await createRepository(), setupCommand });
  const { id } = await open({ source: { repositoryId } });
  await client.join(id);
  await client.request({ type: "run_turn", sessionId: id, text: "true" }, "ack");
  await client.next("process.output");
  await client.request({ type: "stop_turn", sessionId: id }, "ack");
  expect(await client.next("process.exited")).toMatchObject({ exitCode: null, message: expect.stringContaining("stopped") });
  expect(await shell(id, "cat result")).toBe("done");
});

test("an empty repository, submodules and files of Git LFS come from the folder", async () => {
  const { gateway, client, open, shell } = await startClones();
  const folder = await createRepository();
  await git(folder, "update-ref", "-d", "HEAD");
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder });
  expect(await git((await open({ source: { repositoryId, includeUncommitted: true } })).workspace, "status", "-s")).toBe("A  README.md");

  const library = await createRepository({ "lib.txt": "library\n" });
  for (const path of ["vendor/a lib", "absent"]) await git(folder, "-c", "protocol.file.allow=always", "submodule", "add", library, path);
  const hasLfs = await git(folder, "lfs", "install", "--local").then(Boolean, () => false);
  await commitFiles(folder, { ".gitattributes": hasLfs ? "*.bin filter=lfs -text\n" : "", "a.bin": "large\n" });
  await git(folder, "submodule", "deinit", "absent");
  const { id, source } = await open({ source: { repositoryId } });
  expect(source?.message).toMatch(/^The submodule absent is empty\. It is not checked out[^.]+\.$/);
  expect(await shell(id, "cat vendor/*/lib.txt a.bin; git status -s; touch a.bin")).toBe("library\nlarge");
  const checkpoint = client.heard.findLast((event) => event.type === "checkpoint.created");
  expect(checkpoint?.tree).toBe(await git(folder, "rev-parse", "HEAD^{tree}"));

  await shell(id, "echo changed > a.bin");
  const turnId = client.heard.findLast((event) => event.type === "turn_started")?.turnId;
  expect((await gateway.request("POST", `/api/v1/sessions/${id}/rewind`, { body: { turnId } })).status).toBe(202);
  const fork = (await (await gateway.request("POST", `/api/v1/sessions/${id}/fork`, { body: {} })).json()) as { id: string };
  for (const one of [id, fork.id]) expect(await shell(one, "cat vendor/*/lib.txt a.bin; git status -s")).toBe("library\nlarge");
});

test.skipIf(spawnSync("git", ["lfs", "version"]).status !== 0)("a fork and a rewind have the LFS content of an agent", async () => {
  const { gateway, client, open, shell } = await startClones();
  const folder = await createRepository();
  await git(folder, "lfs", "install", "--local");
  await commitFiles(folder, { ".gitattributes": "*.bin filter=lfs -text\n", "a.bin": "base\n" });
  const { id } = await open({ source: { repositoryId: (await registerRepository(gateway, { kind: "folder", location: folder })).id } });
  await shell(id, "echo committed > b.bin; git add b.bin; git commit -qm B; echo untracked > c.bin");
  const fork = (await (await gateway.request("POST", `/api/v1/sessions/${id}/fork`, { body: {} })).json()) as { id: string };
  await shell(id, "rm -rf .git *.bin");
  const turnId = client.heard.findLast((event) => event.type === "turn_started")?.turnId;
  expect((await gateway.request("POST", `/api/v1/sessions/${id}/rewind`, { body: { turnId } })).status).toBe(202);
  const state = "cat *.bin; git status -s; git cat-file --filters HEAD:b.bin";
  for (const one of [id, fork.id]) expect(await shell(one, state)).toBe("base\ncommitted\nuntracked\n?? c.bin\ncommitted");
});
