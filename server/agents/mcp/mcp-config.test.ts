import { expect, test } from "vitest";
import { parseAgentsFile } from "../agents-file.ts";
import { toAcpServer } from "./mcp-config.ts";
import { mcpServerSecrets } from "./mcp-secrets.ts";

test("secrets are removed from an agent's output, ordinary values are not", () => {
  const ordinary = { NODE_ENV: "production", ROOT: "/srv/data", REGION: "eu-central-1", API: "https://api.example.com" };
  const secret = { PASSWORD: "correcthorse", DATABASE: "postgres://app:pw@db/app", PAT: "ghp_a1B2c3D4e5" };
  expect(mcpServerSecrets(toAcpServer("a", { command: "x", env: { ...ordinary, ...secret } }))).toEqual(Object.values(secret));
  const headers = { Accept: "application/json", Authorization: "Bearer abcdefgh" };
  expect(mcpServerSecrets(toAcpServer("a", { url: "https://mcp.example.com", headers }))).toEqual(["abcdefgh"]);
});

test.each([
  ["PROJECT", "Checkout", false],
  ["TEAM", "Zürich Payments (EU)", false],
  ["SERVICE", "CheckoutService", false],
  ["REPOSITORY", "Acme/shop-v2", false],
  ["MODEL", "gpt-4o-mini", false],
  ["GIT_AUTHOR", "ada@example.com", false],
  ["API", "https://acme.example.com:8443/api/v2", false],
  ["JIRA_PROJECT_KEY", "CHECKOUT", false],
  ["AUTH_MODE", "disabled", false],
  ["DB_PASS", "Checkout", true],
  ["Proxy-Authorization", "Sunshine", true],
  ["WEBHOOK_URL", "https://example.com/hooks/deploy", true],
  ["AUTH_HEADER", "x9Kf2LmQ7pZ", true],
  ["SHOP", "xKfjQpLmZrTw", true],
  ["SHOP", "Summer2024!", true],
  ["SHOP", "admin:sunshine", true],
  ["SHOP", "3f2b8c1e-9a4d-4e7b-8c2a-1d5e6f7a8b9c", true],
  ["SHOP", "AB12-CD34-EF56", true],
  ["SHOP", "https://example.com/T0B1X9/a8Fk2", true],
  ["SHOP", "https://example.com/api?code=sunshine", true],
])("%s=%s is secret: %s", (name, value, isSecret) => {
  expect(mcpServerSecrets(toAcpServer("a", { command: "x", env: { [name]: value } }))).toEqual(isSecret ? [value] : []);
});

test.each([
  [{ runtime: "acp", command: "x", mcpServers: { docs: { ulr: "https://mcp.example.com" } } }, "mcpServers/docs/command is required"],
  [{ runtime: "acp", command: "x", mcpServers: { "my docs": { command: "x" } } }, "mcpServers must have names of"],
  [{ runtime: "ensemble", api: "openai", model: "m", tools: [], mcpServers: { docs: { command: "x" } } }, 'requires "mcp" in tools'],
])("the agents file rejects %j", (agent, problem) => {
  expect(() => parseAgentsFile(JSON.stringify({ agent }), "agents.json")).toThrow(problem);
});
