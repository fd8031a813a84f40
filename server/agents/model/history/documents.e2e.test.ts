import { expect, test } from "vitest";
import type { EnsembleAgent } from "../../../../generated/gateway/types.ts";
import { docxOf, pdfOf, run } from "../../../files/documents/testing/documents.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import { AgentCatalogue } from "../../catalogue.ts";
import { geminiApi } from "../testing/gemini-api.ts";
import { callStep } from "../testing/model-session.ts";
import { MOCK_KEY, startProvider } from "../testing/provider-mock.ts";
import { openaiApi } from "../testing/responses-api.ts";
import { startEndpoint } from "../testing/start-endpoint.ts";

const PDF = pdfOf("Ends in November").toString("base64");
const DONE = { steps: [{ text: "Done." }] };
const REJECTED = { status: 400, body: '{"type":"error","error":{"type":"invalid_request_error","message":"Could not process PDF"}}' };

const entry = (api: EnsembleAgent["api"], url: string, model: string) =>
  ({ runtime: "ensemble", apiKey: "MODEL_KEY", api, url, model }) as const;
const last = (requests: readonly { body: unknown }[]) => JSON.stringify(requests.at(-1)?.body);

test("each model receives documents in a form that it accepts, also in later turns and forks", async () => {
  const [openai, gemini] = [await startProvider(openaiApi), await startProvider(geminiApi)];
  const claude = await startEndpoint("anthropic", () => DONE);
  const router = await startEndpoint("openai", () => DONE);
  const strict = await startEndpoint("anthropic", (request) => (last([request]).includes(PDF) ? REJECTED : DONE));
  const local = await startEndpoint("openai", (_, index) =>
    index === 0 ? { steps: [callStep("a", "read_file", { path: "attachments/lease" })] } : DONE,
  );
  const entries = {
    openai: entry("openai-responses", `${openai.url}/v1`, "gpt-5"),
    gemini: entry("gemini", gemini.url, "gemini-3.8-flash"),
    claude: entry("anthropic", claude.url, "claude"),
    router: { ...entry("openrouter", router.url, "anthropic/claude"), models: [{ model: "plain" }] },
    strict: entry("anthropic", strict.url, "claude"),
    local: entry("openai", local.url, "m"),
  };
  const gateway = await useGateway({ catalogue: new AgentCatalogue(entries) });
  await gateway.request("PUT", "/api/v1/credentials/MODEL_KEY", { body: { value: MOCK_KEY } });
  const client = await gateway.connect();
  const attachments = [
    { name: "lease", mimeType: "application/octet-stream", data: PDF },
    { name: "rent.docx", mimeType: "application/zip", data: (await docxOf(`<w:p>${run("Rent is 900")}</w:p>`)).toString("base64") },
  ];
  /** Attaches the documents in a new session, and runs a further turn. */
  const converse = async (agent: keyof typeof entries) => {
    const sessionId = await client.createSession(agent, { name: "Named" });
    await client.join(sessionId);
    client.send({ type: "run_turn", sessionId, text: "Read", attachments });
    if (agent === "strict") expect((await client.next("agent.notice")).description).toContain("replaced PDFs by their text");
    await client.next("turn_complete");
    expect(await client.runTurn(sessionId, "And?"), agent).toMatchObject({ type: "turn_complete" });
    return sessionId;
  };

  await converse("openai");
  expect(last(openai.accepted)).toContain(`"input_file","filename":"lease.pdf","file_data":"data:application/pdf;base64,${PDF}"`);
  await converse("gemini");
  expect(last(gemini.accepted)).toContain(`"inlineData":{"mimeType":"application/pdf","data":"${PDF}"}`);

  const forked = await gateway.request("POST", `/api/v1/sessions/${await converse("claude")}/fork`, { body: {} });
  const { id } = (await forked.json()) as { id: string };
  await client.join(id);
  await client.runTurn(id, "In the fork");
  expect(last(claude.requests)).toContain(`"document","source":{"type":"base64","media_type":"application/pdf","data":"${PDF}"}`);
  expect(last(claude.requests)).toMatch(/Rent is 900.*In the fork/);
  expect(last(claude.requests)).not.toContain("November");

  const sessionId = await converse("router");
  expect(last(router.requests)).toContain(`"file_data":"data:application/pdf;base64,${PDF}"`);
  client.send({ type: "set_option", sessionId, optionId: "model", value: "plain" });
  await client.runTurn(sessionId, "Another model");
  expect(last(router.requests)).toContain("November");

  await converse("strict");
  expect(strict.requests.map((request) => last([request]).includes("November"))).toEqual([false, true, true]);
  await converse("local");
  expect(last(local.requests)).toMatch(/November.*Rent is 900.*"role":"tool".*November/);
});
