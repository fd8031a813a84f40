import type { McpServer, McpServerConfig } from "#sdk";
import { may } from "../gateway/client.ts";
import { chosenMcpServers } from "../gateway/mcp-servers.ts";
import { rest } from "../gateway/rest.ts";
import { all, PAGE } from "../ui/use-lists.ts";

/** A session, an agent, or the next new session with an agent. */
export type McpOwner = { readonly sessionId: string } | { readonly agentType: string; readonly isNewSession?: boolean };

/** Access to the MCP servers of an owner. */
export interface ServerList {
  readonly description: string;
  /** Source of the servers that can be changed here; null if the person may change none. */
  readonly changeable: McpServer["source"] | null;
  readonly load: () => Promise<readonly McpServer[]>;
  readonly write: (name: string, body: McpServerConfig) => Promise<unknown>;
  readonly remove: (name: string) => Promise<unknown>;
}

export function serverListOf(owner: McpOwner): ServerList {
  if ("sessionId" in owner) {
    return {
      description: "The agent can use the tools of these servers. A change starts the agent again for the next turn.",
      changeable: may("session:write") ? "session" : null,
      load: () => all(rest.sessionMcpServers.list({ ...owner, limit: PAGE })),
      write: (name, body) => rest.sessionMcpServers.write({ ...owner, name, body }),
      remove: (name) => rest.sessionMcpServers.delete({ ...owner, name }),
    };
  }
  const { agentType, isNewSession = false } = owner;
  const load = () => all(rest.agentMcpServers.list({ agentType, limit: PAGE }));
  if (isNewSession) return chosenList(load);
  return {
    description: "All sessions with this agent can use the tools of these servers. Agents receive a change with their next start.",
    changeable: may("config:manage") ? "agent" : null,
    load,
    write: (name, body) => rest.agentMcpServers.write({ agentType, name, body }),
    remove: (name) => rest.agentMcpServers.delete({ agentType, name }),
  };
}

/** Returns the servers of the next new session. The gateway checks them when it creates the session. */
function chosenList(loadOfAgent: ServerList["load"]): ServerList {
  return {
    description: "The agent of the new session can use the tools of these servers.",
    changeable: "session",
    load: async () => {
      const chosen = chosenMcpServers.value;
      const inherited = (await loadOfAgent()).filter(({ name }) => !Object.hasOwn(chosen, name));
      return [...inherited, ...Object.entries(chosen).map(([name, config]) => chosenServer(name, config))];
    },
    write: async (name, body) => {
      chosenMcpServers.value = { ...chosenMcpServers.value, [name]: body };
    },
    remove: async (name) => {
      const { [name]: _removed, ...others } = chosenMcpServers.value;
      chosenMcpServers.value = others;
    },
  };
}

function chosenServer(name: string, { type = "stdio", command = "", url, env, headers }: McpServerConfig): McpServer {
  const place = url === undefined ? { command } : { origin: new URL(url).origin };
  return { name, type, source: "session", ...place, secretNames: Object.keys(env ?? headers ?? {}) };
}
