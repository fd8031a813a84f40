import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../../agents/home/testing/folder-with.ts";
import { startHomeGateway } from "../../test/fixtures/home-gateway.ts";

const KEY = "/api/v1/credentials/OPENAI_API_KEY";
const SIGN_IN = { ".codex/auth.json": '{"access_token":"of the operator"}' };

test("each tenant uses its own key, also beside a folder of the entry, and a running agent gets a replaced one", async () => {
  const named = await folderWith({ "config.toml": "settings;" });
  const entry = { credentials: ["OPENAI_API_KEY"], env: { CODEX_HOME: named } };
  const { gateway, open } = await startHomeGateway(await folderWith(SIGN_IN), { withTokens: true }, entry);
  const store = (token: string, end: string) => gateway.request("PUT", KEY, { token, body: { value: `made-up-key-${end}` } });
  await Promise.all([store("acme~ada", "one"), store("globex~bob", "two")]);
  const [acme, globex] = await Promise.all([open("acme~ada"), open("globex~bob")]);
  const show = "cat $CODEX_HOME/config.toml $CODEX_HOME/auth.json";
  expect([await acme.run(show), await globex.run(show)]).toEqual(["settings;one", "settings;two"]);
  expect(await readdir(named)).toEqual(["config.toml"]);
  await store("acme~ada", "new");
  expect(await acme.run(show)).toBe("settings;new");
  await gateway.request("DELETE", KEY, { token: "acme~ada" });
  expect(await acme.client.runTurn(acme.id, show)).toMatchObject({ code: "AGENT_UNAVAILABLE" });
});

test("a private home has the gateway's tools, passes its conversation to a fork, and loses it by a rewind or a deletion", async () => {
  const home = await folderWith({ ...SIGN_IN, ".gitconfig": "[user]\nname = Ada\n", ".volta/node": "tool\n" });
  const { gateway, layout, open } = await startHomeGateway(home, { withTokens: true });
  const session = await open("acme~ada");
  const first = await session.turn("cat ~/.volta/node ~/.codex/auth.json; git config user.name");
  expect(first.finalText).toBe("tool\nAda\n");
  const forked = await gateway.request("POST", `/api/v1/sessions/${session.id}/fork`, { token: "acme~ada", body: {} });
  const fork = await open("acme~ada", ((await forked.json()) as { id: string }).id);
  expect(await fork.run("cat ~/.codex/sessions/*")).toContain("This conversation was forked");
  const other = await gateway.request("POST", `/api/v1/sessions/${session.id}/fork`, { token: "acme~ada", body: { agentType: "echo" } });
  expect([other.status, existsSync(layout.agentMemory(((await other.json()) as { id: string }).id))]).toEqual([201, false]);
  await session.client.request({ type: "rewind_session", sessionId: session.id, turnId: first.turnId }, "ack");
  await expect.poll(() => readdir(join(layout.home(session.id), ".codex/sessions"))).toEqual([]);
  await fork.delete();
  await expect.poll(() => existsSync(layout.home(fork.id))).toBe(false);
  expect(await readdir(join(home, ".codex"))).toEqual(["auth.json"]);
});

test("the only tenant of an old installation does not get the gateway's home", async () => {
  const [home, dataDir] = await Promise.all([folderWith({ ".own/settings": "kept" }), folderWith({ "sandbox-defaults": "compatible" })]);
  const { open } = await startHomeGateway(home, { withTokens: true, dataDir });
  expect(await (await open("acme~ada")).run("cat ~/.own/settings")).toBe("");
});

test("another member's fork of a personal session does not receive the agent's files, in which a key is not redacted", async () => {
  const { gateway, open } = await startHomeGateway(
    await folderWith(),
    { withTokens: true },
    { env: { OPENAI_API_KEY: "of-the-operator" } },
  );
  await gateway.request("PUT", "/api/v1/me/credentials/OPENAI_API_KEY", { token: "acme~ada", body: { value: "made-up-key-of-ada" } });
  const session = await open("acme~ada");
  await session.run("echo $OPENAI_API_KEY | tee -a ~/.codex/sessions/*");
  const inFork = async (token: string) => {
    const forked = await gateway.request("POST", `/api/v1/sessions/${session.id}/fork`, { token, body: {} });
    return (await open(token, ((await forked.json()) as { id: string }).id)).run("grep -h key-of-ad[a] ~/.codex/sessions/* | wc -l");
  };
  expect([await inFork("acme~bob"), await inFork("acme~ada")]).toEqual(["0", "1"]);
});
