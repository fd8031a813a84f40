import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { pack } from "tar-stream";
import { expect, test } from "vitest";
import { commitFiles, createRepository, git, shellAgents } from "../../test/fixtures/git-repository.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { zipOf } from "../skills/testing/skill-uploads.ts";
import { matchingRepository } from "./matching-repository.ts";
import { assistant, claudeLog, LOGIN_FIX, toolUse, user } from "./testing/agent-logs.ts";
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
