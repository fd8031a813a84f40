import { randomUUID } from "node:crypto";
import { realpath, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { pack } from "tar-stream";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { commitFiles, createRepository, git, shellAgents } from "../../test/fixtures/git-repository.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { zipOf } from "../skills/testing/skill-uploads.ts";
import { matchingRepository } from "./logged-sessions.ts";
import { assistant, claudeLog, LOGIN_FIX, toolUse, user } from "./testing/agent-logs.ts";
import { archiveOf, lines as linesOf, sessionOf } from "./testing/archives.ts";
import { countsOf, TransferClient } from "./testing/transfer-client.ts";

test("a developer imports their history, finds the session that touched a file by its path, and continues it", async () => {
  const gateway = await useGateway({ catalogue: shellAgents() });
  const [ada, socket] = [new TransferClient(gateway), await gateway.connect()];
  const turn = (id: string, text: string) => socket.join(id).then(() => socket.runTurn(id, text));
  const location = await createRepository();
  await git(location, "switch", "-c", "login");
  await commitFiles(location, { "src/auth/cookie.ts": "3600" });
  await git(location, "switch", "-");
  const { id: repositoryId } = await ada.call("POST", "repositories", { kind: "folder", location, name: "site" });
  const history = await zipOf({
    "projects/site/a.jsonl": claudeLog(LOGIN_FIX, { gitBranch: "login" }),
    "projects/shop/b.jsonl": claudeLog([user("Bake a cookie"), assistant("Done.")], { sessionId: "b", cwd: "/shop" }),
  });
  const { report, problems } = await ada.import(history, { agentType: "shell" });
  const [id = "", other = ""] = report?.sessionIds ?? [];
  expect(problems).toEqual([expect.stringContaining("No available repository matches /shop")]);

  const found = async () => JSON.stringify(await ada.call("GET", "search?q=src/auth/cookie.ts"));
  await expect.poll(found).toContain(id);
  expect(await found()).not.toContain(other);
  expect(await turn(id, "cat src/auth/cookie.ts")).toMatchObject({ finalText: expect.stringContaining("3600") });
  const { items } = await ada.call<{ items: { type: string }[] }>("GET", `sessions/${id}/events`);
  expect(items.find(({ type }) => type === "context.restored")).toMatchObject({ how: "retold", messages: 2 });

  await writeFile(join(location, "draft.txt"), "uncommitted");
  const source = { repositoryId, includeUncommitted: true };
  const fork = await ada.call("POST", `sessions/${other}/fork`, { source });
  expect(await turn(fork.id, "cat draft.txt")).toMatchObject({ finalText: expect.stringContaining("uncommitted") });
  expect(await ada.refusal("POST", `sessions/${id}/fork`, { source })).toBe("INVALID_MESSAGE");
});

test("a session of a sibling worktree continues on its branch, also after a rename and beside a missing repository", async () => {
  const gateway = await useGateway({ catalogue: shellAgents() });
  const [ada, socket] = [new TransferClient(gateway), await gateway.connect()];
  const [location, missing, worktree] = [await createRepository(), await createRepository(), join(await temporaryFolder(), "tax work")];
  await git(location, "worktree", "add", "-b", "tax", worktree);
  await commitFiles(worktree, { "src/tax.js": "19 percent" });
  await ada.call("POST", "repositories", { kind: "folder", location: missing, name: "missing" });
  await ada.call("POST", "repositories", { kind: "folder", location, name: "shop" });
  await rm(missing, { recursive: true });
  const log = claudeLog(LOGIN_FIX, { cwd: await realpath(join(worktree, "src")), gitBranch: "former-name" });
  const [id = ""] = (await ada.import(log, { agentType: "shell" })).report?.sessionIds ?? [];
  await socket.join(id);
  expect(await socket.runTurn(id, "cat src/tax.js")).toMatchObject({ finalText: expect.stringContaining("19 percent") });
});

test("sessions are private, each member imports a log once, and they can be exported", async () => {
  const gateway = await useGateway({ withTokens: true });
  const [ada, bob] = [new TransferClient(gateway), new TransferClient(gateway, "acme~bob")];
  const subagent = [user("Look", { parentUuid: null }), assistant("Seen"), toolUse("s", "Bash", { command: "ls" })];
  const lines = [...LOGIN_FIX, ...subagent.map((line) => ({ ...line, isSidechain: true }))];
  await ada.import(claudeLog(lines));
  expect(await bob.sessions()).toEqual([]);
  const again = await ada.import(claudeLog([...lines, user("More")]));
  expect([countsOf(again), again.problems]).toEqual([{ sessions: "1 existing" }, [expect.stringContaining("has continued")]]);
  const copy = await ada.import((await ada.export({ what: "sessions" })).archive, { copyExisting: true, dryRun: true });
  expect([countsOf(copy), copy.problems]).toEqual([{ sessions: "1 done" }, []]);
  await bob.import(claudeLog(lines), { visibility: "tenant" });
  expect((await ada.sessions()).map(({ visibility = "tenant" }) => visibility).sort()).toEqual(["private", "tenant"]);
});

test("an administrator's import of an archive is private if they ask for it", async () => {
  const gateway = await useGateway({ withTokens: true });
  const [ada, bob] = [new TransferClient(gateway), new TransferClient(gateway, "acme~bob")];
  await ada.import(claudeLog(LOGIN_FIX), { visibility: "tenant" });
  await ada.import((await ada.export({ what: "sessions" })).archive, { copyExisting: true, visibility: "private" });
  expect([(await ada.sessions()).length, (await bob.sessions()).length]).toEqual([2, 1]);
});

test("only an owner's import keeps who has created and who sees a session, and no import adds to a hidden one", async () => {
  const gateway = await useGateway({ withTokens: true });
  const [ada, bob, dan] = [new TransferClient(gateway), new TransferClient(gateway, "acme~bob"), new TransferClient(gateway, "acme~dan")];
  await ada.call("PATCH", "settings", { settings: { "sessions.defaultVisibility": "private" } });
  await dan.call("GET", "me");
  await ada.call("PATCH", "members/dan", { role: "admin" });
  const [open, secret] = [randomUUID(), randomUUID()];
  const entries = { ...sessionOf(open, "Open"), ...sessionOf(secret, "Secret") };
  const about = `sessions/${secret}/session.json`;
  entries[about] = JSON.stringify({ ...JSON.parse(String(entries[about])), visibility: "private", members: ["eve"] });
  const seenBy = async (client: TransferClient) =>
    (await client.sessions())
      .map(({ name, createdBy, visibility = "tenant", members = [] }) => [name, createdBy, visibility, ...members].join(" "))
      .sort();
  await ada.import(await archiveOf(entries));
  expect(await seenBy(bob)).toEqual(["Open bob tenant", "Secret bob private eve"]);

  const settings = linesOf(...[open, secret].map((id) => ({ scope: "session", id, key: "a", value: 1 })));
  const { problems } = await dan.import(await archiveOf({ ...entries, "settings.jsonl": settings }));
  expect(problems).toEqual(["error settings.jsonl:2 The session that the setting belongs to was not imported."]);
  await dan.import(await archiveOf(entries), { copyExisting: true });
  expect(await seenBy(dan)).toEqual(["Open bob tenant", "Open dan private", "Secret dan private"]);
});

test("an export tells only managers that it lacks private sessions, names nothing of them, and displaces no archive of others", async () => {
  const config = { webhookNetworks: ["127.0.0.1"], integrationNetworks: ["127.0.0.1"] };
  const gateway = await useGateway({ withTokens: true, catalogue: new ScriptedAgents().catalogue, config });
  const [ada, bob] = [new TransferClient(gateway), new TransferClient(gateway, "acme~bob")];
  const mcpServers = { payroll: { url: `${gateway.url}/health` } };
  await ada.call("POST", "sessions", { agentType: "scripted", visibility: "private", mcpServers });
  const ofBob = await bob.export({ what: "sessions" });
  expect(ofBob.problems).toEqual([]);
  const own = [expect.stringContaining("payroll")];
  expect((await ada.export({ what: "sessions" })).problems).toEqual(own);
  await bob.call("POST", "sessions", { agentType: "echo", visibility: "private" });
  for (let count = 1; count < LIMITS.keptExports; count++) {
    const { problems } = await ada.export({ what: "sessions" });
    expect(problems).toEqual(["warning sessions/ Private sessions of others are not exported: 1.", ...own]);
  }
  expect(await bob.items("files")).toMatchObject([{ id: ofBob.id }]);
});

test("a tar archive is read, and a bad log in it affects no other", async () => {
  const ada = new TransferClient(await useGateway({ withTokens: true }));
  const tar = pack();
  const nested = `${"[".repeat(50_000)}${"]".repeat(50_000)}`;
  tar.entry({ name: "a.jsonl" }, claudeLog([toolUse("t", "Bash", { deep: "HERE" })], { sessionId: "a" }).replace('"HERE"', nested));
  tar.entry({ name: "b.jsonl.gz" }, gzipSync(claudeLog(LOGIN_FIX)).subarray(0, 20));
  tar.entry({ name: "../c.jsonl" }, claudeLog(LOGIN_FIX));
  tar.finalize();
  const archive = await buffer(tar);
  expect(countsOf(await ada.import(gzipSync(archive)))).toEqual({ sessions: "2 done, 1 failed" });
  expect(await ada.import(archive.subarray(0, 2000))).toMatchObject({ state: "failed", error: expect.stringContaining("incomplete") });
});

test.each([
  ["/srv/site/web", "", "site"],
  ["/srv/site2", "", undefined],
  ["C:\\code\\Shop", "", "shop"],
  ["/code/shop/.claude/worktrees/fix", "", "shop"],
  ["/code/other", "git@example.com:acme/shop.git", "shop"],
  ["/code/shop", "git@example.com:rival/shop.git", undefined],
  ["", "", undefined],
])("the folder %j with the remote %j is the repository %s", (folder, remote, name) => {
  const all = [
    { kind: "folder", name: "site", location: "/srv/site" },
    { kind: "git", name: "shop", location: "https://example.com/acme/shop" },
  ] as const;
  expect(matchingRepository(all, { folder, remote })?.name).toBe(name);
});
