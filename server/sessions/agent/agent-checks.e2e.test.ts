import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { testAgentEntry } from "../../agents/acp/testing/start-test-agent.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { startModelEndpoint } from "../../agents/model/testing/model-endpoint.ts";
import { testCatalogues } from "../../agents/testing/test-catalogues.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { formOf, skillText, uploadSkill } from "../../features/skills/testing/skill-uploads.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { AgentChecks } from "./agent-checks.ts";
import { LaunchSettings } from "./launch-settings.ts";

const CATALOGUE = new AgentCatalogue({
  works: testAgentEntry(),
  missing: { runtime: "acp", command: "/no/such/program" },
  ends: { runtime: "acp", command: process.execPath, args: ["-e", "console.error('The key is not set.'); process.exit(3)"] },
});

test("a test starts the agent, and says what is wrong", async () => {
  const gateway = await startTestGateway({ catalogue: CATALOGUE });
  const { body: skill } = await uploadSkill(gateway, formOf({ "SKILL.md": skillText("pdf") }));
  expect((await gateway.request("POST", `/api/v1/skills/${skill.id}/enable`, { body: {} })).status).toBe(200);
  const check = async (agentType: string) => {
    const response = await gateway.request("POST", `/api/v1/agents/${agentType}/check`);
    return { status: response.status, ...((await response.json()) as object) };
  };
  expect(await check("echo")).toEqual({ status: 200, ready: true, durationMs: expect.any(Number) });
  expect(await check("works")).toMatchObject({ ready: true });
  expect(await check("missing")).toMatchObject({
    ready: false,
    code: "AGENT_UNAVAILABLE",
    message: expect.stringContaining("it was not found"),
  });
  expect(await check("ends")).toMatchObject({ ready: false, message: expect.stringContaining("The key is not set.") });
  expect(await check("unknown")).toMatchObject({ status: 404, code: "AGENT_NOT_FOUND" });
  expect(await readdir(join(gateway.dataDir, "sessions")).catch(() => [])).toEqual([]);
  const sessions = (await (await gateway.request("GET", "/api/v1/sessions")).json()) as { items: unknown[] };
  expect(sessions.items).toEqual([]);
});

test.each([
  [400, "API key not valid. MARK", "does not accept the key"],
  [404, "Unknown model. MARK", "Check `model`"],
])("status %i of a model's endpoint is explained without its words", async (status, message, expected) => {
  const endpoint = await startModelEndpoint("openai", () => ({ status, body: JSON.stringify({ error: { message } }) }));
  const catalogue = new AgentCatalogue({ model: { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m" } });
  onTestFinished(async () => void (await Promise.all([catalogue.close(), endpoint.close()])));
  const checks = new AgentChecks({
    catalogues: testCatalogues(catalogue),
    launchSettings: new LaunchSettings(),
    layout: new Layout(await temporaryFolder()),
    now: Date.now,
    logger: testLog(),
  });
  const check = await checks.check("model", { tenantId: "acme", userId: "ada" });
  expect(check).toMatchObject({ ready: false, message: expect.stringContaining(expected) });
  expect(check.message).not.toContain("MARK");
});

test("an agent that hangs is reported after the timeout", async () => {
  const layout = new Layout(await temporaryFolder());
  const catalogue = new AgentCatalogue({
    hangs: { runtime: "acp", command: process.execPath, args: ["-e", "setInterval(() => {}, 1000)"] },
  });
  const checks = new AgentChecks({
    catalogues: testCatalogues(catalogue),
    launchSettings: new LaunchSettings(),
    layout,
    now: Date.now,
    logger: testLog(),
    timeoutMs: 500,
  });
  expect(await checks.check("hangs", { tenantId: "acme", userId: "ada" })).toMatchObject({
    ready: false,
    code: "UPSTREAM_TIMEOUT",
    message: expect.stringContaining("not ready within 0.5 s"),
  });
});

test("the failure of a test quotes no token of the agent's sign-in", async () => {
  const [home, folder] = [await temporaryFolder(), await temporaryFolder()];
  await writeFile(join(folder, "token"), "confidential");
  const script = `console.error("Rejected", fs.readFileSync("${home}/token", "utf8")); process.exit(3)`;
  const catalogue = new AgentCatalogue({ ends: { runtime: "acp", command: process.execPath, args: ["-e", script] } });
  const launchSettings = new LaunchSettings();
  const signIns = [{ path: "token", source: { folder, path: "token" }, isOwn: true }];
  launchSettings.add(async () => ({ home: { path: home, mounts: [], signIns } }));
  const layout = new Layout(await temporaryFolder());
  const checks = new AgentChecks({ catalogues: testCatalogues(catalogue), launchSettings, layout, now: Date.now, logger: testLog() });
  expect((await checks.check("ends", { tenantId: "acme", userId: "ada" })).message).toContain("Rejected [redacted]");
});
