import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Device } from "#sdk";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { now } from "../page/clock.ts";
import { ago } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { rejectionText } from "../ui/requested.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { type Rejection, RowProblem, Section } from "./row.tsx";

/** Devices on which the person uses the gateway. Programs register them, so that many people have none. */
export function Devices(): JSX.Element | null {
  const { value } = useLoaded(async () => (await rest.me.listDevices({ limit: 100 })).body.items, []);
  const [removed, setRemoved] = useState<ReadonlySet<string>>(new Set());
  const [rejection, setRejection] = useState<Rejection | null>(null);
  const devices = (value ?? []).filter(({ id }) => !removed.has(id));
  if (devices.length === 0) return null;
  const remove = async ({ id: deviceId, name }: Device) => {
    if (!confirm(`Remove ${name} with its settings? This cannot be undone.`)) return;
    try {
      await rest.me.deleteDevice({ deviceId });
      setRemoved(new Set([...removed, deviceId]));
    } catch (error) {
      setRejection({ row: deviceId, reason: rejectionText(error) });
    }
  };
  return (
    <Section title="Devices">
      {devices.map((device) => (
        <div key={device.id} class="setting">
          <div class="cut">
            <span>{device.name}</span>
            <p class="soft cut">{[device.platform, ago(Date.parse(device.updatedAt), now.value)].filter(Boolean).join(" · ")}</p>
          </div>
          {may("config:write") && (
            <Button variant="icon" aria-label={`Remove ${device.name}`} title="Remove" onClick={() => void remove(device)}>
              <Icon name="close" />
            </Button>
          )}
          <RowProblem rejection={rejection} row={device.id} />
        </div>
      ))}
    </Section>
  );
}
