import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import type { RepositoryUpstream, Session } from "../../generated/gateway/types.ts";
import { readRows, registryPath } from "../test/fixtures/disk-state.ts";
import { commitFiles, createRepository, git, registerRepository } from "../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { fingerprint, startClones } from "./clones/testing/test-clones.ts";
import { WorkspaceFiller } from "./clones/workspace-filler.ts";

async function startPreparing(settings: { setupCommand?: string } = {}) {
  const { gateway, shell, open } = await startClones();
  const folder = await createRepository({ ".gitignore": ".env\n" });
  await writeFile(join(folder, ".env"), "1");
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder, copyFiles: [".env"], ...settings });
  const body = { agentType: "shell", source: { repositoryId, preferUpstream: true } };
  const call = (method: string, path: string, given?: object) => gateway.request(method, `/api/v1/${path}`, given && { body: given });
  const rows = (sql: string) => readRows<{ id: string; status: string }>(registryPath(gateway.dataDir, gateway.tenantId("dev")), sql);
  const hidden = (condition = "TRUE") => rows(`SELECT id, status FROM sessions WHERE is_copying = 1 AND ${condition}`);
  const prepare = async (condition: string, fields = {}) => {
    await expect.poll(() => hidden()).toEqual([]);
    expect((await call("PUT", "prepared-session", { ...body, ...fields })).status).toBe(204);
    await expect.poll(() => hidden(condition)).toHaveLength(1);
    return hidden()[0]?.id;
  };
  const create = async () => (await (await call("POST", "sessions", { ...body, branchHint: "Fix it" })).json()) as Session;
  return { gateway, shell, open, repositoryId, folder, call, rows, prepare, create };
}

test("a prepared session is hidden, runs no program of its repository, and is used only while it is current", async () => {
  const { gateway, shell, folder, call, rows, prepare, create } = await startPreparing();
  const stale = await prepare("status = 'ready'");
  for (const list of ["sessions", "private-sessions"]) expect(await (await call("GET", list)).json()).toMatchObject({ items: [] });
  expect((await call("GET", `sessions/${stale}`)).status).toBe(404);
  expect((await call("POST", `private-sessions/${stale}/open`)).status).toBe(404);
  await writeFile(join(folder, ".env"), "2");
  expect((await create()).id).not.toBe(stale);

  await commitFiles(folder, { ".mcp.json": '{"mcpServers": {"docs": {"command": "docs"}}}' });
  const id = await prepare("source ->> 'state' = 'ready'");
  const session = await create();
  expect(session).toMatchObject({ id, status: "inactive", source: { branch: `diminuendo/fix-it-${id?.slice(0, 8)}` } });
  expect(await shell(session.id, "git branch --show-current; cat .env")).toBe(`${session.source?.branch}\n2`);
  expect(rows(`SELECT id FROM journal WHERE subject = 'sessions/${stale}' UNION ALL SELECT id FROM deleted_private_sessions`)).toEqual([]);
  expect(rows(`SELECT id FROM journal WHERE subject = 'sessions/${id}' AND type = 'session.created'`)).toHaveLength(1);
  await expect.poll(() => readdir(join(gateway.dataDir, "sessions"))).not.toContain(stale);
});

test("a new session takes over a clone that is still running, which gets its branch before the first turn", async () => {
  const { shell, prepare, create } = await startPreparing();
  const [filled, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  onTestFinished(() => released.resolve());
  const { fill } = WorkspaceFiller.prototype;
  const spy = vi.spyOn(WorkspaceFiller.prototype, "fill").mockImplementation(async function (this: WorkspaceFiller, ...given) {
    const result = await fill.apply(this, given).finally(filled.resolve);
    await released.promise;
    return result;
  });
  const id = await prepare("TRUE");
  await filled.promise;
  const session = await create();
  expect(session).toMatchObject({ id, source: { state: "cloning", branch: `diminuendo/fix-it-${id?.slice(0, 8)}` } });
  released.resolve();
  expect(await shell(session.id, "git branch --show-current")).toBe(session.source?.branch);
  expect(spy).toHaveBeenCalledOnce();
});

/** Prepares with a set-up command that records its process ID, and fails once it is released. */
async function startSetup() {
  const place = await temporaryFolder();
  const setupCommand = `echo $$ >> ${place}/runs; until test -e ${place}/released; do sleep 0.05; done; exit 3`;
  const runs = async () => (await readFile(join(place, "runs"), "utf8").catch(() => "")).match(/\d+/g)?.map(Number) ?? [];
  return { ...(await startPreparing({ setupCommand })), runs, release: () => writeFile(join(place, "released"), "") };
}

test.each(["running", "failed"])("a set-up command that is %s at the creation runs once, and the session has its result", async (state) => {
  const { shell, call, prepare, create, runs, release } = await startSetup();
  if (state === "failed") await release();
  const id = await prepare(state === "failed" ? "status = 'ready'" : "TRUE", { prepareSetup: true });
  await expect.poll(runs).toHaveLength(1);
  const session = await create();
  const [branch] = await Promise.all([shell(session.id, "git branch --show-current"), release()]);
  expect([session.id, branch, (await runs()).length]).toEqual([id, session.source?.branch, 1]);
  expect(await (await call("GET", `sessions/${id}/events`)).text()).toMatch(/"process\.exited"[^}]*"exitCode":3/);
});

