import { type Fixture, type Prepare, uniqueName } from "../../test/endpoints/fixture.ts";

const MODEL = { api: "openai", url: "https://models.example/v1", model: "m" };

const added: Prepare = async ({ gateway, token }) => {
  const agentType = uniqueName();
  await gateway.request("PUT", `/api/v1/agents/${agentType}`, { token, body: MODEL });
  return { path: { agentType } };
};

export default {
  hasGlobalIds: true,
  requests: {
    // The first request changes what the list shows.
    "Agents.settings": async ({ gateway, token }) => {
      await gateway.request("GET", "/api/v1/agents/echo/settings", { token });
      return { path: { agentType: "echo" } };
    },
    "Agents.check": () => ({ path: { agentType: "echo" } }),
    "Agents.read": added,
    "Agents.write": async (tenant) => ({ ...(await added(tenant)), body: MODEL }),
    "Agents.delete": added,
  },
} satisfies Fixture;
