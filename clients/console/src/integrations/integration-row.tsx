import type { JSX } from "preact";
import type { Integration } from "#sdk";
import { Button } from "../ui/button.tsx";
import { Menu, MenuItem } from "../ui/menu.tsx";
import { serviceName } from "./service-dialog.tsx";

const SERVICE_PURPOSES: Readonly<Record<string, string>> = {
  github: "Sessions that begin with a repository, issues and pull requests.",
  linear: "Issues that agents work on.",
  slack: "Talk to agents in channels and direct messages.",
};

interface IntegrationRowProps {
  readonly integration: Integration;
  readonly canManage: boolean;
  readonly onConnect: () => void;
  readonly onDisconnect: () => void;
}

/** A service with the state of its connection. */
export function IntegrationRow({ integration, canManage, onConnect, onDisconnect }: IntegrationRowProps): JSX.Element {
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
