import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { AcpAgent, AgentSignIn } from "../../../../generated/gateway/types.ts";
import { signInAgentEntry } from "../../../agents/acp/testing/start-test-agent.ts";
import { AgentCatalogue } from "../../../agents/catalogue.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";

const [ADA, BOB, EVE] = ["acme~ada", "acme~bob", "other~eve"];

/** Defines the tests of stored sign-ins, for gateways with a value of `SANDBOX`. */
export function testStoredSignIns(sandbox: "off" | "required"): void {
  async function open(fields: Partial<AcpAgent> = {}) {
    const catalogue = new AgentCatalogue({ agent: { ...signInAgentEntry(), outlivesGateway: false, ...fields } });
    const gateway = await startTestGateway({ catalogue, withTokens: true, env: { SANDBOX: sandbox }, config: { operators: ["ada"] } });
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
    return { gateway, call, signIn, session, layout: new Layout(gateway.dataDir) };
  }

  test("a member's sign-in serves only their sessions, before that of the gateway, which serves all tenants", async () => {
    const { call, signIn, session } = await open();
    await signIn(BOB, "me/agent-sign-ins", "right-bob");
    const [ofBob, ofEve] = [await session(BOB), await session(EVE)];
    expect(await ofEve()).toContain("not signed in");
    await signIn(ADA, "agent-sign-ins", "right-all");
    expect(await ofEve()).toContain("right-all");
    expect((await (await call(ADA, "GET", "agents")).text()).includes("shared_sign_in")).toBe(sandbox === "required");
    expect(await ofBob()).toContain('{"code":"right-bob","access_token":"[redacted]"}');
    await call(BOB, "DELETE", "me/signed-in-agents/agent");
    expect(await ofBob()).toContain("right-all");
    await call(ADA, "DELETE", "signed-in-agents/agent");
    expect(await ofEve()).toContain("not signed in");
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
