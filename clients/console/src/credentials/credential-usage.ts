import type { Credential } from "#sdk";
import { clockTime } from "../page/format.ts";

/** Describes which agents and MCP servers use a credential, and when they last did. */
export function usageOf({ usedBy, lastUsedAt }: Credential): string[] {
  const users = usedBy.map((path) =>
    path.replace(/^agents\//, "").replace(/^mcp-servers\/(.*)/, (_, name: string) => `the MCP server ${name}`),
  );
  return [
    users.length === 0 ? "for no agent" : `for ${users.join(", ")}`,
    lastUsedAt === undefined ? "not used yet" : `last used ${clockTime(Date.parse(lastUsedAt))}`,
  ];
}
