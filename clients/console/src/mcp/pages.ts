import { page } from "../page-declaration.ts";

export const mcpServers = page({
  paths: ["settings/mcp-servers"],
  title: "MCP servers",
  permission: "session:read",
  group: "Agents",
  position: 205,
});
