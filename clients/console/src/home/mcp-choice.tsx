import type { JSX } from "preact";
import type { Agent } from "#sdk";
import { chosenMcpNames, chosenMcpServers, usesMcp } from "../gateway/mcp-servers.ts";
import { Button } from "../ui/button.tsx";

/** Button for the MCP servers of a new task. Chosen servers stay visible for every agent, so that they can be removed. */
export function McpChoice({ agent, onClick }: { agent: Agent | undefined; onClick: () => void }): JSX.Element | null {
  const count = Object.keys(chosenMcpServers.value).length + chosenMcpNames.value.length;
  if (count === 0 && !usesMcp(agent)) return null;
  return (
    <Button variant="plain" class="agent-choice" title="MCP servers" onClick={onClick}>
      {count === 0 ? "MCP" : `MCP · ${count}`}
    </Button>
  );
}
