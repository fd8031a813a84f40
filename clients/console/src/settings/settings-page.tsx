import type { JSX } from "preact";
import { hasAccounts } from "../gateway/authorization.ts";
import { may } from "../gateway/client.ts";
import { type Preferences, prefer, preferences } from "../page/preferences.ts";
import { ROOT } from "../page/root.ts";
import { settingsText as text } from "../texts/settings.ts";
import { Switch } from "../ui/switch.tsx";
import { Toggle } from "../ui/toggle.tsx";
import { Configuration } from "./configuration.tsx";
import { Devices } from "./devices.tsx";
import { Row, Section } from "./row.tsx";
import { SettingsFrame } from "./settings-frame.tsx";

/** Preferences of the person, and the settings of the tenant. */
export function SettingsPage(): JSX.Element {
  const { theme, shortcuts } = preferences.value;
  return (
    <SettingsFrame>
      {hasAccounts && (
        <Section title={text.account}>
          <Row name={text.accountWays}>
            <a class="button small" href={new URL("account", ROOT).pathname}>
              {text.manage}
            </a>
          </Row>
        </Section>
      )}
      <Section title={text.appearance}>
        <Row name={text.theme}>
          <Switch
            label={text.theme}
            value={theme}
            choices={(["system", "light", "dark"] as const).map((value) => ({ value, name: text.themes[value] }))}
            onChange={(value: Preferences["theme"]) => prefer({ theme: value })}
          />
        </Row>
        <Row name={text.singleKeys} description={text.singleKeysWhy}>
          <Toggle label={text.singleKeys} isOn={shortcuts} onChange={(isOn) => prefer({ shortcuts: isOn })} />
        </Row>
      </Section>
      {may("config:read") && <Devices />}
      {may("config:read") && (
        <Section title={text.configuration} description={text.configurationWhy}>
          <Configuration />
        </Section>
      )}
    </SettingsFrame>
  );
}
