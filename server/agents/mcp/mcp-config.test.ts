import { expect, test } from "vitest";
import { parseAgentsFile } from "../agents-file.ts";
import { mcpServerSecrets, toAcpServer } from "./mcp-config.ts";

test("secrets are removed from an agent's output, ordinary values are not", () => {
  const ordinary = { NODE_ENV: "production", ROOT: "/srv/data", REGION: "eu-central-1", API: "https://api.example.com" };
  const secret = { PASSWORD: "correcthorse", DATABASE: "postgres://app:pw@db/app", PAT: "ghp_a1B2c3D4e5" };
  expect(mcpServerSecrets(toAcpServer("a", { command: "x", env: { ...ordinary, ...secret } }))).toEqual(Object.values(secret));
  const headers = { Accept: "application/json", Authorization: "Bearer abcdefgh" };
  expect(mcpServerSecrets(toAcpServer("a", { url: "https://mcp.example.com", headers }))).toEqual(["abcdefgh"]);
});

test.each([
  [{ runtime: "acp", command: "x", mcpServers: { docs: { ulr: "https://mcp.example.com" } } }, "mcpServers/docs/command is required"],
  [{ runtime: "acp", command: "x", mcpServers: { "my docs": { command: "x" } } }, "mcpServers must have names of"],
  [{ runtime: "ensemble", api: "openai", model: "m", tools: [], mcpServers: { docs: { command: "x" } } }, 'requires "mcp" in tools'],
])("the agents file rejects %j", (agent, problem) => {
  expect(() => parseAgentsFile(JSON.stringify({ agent }), "agents.json")).toThrow(problem);
});
