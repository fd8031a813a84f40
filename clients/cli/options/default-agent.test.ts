import { expect, test } from "vitest";
import { ScriptedHttpGateway } from "../../testing/scripted-http-gateway.ts";
import { clientsOf } from "../gateway/clients.ts";
import { defaultAgent } from "./default-agent.ts";

async function defaultAmong(items: readonly object[]): Promise<string> {
  const gateway = await ScriptedHttpGateway.start();
  const found = defaultAgent(clientsOf({ url: `${gateway.url.replace("http", "ws")}/ws`, token: "t" }).rest);
  const request = await gateway.next();
  expect(request.url).toMatch(/^\/api\/v1\/agents\b/);
  request.answer(200, { items, nextCursor: null });
  return found;
}

test("the default agent is the one that the gateway proposes", async () => {
  const assistant = { agentType: "assistant", isDefault: false };
  expect(await defaultAmong([assistant, { agentType: "parrot", isDefault: true }])).toBe("parrot");
  await expect(defaultAmong([assistant])).rejects.toThrow("Name one with --agent.");
});
