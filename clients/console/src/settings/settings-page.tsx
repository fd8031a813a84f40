import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Device } from "#sdk";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { hasAccounts } from "../gateway/sign-in/authorization.ts";
import { now } from "../page/clock.ts";
import { ago } from "../page/format.ts";
import { type Preferences, prefer, preferences } from "../page/preferences.ts";
import { ROOT } from "../page/root.ts";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { rejectionText } from "../ui/rejection-text.ts";
import { type Rejection, Row, RowProblem, Section } from "../ui/row.tsx";
import { Switch } from "../ui/switch.tsx";
import { Toggle } from "../ui/toggle.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { Configuration } from "./configuration.tsx";
import { SettingsFrame } from "./settings-frame.tsx";

const THEME_NAMES = { system: "System", light: "Light", dark: "Dark" };

/** Preferences of the person, and the settings of the tenant. */
export function SettingsPage(): JSX.Element {
  const { theme, shortcuts, everything } = preferences.value;
  return (
    <SettingsFrame>
      {hasAccounts && (
        <Section title="Account">
          <Row name="Passkeys, password and signed-in devices">
            <a class="button small" href={new URL("account", ROOT).pathname}>
              Manage
            </a>
          </Row>
        </Section>
      )}
      <Section title="Appearance">
        <Row name="Theme">
          <Switch
            label="Theme"
            value={theme}
            choices={(["system", "light", "dark"] as const).map((value) => ({ value, name: THEME_NAMES[value] }))}
            onChange={(value: Preferences["theme"]) => prefer({ theme: value })}
          />
        </Row>
        <Row name="Single-key shortcuts" description="Keys without a modifier, such as N for a new task. Press ? to see all.">
          <Toggle label="Single-key shortcuts" isOn={shortcuts} onChange={(isOn) => prefer({ shortcuts: isOn })} />
        </Row>
        <Row
          name="Show everything"
          description="This shows the demonstration agents, rooms and privacy controls. Otherwise they appear when you need them."
        >
          <Toggle label="Show everything" isOn={everything} onChange={(isOn) => prefer({ everything: isOn })} />
        </Row>
      </Section>
      {may("config:read") && <Devices />}
      {may("config:read") && (
        <Section title="Configuration" description="Settings of the tenant, which all its clients share.">
          <Configuration />
        </Section>
      )}
    </SettingsFrame>
  );
}

/** Devices on which the person uses the gateway. Programs register them, so that many people have none. */
function Devices(): JSX.Element | null {
  const { value } = useLoaded(async () => (await rest.me.listDevices({ limit: 100 })).body.items, []);
  const [removed, setRemoved] = useState<ReadonlySet<string>>(new Set());
  const [rejection, setRejection] = useState<Rejection | null>(null);
  const devices = (value ?? []).filter(({ id, pairedDeviceId }) => pairedDeviceId === undefined && !removed.has(id));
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
    <Section title="Registered browsers and apps">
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
