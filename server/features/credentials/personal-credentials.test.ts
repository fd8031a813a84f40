import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Session } from "../../../generated/gateway/types.ts";
import { personalCredentialNames } from "../../agents/entry-secrets.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { MemoryFile } from "../../sessions/agent/agent-files.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { claudeLog, LOGIN_FIX } from "../import-export/testing/agent-logs.ts";
import { TransferClient } from "../import-export/testing/transfer-client.ts";

const [ADA, BOB] = ["acme~ada", "acme~bob"];

/** Returns a tenant with the owner `ada` and the member `bob`, whose agent needs the credential `TOKEN`. */
async function open() {
  const agents = new ScriptedAgents(["TOKEN"]);
  const gateway = await useGateway({ catalogue: agents.catalogue, withTokens: true });
  const call = (token: string, method: string, path: string, body?: object) => gateway.request(method, `/api/v1/${path}`, { token, body });
  const json = async <Body>(...request: Parameters<typeof call>) => (await (await call(...request)).json()) as Body;
  for (const token of [ADA, BOB]) await call(token, "GET", "me");
  const create = (token: string) => json<Session>(token, "POST", "sessions", { agentType: "scripted" });
  /** Runs a turn, and returns the value that its agent has. */
  const usedValue = async (token: string, sessionId: string) => {
    const client = await gateway.connect(token);
    await client.join(sessionId);
    const ended = client.runTurn(sessionId, "go");
    (await agents.next()).complete();
    await ended;
    return agents.context?.launchSettings.environment["TOKEN"];
  };
  const store = (token: string, value: string) => call(token, "PUT", "me/credentials/TOKEN", { value });
  const storeForTenant = () => call(ADA, "PUT", "credentials/TOKEN", { value: "of-the-tenant" });
  return { gateway, call, json, create, usedValue, store, storeForTenant };
}

test("a personal credential precedes that of the tenant in its owner's sessions, and changes apply from the next turn", async () => {
  const { call, json, create, usedValue, store, storeForTenant } = await open();
  await storeForTenant();
  const { id, isPersonal } = await create(BOB);
  expect([isPersonal, await usedValue(BOB, id)]).toEqual([undefined, "of-the-tenant"]);
  await store(BOB, "first-of-bob");
  expect(await usedValue(BOB, id)).toBe("first-of-bob");
  expect(await json(ADA, "GET", `sessions/${id}`)).toMatchObject({ isPersonal: true });
  await store(BOB, "second-of-bob");
  expect(await usedValue(BOB, id)).toBe("second-of-bob");
  expect(await usedValue(ADA, (await create(ADA)).id)).toBe("of-the-tenant");
  await call(BOB, "DELETE", "me/credentials/TOKEN");
  expect(await usedValue(BOB, id)).toBe("of-the-tenant");
});

test("neither an owner nor the creator's API key can direct a personal session, and a fork uses nothing of its creator", async () => {
  const { call, json, create, usedValue, store, storeForTenant } = await open();
  await storeForTenant();
  await store(BOB, "of-bob");
  const { id } = await create(BOB);
  const { key } = await json<{ key: string }>(BOB, "POST", "api-keys", {
    name: "ci",
    permissions: ["session:create", "session:read", "session:write", "session:steer"],
  });
  const requests = [
    ["POST", "turns", { text: "go" }],
    ["POST", "steer", { content: "go" }],
    ["POST", "rewind", { turnId: id }],
    ["PATCH", "settings", { modeId: "auto" }],
    ["PUT", "mcp-servers/tool", { command: "env" }],
    ["PUT", "files/raw?path=AGENTS.md", {}],
  ] as const;
  for (const token of [ADA, key]) {
    for (const [method, path, body] of requests) {
      expect(await (await call(token, method, `sessions/${id}/${path}`, body)).text(), path).toMatch(/Fork the session/);
    }
    const fork = await json<Session>(token, "POST", `sessions/${id}/fork`, {});
    expect([fork.isPersonal, await usedValue(ADA, fork.id)]).toEqual([undefined, "of-the-tenant"]);
  }
  expect(await json(BOB, "POST", `sessions/${id}/fork`, {})).toMatchObject({ isPersonal: true });
});

