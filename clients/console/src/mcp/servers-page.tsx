import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { TenantMcpServer, TenantMcpServerConfig } from "#sdk";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { ifUnchanged } from "../gateway/unchanged.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Failure } from "../ui/failure.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { requested } from "../ui/requested.ts";
import { useDialog } from "../ui/use-dialog.ts";
import { Connection, ReturnedSignIn, useConnections } from "./connections.tsx";
import { ServerForm } from "./server-form.tsx";
import { useTenantServers } from "./tenant-servers.tsx";

const DESCRIPTION = "Tools for agents. Choose them for a task with the MCP button below its prompt.";

/** The MCP servers that the tenant's tasks can choose. */
export function ServersPage(): JSX.Element {
  const list = useTenantServers();
  const connections = useConnections();
  const { task: edited, show, close, done } = useDialog<TenantMcpServer | "new">(list.reload);
  const [deleted, setDeleted] = useState<string | null>(null);
  const mayManage = may("credential:manage");
  const stored = edited === "new" || edited === null ? undefined : edited;
  const save = async (name: string, config: TenantMcpServerConfig) => {
    // The credentials were given for this program or host.
    const origin = config.url !== undefined && URL.canParse(config.url) ? new URL(config.url).origin : undefined;
    const isSame = stored !== undefined && (config.command ?? origin) === (stored.command ?? stored.origin);
    const body = { ...config, ...(isSame ? { credentials: stored.credentials } : {}) };
    const condition = stored && (await ifUnchanged(stored, rest.mcpServers.read({ name }), stored));
    await requested(() => rest.mcpServers.write({ name, body, ...condition }));
    connections.reload();
    done();
  };
  return (
    <SettingsFrame>
      <ReturnedSignIn onConnected={connections.reload} />
      <Failure message={connections.problem} onRetry={connections.reload} />
      <ListSection
        title="MCP servers"
        description={mayManage ? DESCRIPTION : `${DESCRIPTION} To add one, ask an owner or admin of this tenant.`}
        list={list}
        empty="There are no MCP servers yet."
        action={
          mayManage && (
            <Button variant="primary" onClick={() => show("new")}>
              Add a server
            </Button>
          )
        }
      >
        {(server) => (
          <div key={server.name} class="setting wraps">
            <div>
              <code>{server.name}</code>
              <p class="soft">{[server.command ?? server.origin, ...server.secretNames, ...Object.keys(server.credentials)].join(" · ")}</p>
              {connections.value?.map(
                (one) => one.name === server.name && <Connection key={one.name} {...one} onChange={connections.reload} />,
              )}
            </div>
            {mayManage && (
              <>
                <Button aria-label={`Edit ${server.name}`} onClick={() => show(server)}>
                  Edit
                </Button>
                <Button aria-label={`Delete ${server.name}`} onClick={() => setDeleted(server.name)}>
                  Delete
                </Button>
              </>
            )}
          </div>
        )}
      </ListSection>
      {edited !== null && (
        <Dialog title={stored === undefined ? "Add a server" : `Edit ${stored.name}`} isForm onClose={close}>
          <ServerForm isOfTenant stored={stored} onSave={save} />
        </Dialog>
      )}
      {deleted !== null && (
        <ConfirmDialog
          title={`Delete “${deleted}”?`}
          action="Delete"
          isDangerous
          onConfirm={() => requested(() => rest.mcpServers.delete({ name: deleted })).then(list.reload)}
          onClose={() => setDeleted(null)}
        >
          <p>Sessions that have chosen this server lose its tools from their next turn on.</p>
        </ConfirmDialog>
      )}
    </SettingsFrame>
  );
}
