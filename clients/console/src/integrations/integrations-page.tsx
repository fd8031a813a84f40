import type { FunctionComponent, JSX } from "preact";
import type { Integration } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { loadGithub } from "../gateway/repositories.ts";
import { rest } from "../gateway/rest.ts";
import { attempt } from "../page/problems.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { Menu, MenuItem } from "../ui/menu.tsx";
import { requested } from "../ui/requested.ts";
import { useDialog } from "../ui/use-dialog.ts";
import { useIntegrations } from "../ui/use-lists.ts";
import { GithubDialog } from "./github-dialog.tsx";
import { LinearDialog } from "./linear-dialog.tsx";
import { type IntegrationDialogProps, serviceName } from "./service-dialog.tsx";
import { SlackDialog } from "./slack-dialog.tsx";

/** Dialogs that connect a service, by the name of the integration. */
const DIALOGS: Readonly<Record<string, FunctionComponent<IntegrationDialogProps>>> = {
  github: GithubDialog,
  linear: LinearDialog,
  slack: SlackDialog,
};

const SERVICE_PURPOSES: Readonly<Record<string, string>> = {
  github: "Sessions that begin with a repository, issues and pull requests.",
  linear: "Issues that agents work on.",
  slack: "Talk to agents in channels and direct messages.",
};

interface Task {
  readonly name: "connect" | "disconnect";
  readonly integration: Integration;
}

/** Services that the tenant can connect. */
export function IntegrationsPage(): JSX.Element {
  return <SettingsFrame>{identity.value !== null && <Integrations />}</SettingsFrame>;
}

function Integrations(): JSX.Element {
  const integrations = useIntegrations();
  const { task, show, close, done } = useDialog<Task>(() => {
    integrations.reload();
    // The field for new tasks offers repositories once GitHub is connected.
    attempt(loadGithub());
  });
  const Connect = task?.name === "connect" ? DIALOGS[task.integration.name] : undefined;
  const canManage = may("integration:manage");
  return (
    <>
      <ListSection
        title="Integrations"
        description={
          canManage
            ? "Agents work with the repositories of these services, and people talk to agents where they already are."
            : "Owners and administrators connect services."
        }
        list={integrations}
      >
        {(integration) => (
          <IntegrationRow
            key={integration.name}
            integration={integration}
            canManage={canManage}
            onConnect={() => show({ name: "connect", integration })}
            onDisconnect={() => show({ name: "disconnect", integration })}
          />
        )}
      </ListSection>
      {task !== null && Connect !== undefined && <Connect integration={task.integration} onDone={done} onClose={close} />}
      {task?.name === "disconnect" && <DisconnectDialog integration={task.integration} onDone={done} onClose={close} />}
    </>
  );
}

function DisconnectDialog({ integration: { name }, onDone, onClose }: IntegrationDialogProps): JSX.Element {
  const disconnect = async () => {
    await requested(() => rest.integrations.delete({ integration: name }));
    onDone();
  };
  return (
    <ConfirmDialog title={`Disconnect ${serviceName(name)}?`} action="Disconnect" isDangerous onConfirm={disconnect} onClose={onClose}>
      <p>Its tokens and keys are deleted. Sessions stay, but no longer receive messages from the service.</p>
    </ConfirmDialog>
  );
}

interface IntegrationRowProps {
  readonly integration: Integration;
  readonly canManage: boolean;
  readonly onConnect: () => void;
  readonly onDisconnect: () => void;
}

/** A service with the state of its connection. */
function IntegrationRow({ integration, canManage, onConnect, onDisconnect }: IntegrationRowProps): JSX.Element {
  const { name, connected, account, failure } = integration;
  const title = serviceName(name);
  return (
    <div class="setting">
      <div>
        <strong>{title}</strong>
        <p class="soft">{connected ? `Connected as ${account ?? ""}` : SERVICE_PURPOSES[name]}</p>
        {failure !== undefined && <p class="bad">{failure.message}</p>}
      </div>
      {canManage && !connected && (
        <Button aria-label={`Connect ${title}`} onClick={onConnect}>
          Connect
        </Button>
      )}
      {canManage && connected && (
        <Menu label={`Actions for ${title}`} icon="more">
          <MenuItem onClick={onConnect}>Change</MenuItem>
          <MenuItem onClick={onDisconnect}>Disconnect</MenuItem>
        </Menu>
      )}
    </div>
  );
}
