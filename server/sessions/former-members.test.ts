import { expect, test } from "vitest";
import type { Holding } from "../../generated/gateway/types.ts";
import { ScriptedAgents } from "../agents/testing/scripted-agents.ts";
import { apiOf } from "../features/tenants/testing/test-tenants.ts";
import { changeRows, registryPath } from "../test/fixtures/disk-state.ts";
import { engine } from "../test/fixtures/engine.ts";
import { startTestGateway } from "../test/fixtures/test-gateway.ts";

/** Only SQLite has a file in which a test can do what an earlier version did. */
const WAYS = engine.isPostgres ? ["this version"] : ["this version", "an earlier version"];
const SERVER = { url: "http://127.0.0.1:1/mcp" };

/** Starts a tenant with the owner Ada, the admin Bob and the member Mia. */
async function start() {
  const options = { withTokens: true, catalogue: new ScriptedAgents().catalogue, config: { webhookNetworks: ["127.0.0.1"] } };
  let gateway = await startTestGateway(options);
  const as = (name: string) => (method: string, path: string, body?: object) => apiOf(gateway.url, `acme~${name}`)(method, path, body);
  const [ada, bob, mia] = [as("ada"), as("bob"), as("mia")];
  for (const api of [ada, bob, mia]) await api("GET", "me");
  await ada("PATCH", "members/bob", { role: "admin" });
  const holdings = async () => (await ada("GET", "members/bob/holdings")).body.items.map(({ kind }: Holding) => kind);
  const removeAndAdd = async (way: string) => {
    if (way === "this version") expect((await ada("DELETE", "members/bob")).status).toBe(204);
    else {
      await gateway.close();
      const registry = registryPath(gateway.dataDir, "acme");
      changeRows(registry, "UPDATE members SET removed = 1 WHERE user_id = 'bob'");
      changeRows(registry, `UPDATE mcp_servers SET summary = replace(summary, ',"addedBy":"bob"', '')`);
      gateway = await startTestGateway({ ...options, dataDir: gateway.dataDir });
    }
    expect((await ada("POST", "members", { userId: "bob", role: "admin" })).status).toBe(201);
  };
  return { ada, bob, mia, holdings, removeAndAdd };
}

test.each(WAYS)("a member whom %s has removed does not get private sessions back, and others keep them", async (way) => {
  const { ada, bob, mia, holdings, removeAndAdd } = await start();
  const create = async (api: typeof bob, visibility: string, invited: string) => {
    const path = `sessions/${(await api("POST", "sessions", { agentType: "scripted", visibility })).body.id}`;
    expect((await api("PUT", `${path}/members/${invited}`)).status).toBe(200);
    return path;
  };
  const [own, invited, shared] = [
    await create(bob, "private", "mia"),
    await create(mia, "private", "bob"),
    await create(mia, "tenant", "bob"),
  ];
  const statuses = (api: typeof bob) => Promise.all([own, invited, shared].map(async (path) => (await api("GET", path)).status));
  expect(await holdings()).toEqual(["privateSession", "privateSession"]);

  await removeAndAdd(way);
  expect([await statuses(bob), await statuses(mia), await holdings()]).toEqual([[404, 404, 200], [200, 200, 200], []]);
  expect((await bob("GET", "sessions")).body.items).toHaveLength(1);
  await mia("PATCH", shared, { visibility: "private" });
  expect((await ada("POST", `private-${own}/open`)).body).toMatchObject({ createdBy: "bob", members: ["mia", "ada"] });
  await ada("PUT", `${own}/members/bob`);
  expect(await statuses(bob)).toEqual([200, 404, 404]);
});

test.each(WAYS)(
  "a removal by %s: only a removal deletes the MCP servers that the member has written last, never an upgrade",
  async (way) => {
    const { ada, bob, holdings, removeAndAdd } = await start();
    const session = `sessions/${(await ada("POST", "sessions", { agentType: "scripted" })).body.id}`;
    const lists = ["mcp-servers", "agents/scripted/mcp-servers", `${session}/mcp-servers`];
    for (const [index, list] of lists.entries()) {
      for (const name of ["his", "adopted"])
        expect((await bob("PUT", `${list}/${name}${index}`, SERVER)).body).toMatchObject({ name: name + index });
      await ada("PUT", `${list}/adopted${index}`, SERVER);
    }
    expect(await holdings()).toEqual(Array(3).fill("mcpServer"));
    await removeAndAdd(way);
    const left = await Promise.all(lists.map(async (list) => (await ada("GET", list)).body.items));
    expect(JSON.stringify(left).includes('"his')).toBe(way === "an earlier version");
    await removeAndAdd("this version");
    const last = await Promise.all(lists.map(async (list) => (await ada("GET", list)).body.items));
    expect(last).toMatchObject([[{ name: "adopted0" }], [{ name: "adopted1" }], [{ name: "adopted1" }, { name: "adopted2" }]]);
    expect(JSON.stringify(left)).not.toContain("addedBy");
  },
);
