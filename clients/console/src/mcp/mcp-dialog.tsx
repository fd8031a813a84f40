import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { McpServer, McpServerConfig } from "#sdk";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { Skeleton } from "../ui/status.tsx";
import { useListed } from "../ui/use-lists.ts";
import { ServerForm } from "./server-form.tsx";
import { type McpOwner, serverListOf } from "./server-list.ts";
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
      {problem !== null && <Failure message={problem.message} onRetry={reload} />}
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
