import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { testContext } from "../../server/agents/acp/testing/start-test-agent.ts";
import { AgentState } from "../../server/agents/model/agent-state.ts";
import { ModelHistory } from "../../server/agents/model/history/model-history.ts";
import { userMessage } from "../../server/agents/model/model-messages.ts";
import type { ModelRequest } from "../../server/agents/model/model-request.ts";
import { EndpointFetch } from "../../server/agents/model/requests/endpoint-fetch.ts";
import { streamRequest } from "../../server/agents/model/requests/stream-request.ts";
import { cachedForm } from "../../server/agents/model/testing/message-rules.ts";
import { startEndpoint } from "../../server/agents/model/testing/start-endpoint.ts";
import type { ConversationEvent } from "../../server/agents/runtime/agent-runtime.ts";
import { Layout } from "../../server/core/storage/data-folder/layout.ts";
import { DocumentReader } from "../../server/files/documents/document-reader.ts";
import { transcriptFiles } from "../../server/sessions/agent/agent-files.ts";
import { RELEASED } from "./releases.ts";

/** The log of two turns, and the third turn of the version that stored them. */
interface Recorded {
  readonly events: ConversationEvent[];
  readonly prompt: string;
  readonly request: Omit<ModelRequest, "messages">;
  /** Messages that the provider received. */
  readonly sent: unknown;
}

test("signed reasoning in transcripts of format 1 returns to the provider unchanged", async () => {
  const folder = new URL("transcripts-1/", RELEASED);
  const { events, prompt, request, sent }: Recorded = JSON.parse(await readFile(new URL("next-turn.json", folder), "utf8"));
  const { context } = await testContext();
  const transcripts = transcriptFiles(new Layout(fileURLToPath(folder)), "s");
  const log = { ...context.conversation, events: async () => events };
  const history = new ModelHistory({ ...context, conversation: log, transcripts }, await AgentState.load(context));
  const { conversation } = await history.begin(userMessage(prompt), {
    documents: new DocumentReader(),
    contextTokens: 100_000,
    readsPdfs: true,
    hasFileTools: true,
  });

  // The endpoint verifies the signatures. Answers belong to the recorded address, so only the connection goes elsewhere.
  const endpoint = await startEndpoint("anthropic", () => ({ steps: [{ text: "Done." }] }));
  const fetches = new EndpointFetch(() => undefined);
  fetches.of = () => (_, init) => fetch(`${endpoint.url}/messages`, init);
  const sink = { add: () => undefined, ready: async () => undefined };
  await streamRequest({ ...request, messages: conversation.messages }, fetches, sink, new AbortController().signal);
  const received = cachedForm(endpoint.requests[0]?.body.messages);
  expect(received).toBe(cachedForm(sent));
  expect(received).toMatch(/redacted_thinking.*"signature".*toolu_1.*"signature".*"signature"/);
});
