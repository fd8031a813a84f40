import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { pino } from "pino";
import { expect, onTestFinished, test } from "vitest";
import { signInAgentEntry } from "../../agents/acp/testing/start-test-agent.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { testCatalogues } from "../../agents/testing/test-catalogues.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { ALONE } from "../../core/util/gateways.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { AgentChecks } from "../agent/agent-checks.ts";
import { LaunchSettings } from "../agent/launch-settings.ts";
import { AgentSignIns, type AgentSignInsOptions } from "./agent-sign-ins.ts";
import { runSignIn } from "./run-sign-in.ts";

const URL = "https://provider.example/authorize?state=1";
const ADA = { tenantId: "acme", userId: "ada" };

async function open(given: Partial<AgentSignInsOptions> = {}) {
  const folder = await temporaryFolder();
  const agent = { ...signInAgentEntry(), env: { SIGN_IN_FILE: join(await temporaryFolder(), "signed-in") } };
  const options = { catalogue: new AgentCatalogue({ agent }), layout: new Layout(folder), now: Date.now };
  const surroundings = {
    sandboxPolicy: { isolationOf: () => undefined },
    homes: { provide: async () => ({}) },
    programs: { provide: async () => ({}) },
    logger: pino({ enabled: false }),
  };
  const catalogues = testCatalogues(options.catalogue);
  const checks = new AgentChecks({ ...options, catalogues, launchSettings: new LaunchSettings(), logger: surroundings.logger });
  const run: AgentSignInsOptions["run"] = (signIn) => runSignIn({ ...options, ...surroundings, checks }, signIn);
  const keeper = { recordStart: async () => undefined, keep: async () => undefined };
  const signIns = new AgentSignIns({ ...options, run, keeper, gateways: ALONE, ...given });
  onTestFinished(() => void signIns.close());
  const start = async (methodId: string, agentType = "agent", isPersonal = false) => {
    const { id: signInId } = await signIns.start({ agentType, methodId }, { caller: ADA, isPersonal }, BY_GATEWAY);
    const owner = isPersonal ? ADA : null;
    const reaches = (state: object) => expect.poll(() => signIns.handle({ signInId, owner, action: "read" })).toMatchObject(state);
    return { signInId, reaches, enter: (code: string) => signIns.handle({ signInId, owner, action: "code", code }) };
  };
  return { signIns, start, check: () => checks.check("agent", ADA), folder };
}

test.each(["terminal", "printed"])("an agent is ready after a sign-in by the method %s, and not before", async (methodId) => {
  const { start, check } = await open();
  expect(await check()).toMatchObject({
    ready: false,
    account: { signedIn: false },
    message: expect.stringMatching(/has no key and is not signed in.*agents sign-in/),
  });
  const { reaches, enter } = await start(methodId);
  await reaches({ status: "waiting", url: URL, needsCode: true });
  await enter("wrong-code");
  await reaches({ status: "waiting", message: expect.stringContaining("Invalid code [redacted].") });
  await enter("right-code");
  await reaches({ status: "complete", needsCode: false });
  expect(await check()).toMatchObject({ ready: true, account: { signedIn: true, method: "Pro", email: "ada@example.com" } });
});

test("another gateway shows a device code, until the sign-in is cancelled there", async () => {
  const served = new Map<string, (call: never, closed: AbortSignal) => unknown>();
  const { start, folder } = await open({ gateways: { ...ALONE, serve: (name, answer) => void served.set(name, answer) } });
  const call = async (_peer: unknown, name: string, request: unknown) => served.get(name)?.(request as never, AbortSignal.any([])) as never;
  const others = [{ id: "first", address: "" }];
  const other = await open({ gateways: { ...ALONE, others, call } });
  const { signInId, reaches, enter } = await start("device");
  await reaches({ status: "waiting" });
  expect(await other.signIns.handle({ signInId, owner: null, action: "read" })).toMatchObject({
    url: URL,
    message: "Enter this code: ABCD-1234",
  });
  await expect(enter("code")).rejects.toMatchObject({ code: "CONFLICT" });
  const cancelled = await other.signIns.handle({ signInId, owner: null, action: "cancel" });
  expect(cancelled.status).toBe("cancelled");
  expect(JSON.stringify(cancelled)).not.toMatch(/ABCD|https/);
  expect(await readdir(`${folder}/sessions`)).toEqual([]);
});

test("a personal sign-in fails if the agent keeps it outside of its home, and operators do not see it", async () => {
  const { signIns, start } = await open();
  const { signInId, reaches, enter } = await start("printed", "agent", true);
  await reaches({ needsCode: true });
  await expect(signIns.handle({ signInId, owner: null, action: "read" })).rejects.toMatchObject({ code: "NOT_FOUND" });
  await enter("right-code");
  await reaches({ status: "failed", message: expect.stringContaining("cannot be personal") });
});

test("a sign-in fails if the agent reports success and stays signed out", async () => {
  const { reaches, enter } = await (await open()).start("printed");
  await reaches({ needsCode: true });
  await enter("right-but-not-stored");
  await reaches({ status: "failed", message: expect.stringContaining("stored no sign-in") });
});

test("a sign-in times out", async () => {
  const { start } = await open({ timeoutMs: 200 });
  await (await start("device")).reaches({ status: "failed", message: expect.stringContaining("within 0.2 s") });
});

test("a new sign-in cancels the earlier one, and fails without a matching method", async () => {
  const { start } = await open();
  const earlier = await start("device");
  await (await start("password")).reaches({ status: "failed", message: expect.stringContaining("It offers terminal, device, printed.") });
  await earlier.reaches({ status: "cancelled" });
  await (await start("device", "echo")).reaches({ status: "failed", message: expect.stringContaining("has no sign-in") });
});
