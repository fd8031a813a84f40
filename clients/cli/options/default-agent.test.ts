import { expect, test } from "vitest";
import { ScriptedHttpGateway } from "../../testing/scripted-http-gateway.ts";
import { clientsOf } from "../gateway/clients.ts";
import { defaultAgent } from "./default-agent.ts";

test.each([
  [
    "the gateway's default",
    [
      { agentType: "assistant", isDefault: false },
      { agentType: "parrot", isDefault: true },
    ],
    "parrot",
  ],
  ["that of earlier gateways, which name none", [{ agentType: "assistant" }, { agentType: "coding-agent" }], "coding-agent"],
])("the default agent is %s", async (_name, items, agentType) => {
  const gateway = await ScriptedHttpGateway.start();
  const found = defaultAgent(clientsOf({ url: `${gateway.url.replace("http", "ws")}/ws`, token: "t" }).rest);
  const request = await gateway.next();
  expect(request.url).toMatch(/^\/api\/v1\/agents\b/);
  request.answer(200, { items, nextCursor: null });
  expect(await found).toBe(agentType);
});
