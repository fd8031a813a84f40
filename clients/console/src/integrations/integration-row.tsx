import type { JSX } from "preact";
import type { Integration } from "#sdk";
import { integrationText as text } from "../texts/integrations.ts";
import { Menu } from "../ui/menu.tsx";

interface IntegrationRowProps {
  readonly integration: Integration;
  readonly canManage: boolean;
  readonly onConnect: () => void;
  readonly onDisconnect: () => void;
}

/** A service with the state of its connection. */
export function IntegrationRow({ integration, canManage, onConnect, onDisconnect }: IntegrationRowProps): JSX.Element {
  const { name, connected, account, failure } = integration;
  const title = text.serviceName(name);
  return (
    <div class="setting">
      <div>
        <strong>{title}</strong>
        <p class="soft">{connected ? text.connectedAs(account ?? "") : text.purposes[name]}</p>
        {failure !== undefined && <p class="bad">{failure.message}</p>}
      </div>
      {canManage && !connected && (
        <button type="button" class="button" aria-label={text.connectTo(title)} onClick={onConnect}>
          {text.connect}
        </button>
      )}
      {canManage && connected && (
        <Menu label={text.actionsFor(title)} icon="more">
          <button type="button" onClick={onConnect}>
            {text.change}
          </button>
          <button type="button" onClick={onDisconnect}>
            {text.disconnect}
          </button>
        </Menu>
      )}
    </div>
  );
}