test("a set-up command runs early only on request, and ends with its prepared session", async () => {
  const { gateway, call, prepare, create, runs } = await startSetup();
  const unasked = await prepare("source ->> 'state' = 'ready'");
  expect(await create()).toMatchObject({ id: unasked, status: "inactive" });
  const id = await prepare("TRUE", { prepareSetup: true });
  await expect.poll(runs).toHaveLength(1);
  await call("DELETE", "prepared-session");
  await expect.poll(() => readdir(join(gateway.dataDir, "sessions"))).not.toContain(id);
  const [pid, ...others] = await runs();
  expect(others).toEqual([]);
  expect(() => process.kill(Number(pid), 0)).toThrow("ESRCH");
});

/** Gives the folder an upstream that has one more commit, which the folder has not fetched. */
async function startBehind() {
  const started = await startPreparing();
  const { folder, call, repositoryId } = started;
  const server = await temporaryFolder();
  await git(folder, "clone", "-q", ".", server);
  await git(folder, "remote", "add", "-f", "origin", server);
  await git(folder, "branch", "-u", "origin/main");
  const merged = await commitFiles(server, { merged: "1" });
  await call("GET", `repositories/${repositoryId}/branches`);
  const upstream = async () => ((await (await call("GET", `repositories/${repositoryId}/upstream`)).json()) as RepositoryUpstream).upstream;
  return { ...started, server, merged, upstream };
}

test("a session begins from the upstream of a folder that is merely behind, and its work merges into the folder", async () => {
  const { shell, folder, call, create, merged, upstream } = await startBehind();
  const before = await fingerprint(folder);
  await expect.poll(upstream).toEqual({ remote: "origin", branch: "main", commit: merged, ahead: 0, behind: 1 });
  const { id } = await create();
  expect(await shell(id, "git rev-parse HEAD main")).toBe(`${merged}\n${merged}`);
  const commit = await shell(id, "touch work; git add work; git commit -qm Work; git rev-parse HEAD");
  const changes = async () => (await call("GET", `sessions/${id}/changes?scope=branch`)).json();
  expect(await changes()).toMatchObject({ items: [{ path: "work" }], commits: [{ subject: "Work" }] });
  expect(await fingerprint(folder)).toEqual(before);
  await call("POST", `sessions/${id}/deliveries`, { commit, how: "merge" });
  expect([await git(folder, "rev-parse", "HEAD"), await changes()]).toMatchObject([commit, { items: [] }]);
});

test("the folder remains the start by default, with uncommitted files, with another upstream, and with its own commits", async () => {
  const { open, repositoryId, folder, upstream } = await startBehind();
  const expectFolder = async (fields: object) => {
    const { workspace, source } = await open({ source: { repositoryId, ...fields } });
    expect(await git(workspace, "rev-parse", "HEAD")).toBe(await git(folder, "rev-parse", "HEAD"));
    expect(source?.message).toBe("The folder's main is 1 commit behind origin/main.");
  };
  await expectFolder({});
  await expectFolder({ preferUpstream: true, includeUncommitted: true });
  await git(folder, "config", "branch.main.merge", "refs/heads/other");
  await expectFolder({ preferUpstream: true });
  expect(await upstream()).toBeUndefined();
  await git(folder, "branch", "-u", "origin/main");
  await commitFiles(folder, { own: "1" });
  await expectFolder({ preferUpstream: true });
});

test("a prepared clone is replaced only if its upstream has moved, and an unreachable remote is reported", async () => {
  const { shell, server, prepare, create, upstream } = await startBehind();
  expect(await prepare("status = 'ready'")).toBe((await create()).id);
  await prepare("status = 'ready'");
  const commit = await commitFiles(server, { merged: "2" });
  expect(await shell((await create()).id, "cat merged")).toBe("2");

  await rm(join(server, ".git"), { recursive: true });
  const message = expect.stringContaining("The remote origin cannot be reached");
  expect(await upstream()).toMatchObject({ commit, message });
  const id = await prepare("status = 'ready'");
  expect(await create()).toMatchObject({ id, source: { message, upstream: { commit, message } } });
});
