import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Webhook } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { clockTime } from "../page/format.ts";
import { attempt } from "../page/problems.ts";
import { Menu, MenuItem } from "../ui/menu.tsx";
import { requested } from "../ui/requested.ts";
import { Deliveries } from "./deliveries.tsx";
import { KIND_NAMES } from "./webhook-dialogs.tsx";

const DISABLED_REASONS = {
  gone: "Disabled, because the URL answered that it is gone",
  failing: "Disabled after three days of failures",
};

interface WebhookRowProps {
  readonly webhook: Webhook;
  readonly onChanged: () => void;
  readonly onEdit: () => void;
  readonly onRotate: () => void;
  readonly onDelete: () => void;
}

/** A webhook; opened, it shows what was sent to it. */
export function WebhookRow({ webhook, onChanged, onEdit, onRotate, onDelete }: WebhookRowProps): JSX.Element {
  const { id: webhookId, url, description, enabled } = webhook;
  const [isOpen, setOpen] = useState(false);
  const [tests, setTests] = useState(0);
  const name = description ?? new URL(url).host;
  const test = async () => {
    await requested(() => rest.webhooks.test({ webhookId }));
    setOpen(true);
    setTests((count) => count + 1);
  };
  const toggle = async () => {
    await requested(() => rest.webhooks.update({ webhookId, body: { enabled: !enabled } }));
    onChanged();
  };
  return (
    <div class="setting">
      <details class="access-details" open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>
          <span dir="auto">{name}</span>
          <code class="soft facts breakable">{url}</code>
          <StateLine webhook={webhook} />
        </summary>
        {isOpen && <Deliveries key={tests} webhookId={webhookId} onChanged={onChanged} />}
      </details>
      <Menu label={`Actions for ${name}`} icon="more">
        <MenuItem onClick={() => attempt(test())}>Send a test</MenuItem>
        <MenuItem onClick={onEdit}>Edit</MenuItem>
        <MenuItem onClick={onRotate}>New secret</MenuItem>
        <MenuItem onClick={() => attempt(toggle())}>{enabled ? "Disable" : "Enable"}</MenuItem>
        <MenuItem onClick={onDelete}>Delete</MenuItem>
      </Menu>
    </div>
  );
}

/** The occasions of a webhook, or what keeps it from working. */
function StateLine({ webhook }: { webhook: Webhook }): JSX.Element {
  const { enabled, disabledReason, failingSince, types } = webhook;
  if (disabledReason !== undefined) return <span class="bad facts">{DISABLED_REASONS[disabledReason]}</span>;
  if (enabled && failingSince !== undefined) return <span class="bad facts">Failing since {clockTime(Date.parse(failingSince))}</span>;
  return <span class="soft facts">{enabled ? types.map(eventTypeName).join(" · ") : "Disabled"}</span>;
}

function eventTypeName(type: string): string {
  return KIND_NAMES.find(([known]) => known === type)?.[1] ?? type;
}
