import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { AcpAgent, AgentSignIn } from "../../../../generated/gateway/types.ts";
import { signInAgentEntry } from "../../../agents/acp/testing/start-test-agent.ts";
import { AgentCatalogue } from "../../../agents/catalogue.ts";
import { checkSubscriptions } from "../../../app/commands/doctor/check-subscriptions.ts";
import { readConfig } from "../../../core/config/environment.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { ON_DISK } from "../../../core/util/small-files.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { MockSlack } from "../../integrations/slack/testing/mock-slack.ts";
import { answered, connectSlack } from "../../integrations/slack/testing/slack-gateway.ts";
import { joinRoom, trigger } from "../../rooms/testing/rooms-gateway.ts";

const [ADA, BOB, EVE] = ["acme~ada", "acme~bob", "other~eve"];
const NEEDS_KEY = "automations, rooms, integrations, API keys and shared sessions need a key";

/** Defines the tests of stored sign-ins, for gateways with a value of `SANDBOX`. */
export function testStoredSignIns(sandbox: "off" | "required"): void {
  async function open(fields: Partial<AcpAgent> = {}, withTokens = true) {
    const catalogue = new AgentCatalogue({ agent: { ...signInAgentEntry(), outlivesGateway: false, ...fields } });
    const config = { operators: ["ada", "dev-user-001"], integrationNetworks: ["127.0.0.1"] };
    const gateway = await startTestGateway({ catalogue, withTokens, env: { SANDBOX: sandbox }, config });
    const call = (token: string, method: string, path: string, body?: object) =>
      gateway.request(method, `/api/v1/${path}`, { token, body });
    for (const token of [ADA, BOB]) await call(token, "GET", "me");
    const signIn = async (token: string, resource: string, code: string) => {
      const { id } = (await (await call(token, "POST", resource, { agentType: "agent", methodId: "printed" })).json()) as AgentSignIn;
      const read = async () => (await call(token, "GET", `${resource}/${id}`)).json();
      await expect.poll(read).toMatchObject({ needsCode: true });
      await call(token, "POST", `${resource}/${id}/code`, { code });
      await expect.poll(read).toMatchObject({ status: "complete" });
    };
    /** Creates a session. The returned function runs a turn, and returns its answer or its error. */
    const session = async (token: string) => {
      const client = await gateway.connect(token);
      const sessionId = await client.createSession("agent");
      await client.join(sessionId);
      return async () => {
        const end = await client.runTurn(sessionId, "go");
        return end.type === "turn_complete" ? end.finalText : JSON.stringify(end);
      };
    };
    /** Runs a new automation, and returns its run once that has ended. */
    const automation = async (token: string) => {
      const body = { name: "Nightly", agentType: "agent", prompt: "go" };
      const { id } = (await (await call(token, "POST", "automations", body)).json()) as { id: string };
      await call(token, "POST", `automations/${id}/run`);
      const read = async () => (await call(token, "GET", `automations/${id}/runs`)).text();
      await expect.poll(read).toMatch(/"(succeeded|failed)"/);
      return read();
    };
    return { gateway, call, signIn, session, automation, layout: new Layout(gateway.dataDir) };
  }

  test("on a team's server, a sign-in serves only the sessions of its owner, also that of an operator", async () => {
    const { call, signIn, session } = await open();
    await signIn(BOB, "me/agent-sign-ins", "right-bob");
    await signIn(ADA, "agent-sign-ins", "right-ada");
    const [ofAda, ofBob] = [await session(ADA), await session(BOB)];
    expect(await ofAda()).toContain("right-ada");
    expect(await ofBob()).toContain('{"code":"right-bob","access_token":"[redacted]"}');
    for (const token of [EVE, "other~ada"]) expect(await (await session(token))()).toContain("not signed in");
    await call(BOB, "DELETE", "me/signed-in-agents/agent");
    expect(await ofBob()).toContain("not signed in");
    await call(ADA, "DELETE", "signed-in-agents/agent");
    expect(await ofAda()).toContain("not signed in");
  });

  test("there, automations, rooms and integrations need a key, even in the name of a signed-in operator, and doctor lists them", async () => {
    const { gateway, call, signIn, automation } = await open();
    await signIn(ADA, "agent-sign-ins", "right-ada");
    expect(await automation(ADA)).toContain(NEEDS_KEY);
    await call(ADA, "POST", "rooms", { id: "help", name: "Help", agents: [{ agentType: "agent", events: ["ask"], answerEvent: "ask" }] });
    const client = await gateway.connect(ADA);
    await joinRoom(client, "help");
    await trigger(client, "help", "ask", "go");
    await expect.poll(async () => (await call(ADA, "GET", "rooms/help/participants")).text()).toContain(NEEDS_KEY);
    const slack = await MockSlack.start();
    slack.addPerson("UADA", "ada@example.com");
    await connectSlack(gateway, slack, { agentType: "agent" });
    await answered(slack, await slack.say("UADA", "C1", "<@UBOT> go"), NEEDS_KEY);

    if (gateway.cluster !== null) return;
    const agentsFile = join(await temporaryFolder(), "agents.json");
    await ON_DISK.write(agentsFile, JSON.stringify({ agent: { ...signInAgentEntry(), passEnv: ["OPENAI_API_KEY"] } }));
    const config = { ...readConfig({ DATA_DIR: gateway.dataDir }), devMode: false, agentsFile };
    const [finding] = await checkSubscriptions(config, {});
    const names = ['automation "Nightly"', 'integration "slack"', 'room "help"'];
    expect(finding?.message.split("\n    ").slice(1)).toEqual(names.map((name) => `${name} of acme: agent`));
    expect(await checkSubscriptions(config, { OPENAI_API_KEY: "key" })).toEqual([]);
  });

  test("there, a sign-in that was stored for all tenants serves nobody, until its operator claims it", async () => {
    const { gateway, call, session, layout } = await open();
    const keys = gateway.cluster?.storage.files.keys ?? ON_DISK;
    const folder = join((gateway.cluster?.storage.layout ?? layout).signIns, "agent@1");
    await keys.addFolder(folder, new Map([[".sign-in-agent/account.json", '{"code":"right-all"}']]));
    const [ofAda, ofBob] = [await session(ADA), await session(BOB)];
    for (const turn of [ofAda, ofBob, await session(EVE)]) expect(await turn()).toContain("not signed in");
    const listed = async () => ((await (await call(ADA, "GET", "signed-in-agents")).json()) as { items: object[] }).items;
    expect(await listed()).toMatchObject([{ agentType: "agent", isUnused: true }]);
    const claim = async (token: string) => (await call(token, "POST", "signed-in-agents/agent/claim")).status;
    expect([await claim(BOB), await claim(ADA), await claim(ADA)]).toEqual([403, 204, 404]);
    expect(await listed()).toEqual([{ agentType: "agent", signedInAt: expect.any(String) }]);
    expect(await ofAda()).toContain("right-all");
    expect(await ofBob()).toContain("not signed in");
  });

  test("on the developer's own gateway, a stored sign-in also serves automations", async () => {
    const { call, signIn, session, automation } = await open({}, false);
    await signIn(ADA, "agent-sign-ins", "right-dev");
    expect(await (await session(ADA))()).toContain("right-dev");
    expect(await automation(ADA)).toContain('"succeeded"');
    expect((await call(ADA, "POST", "signed-in-agents/agent/claim")).status).toBe(409);
  });

  test("there, signing the gateway out keeps the developer's personal sign-in", async () => {
    const { call, signIn, session } = await open({}, false);
    await signIn(ADA, "me/agent-sign-ins", "right-own");
    expect((await call(ADA, "DELETE", "signed-in-agents/agent")).status).toBe(404);
    expect(await (await session(ADA))()).toContain("right-own");
  });

  test("a member's sign-in replaces the operator's key, is private on disk, and ends with the membership", async () => {
    const { gateway, signIn, session, layout } = await open({ env: { OPENAI_API_KEY: "key-of-the-operator" } });
    await signIn(BOB, "me/agent-sign-ins", "right-bob");
    expect(await (await session(BOB))()).toMatch(/^key: , account: .*right-bob/);
    const folder = layout.personalSignIns("acme", "bob");
    const [name = ""] = await readdir(folder);
    const modes = [folder, join(folder, name, ".sign-in-agent/account.json")].map(async (path) => (await stat(path)).mode & 0o777);
    expect(await Promise.all(modes)).toEqual([0o700, 0o600]);
    await (await gateway.connect(ADA)).ask({ type: "manage_members", action: "remove", userId: "bob" });
    await expect.poll(() => readdir(folder)).toEqual([]);
  });
}
