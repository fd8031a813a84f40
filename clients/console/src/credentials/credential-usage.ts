import type { Credential } from "#sdk";
import { clockTime } from "../page/format.ts";
import { credentialsText as text } from "../texts/credentials.ts";

/** Describes which agents and MCP servers use a credential, and when they last did. */
export function usageOf({ usedBy, lastUsedAt }: Credential): string[] {
  const users = usedBy.map((path) =>
    path.replace(/^agents\//, "").replace(/^mcp-servers\/(.*)/, (_, name: string) => text.mcpServer(name)),
  );
  return [
    users.length === 0 ? text.unused : text.usedBy(users.join(", ")),
    lastUsedAt === undefined ? text.neverUsed : text.usedAt(clockTime(Date.parse(lastUsedAt))),
  ];
}
