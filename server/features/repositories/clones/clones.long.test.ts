import { appendFile, chmod, mkdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { commitFiles, createRepository, GitServer, git, registerRepository } from "../../../test/fixtures/git-repository.ts";
import { fingerprint, startClones } from "./testing/test-clones.ts";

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
  expect(await shell(id, script)).toBe(`Newer\n${branch}\nstaged\nGrace "G" Hopper`);
});

test.each([".git/hooks", ".husky/_"])("a session reports that it lacks the untracked hooks in %s", async (hooks) => {
  const { gateway, open } = await startClones();
  const folder = await createRepository({ ".husky/pre-commit": "exit 1\n" });
  if (hooks !== ".git/hooks") await git(folder, "config", "core.hooksPath", hooks);
  await mkdir(join(folder, hooks), { recursive: true });
  await writeFile(join(folder, hooks, "pre-commit"), "exit 1\n", { mode: 0o755 });
  await writeFile(join(folder, hooks, "commit-msg"), "exit 1\n");
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder });
  const { source } = await open({ source: { repositoryId } });
  expect(source?.message).toBe("Commits of this session skip the folder's untracked hooks: pre-commit. A set-up command can install them.");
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
