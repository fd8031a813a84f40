import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { McpServer, McpServerConfig } from "#sdk";
import { may } from "../gateway/client.ts";
import { chosenMcpServers } from "../gateway/mcp-servers.ts";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { Skeleton } from "../ui/status.tsx";
import { PAGE, useListed } from "../ui/use-lists.ts";
import { ServerForm } from "./server-form.tsx";
import { TenantServerChoice } from "./tenant-servers.tsx";

const SOURCES = { catalogue: "from the agents file", agent: "for all sessions of the agent", session: "for this session" };

/** Lists, adds and removes the MCP servers of a session or an agent. */
export function McpDialog({ owner, onClose }: { owner: McpOwner; onClose: () => void }): JSX.Element {
  const { description, changeable, load, write, remove } = serverListOf(owner);
  const { value: servers, problem, reload } = useListed(load);
  const [isAdding, setAdding] = useState(false);
  const isNewSession = "agentType" in owner && owner.isNewSession === true;
  const removal = useAction();
  const save = async (name: string, config: McpServerConfig) => {
    await requested(() => write(name, config));
    setAdding(false);
    reload();
  };
  if (isAdding) {
    return (
      <Dialog key="add" title="Add a server" isForm onClose={() => setAdding(false)}>
        <ServerForm onSave={save} />
      </Dialog>
    );
  }
  return (
    <Dialog key="list" title="MCP servers" onClose={onClose}>
      <p class="soft">{description}</p>
      {isNewSession && <TenantServerChoice />}
      <Failure message={problem} onRetry={reload} />
      {servers === null && problem === null && <Skeleton lines={2} />}
      {servers !== null && (
        <div class="card rows">
          {servers.length === 0 && (
            <p class="soft padded">
              {isNewSession ? "A server that you add here is for this task only." : "There are no MCP servers yet."}
            </p>
          )}
          {servers.map((server) => (
            <div key={server.name} class="setting">
              <div>
                <code>{server.name}</code>
                <p class="soft">{serverFacts(server).join(" · ")}</p>
              </div>
              {server.source === changeable && (
                <Button
                  aria-label={`Remove ${server.name}`}
                  disabled={removal.isBusy}
                  onClick={() => removal.run(() => requested(() => remove(server.name)).then(reload))}
                >
                  Remove
                </Button>
              )}
            </div>
          ))}
        </div>
      )}
      <Problem message={removal.problem} />
      {changeable !== null && (
        <div class="dialog-actions">
          <Button variant={isNewSession ? "normal" : "primary"} onClick={() => setAdding(true)}>
            Add a server
          </Button>
          {isNewSession && (
            <Button variant="primary" onClick={onClose}>
              Done
            </Button>
          )}
        </div>
      )}
    </Dialog>
  );
}

function serverFacts({ command, origin, secretNames, source }: McpServer): string[] {
  return [command ?? origin ?? "", ...secretNames, SOURCES[source]];
}

/** A session, an agent, or the next new session with an agent. */
type McpOwner = { readonly sessionId: string } | { readonly agentType: string; readonly isNewSession?: boolean };

/** Access to the MCP servers of an owner. */
interface ServerList {
  readonly description: string;
  /** Source of the servers that can be changed here; null if the person may change none. */
  readonly changeable: McpServer["source"] | null;
  readonly load: () => Promise<readonly McpServer[]>;
  readonly write: (name: string, body: McpServerConfig) => Promise<unknown>;
  readonly remove: (name: string) => Promise<unknown>;
}

function serverListOf(owner: McpOwner): ServerList {
  if ("sessionId" in owner) {
    return {
      description: "The agent can use the tools of these servers. A change starts the agent again for the next turn.",
      changeable: may("session:write") ? "session" : null,
      load: () => Array.fromAsync(rest.sessionMcpServers.list({ ...owner, limit: PAGE })),
      write: (name, body) => rest.sessionMcpServers.write({ ...owner, name, body }),
      remove: (name) => rest.sessionMcpServers.delete({ ...owner, name }),
    };
  }
  const { agentType, isNewSession = false } = owner;
  const load = () => Array.fromAsync(rest.agentMcpServers.list({ agentType, limit: PAGE }));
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
