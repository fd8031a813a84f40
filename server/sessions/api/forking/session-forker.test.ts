import { statSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Fork, Session } from "../../../../generated/gateway/types.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { commitFiles, createRepository, registerRepository } from "../../../test/fixtures/git-repository.ts";
import { MemoryFile } from "../../agent/agent-files.ts";
import { FIRST_COMMIT, GitWork, sh } from "../../restoring/testing/git-work.ts";
import { startClone } from "./testing/cloned-session.ts";

/** @param script prepares the workspace of the original */
async function begin(script: string) {
  const session = await GitWork.begin(script);
  const { gateway, client, sessionId } = session.work;
  const layout = new Layout(gateway.dataDir);
  const request = (body: Fork) => gateway.request("POST", `/api/v1/sessions/${sessionId}/fork`, { body });
  const fork = async (body: Fork) => {
    const response = await request(body);
    expect(response.status).toBe(201);
    return ((await response.json()) as Session).id;
  };
  return { session, gateway, sessionId, layout, request, fork, lastSeq: () => client.eventsOf(sessionId).at(-1)?.seq ?? 0 };
}

test("private files and folders stay private in a fork, also if they were opened after its event", async () => {
  const { session, layout, fork, lastSeq } = await begin(
    "mkdir keys; echo k | tee keys/a key opened; chmod 700 keys; chmod 600 key opened",
  );
  await session.turn("true");
  const seq = lastSeq();
  await session.turn("echo public > opened; chmod 644 opened");
  const workspace = layout.workspace(await fork({ seq }));
  expect(["keys", "key", "opened"].map((path) => statSync(join(workspace, path)).mode & 0o777)).toEqual([0o700, 0o600, 0o600]);
});

test("a fork keeps read-only and world-writable files as they are", async () => {
  const { session, layout, fork } = await begin(FIRST_COMMIT);
  await session.turn("chmod 444 a; chmod 666 d/b; echo x > tool; chmod 555 tool");
  const workspace = layout.workspace(await fork({}));
  expect(["a", "d/b", "tool"].map((path) => statSync(join(workspace, path)).mode & 0o777)).toEqual([0o444, 0o666, 0o555]);
});

test("a fork has the ignored files and the edits that git hides, and they stay out of its commits", async () => {
  const { session, layout, fork } = await begin(FIRST_COMMIT);
  await session.turn(`git update-index --assume-unchanged a; git update-index --skip-worktree d/b
    mkdir -p .git/info; echo own >> .git/info/exclude; echo local | tee a d/b own`);
  const state = sh(layout.workspace(await fork({})), "cat a d/b own .env; git add -A; git status --porcelain");
  expect(state).toBe("local\nlocal\nlocal\nsecret\n");
});

test("a fork warns if git cannot read what has changed since the last turn", async () => {
  const { session, fork } = await begin(FIRST_COMMIT);
  await session.turn("true");
  sh(session.workspace, "echo later > a; git commit -qam Later; echo damaged > .git/index");
  const { client, agents } = session.work;
  const id = await fork({});
  await client.join(id);
  const ended = client.runTurn(id, "Go");
  (await agents.next()).complete();
  await ended;
  const notices = client.eventsOf(id).filter(({ type }) => type === "agent.notice");
  expect(notices).toMatchObject([{ severity: "warning", title: expect.stringContaining("may lack the commits and edits") }]);
});

test("the agent of a fork does not continue from a session that has later turns", async () => {
  const { session, sessionId, layout, fork, lastSeq } = await begin("true");
  await session.turn("true");
  const seq = lastSeq();
  await session.turn("true");
  await new MemoryFile(layout, sessionId).write(JSON.stringify({ acpSessionId: "both-turns", revision: "1" }));
  const inherited = async (body: Fork) => new MemoryFile(layout, await fork(body)).ofOriginal();
  expect([await inherited({ seq }), await inherited({})]).toEqual([null, expect.stringContaining("both-turns")]);
});

test("a session that has files cannot be forked into a repository", async () => {
  const { gateway, request } = await begin("echo own > a");
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: await createRepository({ a: "other\n" }) });
  expect(await (await request({ source: { repositoryId } })).text()).toContain("requires a session whose workspace is empty");
});

test("a fork of a session that is being cloned has its uncommitted files", async () => {
  const { location, repositoryId, joined, fork } = await startClone({ "a.txt": "a\n" });
  await writeFile(join(location, "a.txt"), "uncommitted\n");
  const { id, source } = await joined("sessions", { agentType: "echo", source: { repositoryId, includeUncommitted: true } });
  expect(source?.state).toBe("cloning");
  expect(await (await fork({ agentType: "shell" }, id)).shell("cat a.txt")).toBe("uncommitted");
});

test("a fork at an event without a checkpoint does not revert newer commits of the origin", async () => {
  const { gateway, location, original, fork, lastSeq } = await startClone({ "a.txt": "a\n", "login.js": "unsafe\n" });
  await original.shell("echo own >> a.txt");
  const seq = lastSeq();
  await commitFiles(location, { "login.js": "safe\n", "login.test.js": "test\n" }, "Fix");
  await original.shell("git pull -q --ff-only origin main");
  // A session of an older version has no checkpoints.
  await rm(join(gateway.dataDir, "sessions", original.id, "checkpoints", "refs", "checkpoints"), { recursive: true });
  await original.shell("echo later > later.txt");
  expect(await (await fork({ seq })).shell("git status --porcelain; git log --format=%s")).toBe(" M a.txt\nFirst commit");
});

test("the set-up of a fork keeps the files that the agent or an editor has changed since the original's set-up", async () => {
  const { gateway, repositoryId, joined, fork } = await startClone({ ".gitignore": ".env*\n" });
  const setupCommand = "pwd | tee .env .env.local .env.path";
  await gateway.request("PATCH", `/api/v1/repositories/${repositoryId}`, { body: { setupCommand } });
  const original = await joined("sessions", { agentType: "shell", source: { repositoryId } });
  await original.shell("echo agent > .env");
  await writeFile(join(new Layout(gateway.dataDir).workspace(original.id), ".env.local"), "editor\n");
  const { id, shell } = await fork({}, original.id);
  expect((await shell("cat .env .env.local .env.path")).split("\n")).toEqual(["agent", "editor", expect.stringContaining(id)]);
});
