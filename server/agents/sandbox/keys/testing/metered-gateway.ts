import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { AcpAgent, AgentPricing } from "../../../../../generated/gateway/types.ts";
import { Layout } from "../../../../core/storage/data-folder/layout.ts";
import { GatewayProcess } from "../../../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../../../test/fixtures/test-client.ts";
import { answerMessage, events, startProvider } from "./mock-provider.ts";

export const KEY = "made-up-key-of-the-operator";
export const AGENT = fileURLToPath(new URL("./shell-agent.ts", import.meta.url));
/** Uses 1,000 input and 50 output tokens. */
export const ASK = `curl -s "$ANTHROPIC_BASE_URL/v1/messages" -H "x-api-key: $ANTHROPIC_API_KEY" -d '{"model":"m","max_tokens":50}'`;
/** Each request costs 1 credit. */
export const PRICING = { reserve: "5", outputTokens: "20", cost: { USD: "100" } };

/** Starts a gateway process with credits, and a session whose agent reaches the mock provider through the key proxy. */
export async function startMetered(pricing: AgentPricing, grant: string, fields: Partial<AcpAgent> = {}) {
  const begun = events({ type: "message_start", message: { usage: { input_tokens: 1000, output_tokens: 50 } } });
  const provider = await startProvider((response, { body }) =>
    body.includes("endless") ? response.write(begun) : body.includes("rejected") ? response.writeHead(401).end() : answerMessage(response),
  );
  const folder = await temporaryFolder();
  const env = { ANTHROPIC_BASE_URL: provider.url, CHECK: ASK, ...fields.env };
  const coder = { runtime: "acp", command: process.execPath, args: [AGENT], passEnv: ["ANTHROPIC_API_KEY"], pricing, ...fields, env };
  const AGENTS_FILE = join(folder, "agents.json");
  await writeFile(AGENTS_FILE, JSON.stringify({ coder }));
  const variables = { AGENTS_FILE, SANDBOX: "required", ANTHROPIC_API_KEY: KEY, CREDIT_GRANTS: "tenant" };
  const gateway = await GatewayProcess.start({ dataDir: join(folder, "data"), env: variables });
  const rest = async (path: string, body?: object, method = "GET") => {
    const post = body && { method: "POST", body: JSON.stringify(body), headers: { "content-type": "application/json" } };
    const response = await fetch(`${gateway.url.replace(/^ws(.*?)(\/ws)?$/, "http$1")}/api/v1${path}`, post ?? { method });
    return response.status === 204 ? null : response.json();
  };
  await rest("/billing/grants", { amount: grant });
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession("coder", { name: "Named" });
  await client.join(sessionId);
  return { provider, gateway, rest, client, sessionId, workspace: new Layout(gateway.dataDir).workspace(sessionId) };
}