test("only its creator's fork of a personal session may continue from the files of its agent", async () => {
  const { gateway, json, create, usedValue, store, storeForTenant } = await open();
  await Promise.all([storeForTenant(), store(BOB, "of-bob")]);
  const { id } = await create(BOB);
  await usedValue(BOB, id);
  const memoryOf = (sessionId: string) => new MemoryFile(new Layout(gateway.dataDir), sessionId);
  await memoryOf(id).write(JSON.stringify({ acpSessionId: "of-bob", revision: "1" }));
  const inherited = async (token: string) => memoryOf((await json<Session>(token, "POST", `sessions/${id}/fork`, {})).id).ofOriginal();
  expect([await inherited(ADA), await inherited(BOB)]).toEqual([null, expect.stringContaining("of-bob")]);
});

test("a session that somebody else has directed never receives a personal credential", async () => {
  const { create, usedValue, store, storeForTenant } = await open();
  await storeForTenant();
  const { id } = await create(BOB);
  await usedValue(ADA, id);
  await store(BOB, "of-bob");
  expect(await usedValue(BOB, id)).toBe("of-the-tenant");
});

test("an imported log uses personal credentials only for the person who imported it, and its archive uses none", async () => {
  const { gateway, json, usedValue, store, storeForTenant } = await open();
  await Promise.all([storeForTenant(), store(BOB, "of-bob"), store(ADA, "of-ada")]);
  const imported = async (token: string, content: Buffer | string = claudeLog(LOGIN_FIX)) => {
    const { report } = await new TransferClient(gateway, token).import(content, {
      agentType: "scripted",
      visibility: "tenant",
      copyExisting: true,
    });
    return report?.sessionIds[0] ?? "";
  };
  const ada = new TransferClient(gateway, ADA);
  const own = await imported(BOB);
  expect(await usedValue(BOB, own)).toBe("of-bob");
  expect(await ada.refusal("POST", `sessions/${own}/turns`, { text: "go" })).toBe("FORBIDDEN");

  const copy = await imported(ADA, (await ada.export({ what: "session", sessionId: own })).archive);
  expect(await ada.call("GET", `sessions/${copy}`)).toMatchObject({ createdBy: "bob" });
  expect(await usedValue(BOB, copy)).toBe("of-the-tenant");

  const directed = await imported(BOB);
  expect([await usedValue(ADA, directed), await usedValue(BOB, directed)]).toEqual(["of-the-tenant", "of-the-tenant"]);
  const permissions = ["session:create", "session:read", "file:read", "file:write"];
  const { key } = await json<{ key: string }>(BOB, "POST", "api-keys", { name: "ci", permissions });
  expect(await usedValue(BOB, await imported(key))).toBe("of-the-tenant");
});

test("the list of agents and their checks use the credentials of the caller", async () => {
  const { json, store } = await open();
  await store(BOB, "of-bob");
  const stateOf = async (token: string) => {
    const { items } = await json<{ items: { agentType: string; problem?: string }[] }>(token, "GET", "agents");
    const { ready } = await json<{ ready: boolean }>(token, "POST", "agents/scripted/check");
    return [items.find(({ agentType }) => agentType === "scripted")?.problem, ready];
  };
  expect(await stateOf(BOB)).toEqual([undefined, true]);
  expect(await stateOf(ADA)).toEqual([expect.stringContaining("TOKEN is missing"), false]);
});

test("the number of a member's credentials is limited, and they end with the membership", async () => {
  const { gateway, call, json, store } = await open();
  await store(BOB, "of-bob");
  for (let count = 1; count < LIMITS.personalCredentials; count++) await call(BOB, "PUT", `me/credentials/N${count}`, { value: "any" });
  expect((await call(BOB, "PUT", "me/credentials/MORE", { value: "any" })).status).toBe(400);
  expect((await store(BOB, "replaced")).status).toBe(200);
  const owner = await gateway.connect(ADA);
  await owner.ask({ type: "manage_members", action: "remove", userId: "bob" });
  await owner.ask({ type: "manage_members", action: "add", userId: "bob", role: "member" });
  expect(await json(BOB, "GET", "me/credentials")).toMatchObject({ items: [] });
});

test("members can replace the keys of an entry, but not its other variables or the address that receives a key", () => {
  const variables = {
    credentials: ["GITLAB_TOKEN", "OPENAI_BASE_URL"],
    passEnv: ["OPENAI_API_KEY", "LD_PRELOAD"],
    env: { GEMINI_API_KEY: "key" },
  };
  expect(personalCredentialNames({ runtime: "acp", command: "agent", ...variables })).toEqual([
    "GITLAB_TOKEN",
    "OPENAI_API_KEY",
    "GEMINI_API_KEY",
  ]);
});
