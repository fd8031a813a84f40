import type { JSX } from "preact";
import { hasAccounts } from "../gateway/authorization.ts";
import { may } from "../gateway/client.ts";
import { type Preferences, prefer, preferences } from "../page/preferences.ts";
import { ROOT } from "../page/root.ts";
import { Switch } from "../ui/switch.tsx";
import { Toggle } from "../ui/toggle.tsx";
import { Configuration } from "./configuration.tsx";
import { Devices } from "./devices.tsx";
import { Row, Section } from "./row.tsx";
import { SettingsFrame } from "./settings-frame.tsx";

const THEME_NAMES = { system: "System", light: "Light", dark: "Dark" };

/** Preferences of the person, and the settings of the tenant. */
export function SettingsPage(): JSX.Element {
  const { theme, shortcuts } = preferences.value;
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
