import type { JSX } from "preact";
import type { TenantMcpServer } from "#sdk";
import { chosenMcpNames } from "../gateway/mcp-servers.ts";
import { rest } from "../gateway/rest.ts";
import { Failure } from "../ui/failure.tsx";
import { Checkbox } from "../ui/form.tsx";
import { type Listed, PAGE, useListed } from "../ui/use-lists.ts";
import { ConnectionStatus, useConnections } from "./connections.tsx";

/** Returns the MCP servers of the tenant. */
export function useTenantServers(): Listed<TenantMcpServer> {
  return useListed(() => Array.fromAsync(rest.mcpServers.list({ limit: PAGE })));
}

/** Chooses among the tenant's MCP servers for the next new task. A chosen one that was deleted stays, so that it can be cleared. */
export function TenantServerChoice(): JSX.Element | null {
  const { value: servers, problem, reload } = useTenantServers();
  const connections = useConnections().value;
  if (problem !== null) return <Failure message={problem} onRetry={reload} />;
  const chosen = chosenMcpNames.value;
  const names = [...new Set([...(servers ?? []).map(({ name }) => name), ...chosen])];
  if (servers === null || names.length === 0) return null;
  const toggle = (name: string) => {
    chosenMcpNames.value = chosen.includes(name) ? chosen.filter((other) => other !== name) : [...chosen, name];
  };
  return (
    <fieldset>
      <legend>Saved servers</legend>
      {names.map((name) => {
        const server = servers.find((each) => each.name === name);
        const status = connections?.find((each) => each.name === name)?.status ?? "connected";
        return (
          <Checkbox key={name} checked={chosen.includes(name)} onChange={() => toggle(name)}>
            <code>{name}</code> <span class="soft cut">{server?.command ?? server?.origin}</span>
            {status !== "connected" && <ConnectionStatus status={status} />}
          </Checkbox>
        );
      })}
    </fieldset>
  );
}
