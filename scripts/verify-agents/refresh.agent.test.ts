import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { expect, onTestFinished } from "vitest";
import { Layout } from "../../server/core/storage/data-folder/layout.ts";
import { ON_DISK } from "../../server/core/util/small-files.ts";
import { GatewayProcess } from "../../server/test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { TestClient } from "../../server/test/fixtures/test-client.ts";
import { jwt, RotatingProvider, type Tokens } from "./model/rotating-provider.ts";
import { ScriptedModel } from "./model/scripted-model.ts";
import { installedCommand } from "./rig/programs.ts";
import { testIsolated } from "./rig/test-isolated.ts";

/** Time before their expiry from which both agents refresh tokens, in seconds. */
const MARGIN = 300;

const SETUPS = {
  claude: {
    path: ".claude/.credentials.json",
    signIn: ({ access, refresh, expiresAt }: Tokens) => ({
      claudeAiOauth: { accessToken: access, refreshToken: refresh, expiresAt, scopes: ["user:inference"], subscriptionType: "max" },
    }),
    env: ({ url }: RotatingProvider) => ({ ANTHROPIC_BASE_URL: url, CLAUDE_CODE_DISABLE_NONESSENTIAL_TRAFFIC: "1" }),
  },
  codex: {
    path: ".codex/auth.json",
    signIn: ({ access, refresh }: Tokens) => ({
      auth_mode: "chatgpt",
      tokens: { id_token: jwt(), access_token: access, refresh_token: refresh, account_id: "account" },
      last_refresh: new Date().toISOString(),
    }),
    env: ({ url }: RotatingProvider) => ({ CODEX_REFRESH_TOKEN_URL_OVERRIDE: `${url}/oauth/token` }),
  },
};

/** Runs three sessions in sandboxes on the developer's stored sign-in, whose tokens have expired. */
async function keepsSignIn(agent: keyof typeof SETUPS): Promise<void> {
  const { path, signIn, env } = SETUPS[agent];
  const [model, dataDir, HOME] = await Promise.all([ScriptedModel.start(), temporaryFolder(), temporaryFolder()]);
  onTestFinished(() => model.close());
  const provider = await RotatingProvider.start(model.url);
  const stored = join(new Layout(dataDir).signIns, `${agent}@1`, path);
  await ON_DISK.write(stored, JSON.stringify(signIn(provider.tokens)));
  const table = `name = "scripted"\nbase_url = "${provider.url}/v1"\nwire_api = "responses"\nrequires_openai_auth = true`;
  const config = `model_provider = "scripted"\nchatgpt_base_url = "${provider.url}"\n[model_providers.scripted]\n${table}\n`;
  await ON_DISK.write(join(HOME, ".codex/config.toml"), config);
  const AGENTS_FILE = join(HOME, "agents.json");
  await writeFile(AGENTS_FILE, JSON.stringify({ [agent]: { runtime: "acp", ...installedCommand(agent), env: env(provider) } }));
  const network = { SANDBOX_HOSTS: "host", HTTPS_PROXY: provider.url, NO_PROXY: "127.0.0.1", NODE_EXTRA_CA_CERTS: provider.authority };
  const gateway = await GatewayProcess.start({
    dataDir,
    env: { HOME, AGENTS_FILE, SANDBOX: "required", MAX_RUNNING_AGENTS: "9", ...network },
  });
  let client = await TestClient.connect(gateway.url);
  const sessions = await Promise.all([1, 2, 3].map(() => client.createSession(agent)));
  /** Sends a prompt to all sessions at once. */
  const expectTurns = async (refreshes: number, prompt = () => "Hello") => {
    for (const id of sessions) await client.join(id);
    const ends = await Promise.all(sessions.map((id) => client.runTurn(id, prompt())));
    expect(ends, JSON.stringify(ends)).toMatchObject(
      sessions.map(() => ({ type: "turn_complete", finalText: expect.stringContaining("Done.") })),
    );
    expect(provider.refreshes).toBe(refreshes);
    expect(await readFile(stored, "utf8")).toContain(provider.tokens.refresh);
  };

  const untilDue = () => Math.max(0, provider.tokens.expiresAt - MARGIN * 1000 - Date.now() + 1000);

  provider.lifetime = MARGIN + 30;
  await expectTurns(1);
  // The agents keep running until their tokens are due, also through a crash of the gateway.
  await gateway.end("SIGKILL");
  await gateway.restart();
  client = await TestClient.connect(gateway.url);
  await delay(untilDue());
  await expectTurns(2);
  expect(provider.reuses).toBe(0);

  // The tokens become due in the middle of all turns, so all agents try to refresh them.
  provider.lifetime = 3600;
  await expectTurns(3, () => {
    let steps = 0;
    return model.scriptByRequest(() => (steps++ === 0 ? { run: "pwd", afterMs: untilDue() } : undefined));
  });
  // Nothing announces a revocation. The sign-in still works afterwards.
  provider.revokeAccess();
  await expectTurns(4);
  await expectTurns(4);
}

testIsolated(["bwrap"], "Claude Code refreshes one sign-in for several sessions", () => keepsSignIn("claude"));
testIsolated(["bwrap"], "Codex refreshes one sign-in for several sessions", () => keepsSignIn("codex"));
