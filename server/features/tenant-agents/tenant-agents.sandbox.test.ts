import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test, vi } from "vitest";
import { startProvider } from "../../agents/sandbox/keys/testing/mock-provider.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway, type TestGatewayOptions } from "../../test/fixtures/test-gateway.ts";

const AGENT = fileURLToPath(new URL("../../agents/sandbox/keys/testing/shell-agent.ts", import.meta.url));
const OPERATORS_KEY = "made-up-key-of-the-operator";
const KEY = "made-up-key-of-the-tenant";
const ASK = `curl -s "$ANTHROPIC_BASE_URL/v1/messages" -H "x-api-key: $ANTHROPIC_API_KEY" -d '{"model":"m","max_tokens":50}'`;

/** Starts a gateway whose operator has a key in a variable, and in the sign-in and settings of an agent. */
async function start(options: TestGatewayOptions, token?: string) {
  const home = await temporaryFolder();
  await mkdir(join(home, ".claude"));
  for (const file of [".claude/.credentials.json", ".claude/settings.json", ".npmrc"]) {
    await writeFile(join(home, file), JSON.stringify({ key: OPERATORS_KEY }));
  }
  vi.stubEnv("HOME", home);
  vi.stubEnv("ANTHROPIC_API_KEY", OPERATORS_KEY);
  onTestFinished(() => void vi.unstubAllEnvs());
  const gateway = await startTestGateway(options);
  const client = await gateway.connect(token);
  /** Replaces the agent, and returns the output of a command in a new session. It comes from a file, because answers are redacted. */
  const run = async (fields: { args?: string[]; env?: object; keys?: object }, command: string) => {
    const body = { command: process.execPath, ...fields, args: [AGENT, ...(fields.args ?? [])] };
    expect((await gateway.request("PUT", "/api/v1/agents/mine", { body, ...(token && { token }) })).ok).toBe(true);
    const sessionId = await client.createSession("mine", { name: "Named" });
    await client.join(sessionId);
    expect(await client.runTurn(sessionId, `(${command}) > output 2>&1; true`)).toMatchObject({ type: "turn_complete" });
    return readFile(join(gateway.workspaceOf(sessionId), "output"), "utf8");
  };
  return { home, run };
}

test("in development mode, a tenant's program has neither the operator's variables nor the files of the gateway's home", async () => {
  const provider = await startProvider();
  const { home, run } = await start({ env: { SANDBOX: "auto", SANDBOX_HOSTS: "none" } });
  const env = { ANTHROPIC_BASE_URL: provider.url, CLAUDE_CONFIG_DIR: join(home, ".claude") };
  const seen = await run({ env }, `env; cat ~/.npmrc ~/.claude/*.json ~/.claude/.credentials.json "$CLAUDE_CONFIG_DIR/settings.json"`);
  expect([seen.includes("ANTHROPIC_BASE_URL"), seen.includes("ANTHROPIC_API_KEY"), seen.includes(OPERATORS_KEY)]).toEqual([
    true,
    false,
    false,
  ]);
  await run({ env, keys: { ANTHROPIC_API_KEY: KEY } }, ASK);
  expect(provider.requests.map(({ headers }) => headers["x-api-key"])).toEqual([KEY]);
});

test("the arguments and variables of a tenant's program open neither files nor private hosts", async () => {
  const provider = await startProvider();
  const file = join(await temporaryFolder(), "key.txt");
  await writeFile(file, OPERATORS_KEY);
  const SANDBOX_READ = dirname(fileURLToPath(new URL("../../../package.json", import.meta.url)));
  const { run } = await start({ withTokens: true, env: { SANDBOX: "required", SANDBOX_HOSTS: "none", SANDBOX_READ } }, "acme~ada");
  const fields = { args: [file, provider.url], env: { FILE: file, ANTHROPIC_BASE_URL: provider.url }, keys: { ANTHROPIC_API_KEY: KEY } };
  const seen = await run(fields, `cat ${file}; curl -s ${provider.url}; ${ASK}`);
  expect(seen).toContain("base URL is rejected");
  expect(seen).not.toContain(OPERATORS_KEY);
  expect(provider.requests).toEqual([]);
});
