import type { Credential, Repository } from "#sdk";
import { agentTitle } from "../gateway/agents.ts";
import { clockTime } from "../page/format.ts";

/** Names the agents, MCP servers and repositories that use a credential; empty if there are none. */
export function userNames({ usedBy }: Credential, repositories: readonly Repository[] | null = null): string {
  const repository = (_: string, id: string) => `the repository ${repositories?.find((one) => one.id === id)?.name ?? id}`;
  return usedBy
    .map((path) =>
      path
        .replace(/^agents\/(.*)/, (_, agentType: string) => agentTitle(agentType))
        .replace(/^mcp-servers\//, "the MCP server ")
        .replace(/^repositories\/(.*)/, repository),
    )
    .join(", ");
}

/** Describes what uses a credential, and when it last did. */
export function usageOf(credential: Credential, repositories: readonly Repository[] | null = null): string[] {
  const { lastUsedAt } = credential;
  return [
    `for ${userNames(credential, repositories) || "nothing"}`,
    lastUsedAt === undefined ? "not used yet" : `last used ${clockTime(Date.parse(lastUsedAt))}`,
  ];
}
