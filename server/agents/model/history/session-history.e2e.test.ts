import { expect, test } from "vitest";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import { AgentCatalogue } from "../../catalogue.ts";
import { startEndpoint } from "../testing/start-endpoint.ts";

/** Starts a gateway with a model agent. `said` returns the texts that the model received last, without its instructions. */
async function stage(contextTokens: number) {
  const endpoint = await startEndpoint("ensemble", (_, index) => ({ steps: [{ text: `answer ${index + 1}` }] }));
  const catalogue = new AgentCatalogue({
    assistant: { runtime: "ensemble", api: "ensemble", url: endpoint.url, model: "m", contextTokens },
  });
  const gateway = await useGateway({ catalogue });
  const client = await gateway.connect();
  const sessionId = await client.createSession("assistant", { name: "Named" });
  await client.join(sessionId);
  const said = (): string[] => {
    const messages: { content: string | { text: string }[] }[] = endpoint.requests.at(-1)?.body.messages.slice(1);
    return messages.map(({ content }) => (typeof content === "string" ? content : content.map(({ text }) => text).join("")));
  };
  return { gateway, client, sessionId, said };
}

test("a turn that was rewound is unknown to the model, and a fork knows the conversation up to its beginning", async () => {
  const { gateway, client, sessionId, said } = await stage(10_000);
  await client.runTurn(sessionId, "one");
  const { turnId } = await client.runTurn(sessionId, "two");
  await client.request({ type: "rewind_session", sessionId, turnId }, "ack");
  await client.runTurn(sessionId, "three");
  expect(said()).toEqual(["one", "answer 1", "three"]);
  const response = await gateway.request("POST", `/api/v1/sessions/${sessionId}/fork`, { body: {} });
  const fork = (await response.json()) as { id: string };
  await client.join(fork.id);
  await client.runTurn(fork.id, "four");
  expect(said()).toEqual(["one", "answer 1", "three", "answer 3", "four"]);
});

test("of a conversation that exceeds the model's context many times, only the latest part is read", async () => {
  const { client, sessionId, said } = await stage(2_000);
  await client.runTurn(sessionId, "long ".repeat(10_000));
  await client.runTurn(sessionId, "short");
  expect(said().at(-1)).toBe("short");
  expect(said().join("").length).toBeLessThan(20_000);
});
