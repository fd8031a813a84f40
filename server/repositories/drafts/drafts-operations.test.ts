import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import type { Reply } from "../../agents/model/testing/model-endpoint.ts";
import { startEndpoint } from "../../agents/model/testing/start-endpoint.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { commitFiles } from "../../test/fixtures/git-repository.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";

const ANSWER = "<message>feat: add b</message><title>Add b</title><description>## Why</description>";

test("a state is drafted and charged once, without tools and personal files; a failure or the budget leave plain texts", async () => {
  const written = Promise.withResolvers<void>();
  const replies: Reply[] = [
    { status: 400 },
    { steps: [{ until: written.promise }, { text: ANSWER }], usage: { input: 100, cached: 0, output: 10 } },
  ];
  const endpoint = await startEndpoint("openai", (_, index) => replies[index] ?? {});
  const writer = { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m", pricing: { reserve: "2", turn: "2" } } as const;
  const gateway = await useGateway({ catalogue: new AgentCatalogue({ writer }) });
  const sessionId = await (await gateway.connect()).createSession("writer", { name: "Add b" });
  const workspace = new Layout(gateway.dataDir).workspace(sessionId);
  await mkdir(workspace, { recursive: true });
  await commitFiles(workspace, { "docs/pull_request_template.md": "## Why" });
  const draft = async (body: object, headers: Record<string, string> = {}) =>
    (await gateway.request("POST", `/api/v1/sessions/${sessionId}/drafts`, { body, headers })).json();

  expect(await draft({ paths: ["none"] })).toMatchObject({ details: [{ path: "/body/paths/0" }] });
  for (const name of ["b.txt", "CLAUDE.local.md", "yarn.lock"]) await writeFile(join(workspace, name), `In ${name}\n`);
  expect(await draft({})).toMatchObject({
    title: "Add b",
    body: expect.stringMatching(/b.txt[\s\S]*## Why$/),
    source: "plain",
    problem: {},
  });
  expect(await draft({}, { "idempotency-key": "a", prefer: "wait=0" })).toMatchObject({ step: "Drafting" });
  const again = draft({});
  written.resolve();
  const drafted = { message: "feat: add b", title: "Add b", body: "## Why", source: "agent" };
  expect([await draft({}, { "idempotency-key": "a", prefer: "wait=60" }), await again]).toEqual([drafted, drafted]);
  const sent = endpoint.requests[1]?.body;
  expect([sent.tools, JSON.stringify(sent).match(/In b.txt|In CLAUDE|In yarn/g)]).toEqual([undefined, ["In b.txt"]]);
  const usage = await (await gateway.request("GET", "/api/v1/billing/usage?by=session")).json();
  expect(usage).toMatchObject({ items: [{ key: sessionId, turns: 0, inputTokens: 100, unchargedCredits: "2" }] });

  await gateway.request("PUT", "/api/v1/billing/budget", { body: { tenant: { day: { hard: "3" } } } });
  await writeFile(join(workspace, "b.txt"), "Changed\n");
  expect(await draft({})).toMatchObject({ source: "plain", problem: { code: "BUDGET_EXCEEDED" } });
  expect(endpoint.requests).toHaveLength(2);
});

test("neither the request for a draft nor the draft contains a credential of the agent", async () => {
  const value = "a1confidential";
  const endpoint = await startEndpoint("openai", () => ({ steps: [{ text: ANSWER.replace("Why", `Uses ${value}`) }] }));
  const writer = { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m", credentials: ["TOKEN"] } satisfies AgentConfig;
  const gateway = await useGateway({ catalogue: new AgentCatalogue({ writer }) });
  await gateway.request("PUT", "/api/v1/credentials/TOKEN", { body: { value } });
  const sessionId = await (await gateway.connect()).createSession("writer", { name: "Add b" });
  const workspace = gateway.workspaceOf(sessionId);
  await mkdir(workspace, { recursive: true });
  await commitFiles(workspace, { "a.txt": "a" });
  const draft = async () => (await gateway.request("POST", `/api/v1/sessions/${sessionId}/drafts`, { body: {} })).json();
  expect(await draft()).toMatchObject({ source: "plain" });
  await writeFile(join(workspace, "b.txt"), `Found ${value} here\n`);
  expect(await draft()).toMatchObject({ body: "## Uses [redacted]" });
  expect(JSON.stringify(endpoint.requests[0]?.body)).toContain("Found [redacted] here");
});
