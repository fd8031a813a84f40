import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { NotificationChannel, NotificationChannels, NotificationSettings } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { announce } from "../page/announce.ts";
import { Section } from "../settings/row.tsx";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { notificationsText as text } from "../texts/notifications.ts";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { ChannelList } from "./channel-list.tsx";
import { QuietHoursForm } from "./quiet-hours-form.tsx";

type Kind = keyof NotificationChannels;

const KINDS = Object.keys(text.kinds) as Kind[];
const CHANNELS = Object.keys(text.channels) as NotificationChannel[];

/** Changes some settings; null removes one. Rejects if the gateway does not accept them. */
export type ChangeSettings = (
  changes: { readonly [Name in keyof NotificationSettings]: NotificationSettings[Name] | null },
) => Promise<void>;

/** Choices of the person: what they are notified of, how, and when. */
export function NotificationsPage(): JSX.Element {
  return <SettingsFrame>{identity.value !== null && may("config:read") && <Settings />}</SettingsFrame>;
}

function Settings(): JSX.Element {
  const [tries, setTries] = useState(0);
  const [changed, setChanged] = useState<NotificationSettings | null>(null);
  const { value, problem: failure } = useLoaded(async () => (await rest.notifications.read()).body, [tries]);
  const { run, isBusy, problem } = useAction();
  const settings = changed ?? value;
  if (failure !== null) return <Failure message={failure.message} onRetry={() => setTries(tries + 1)} />;
  if (settings === null) return <Skeleton lines={6} />;
  const change: ChangeSettings = async (changes) => {
    const body = Object.fromEntries(Object.entries({ ...settings, ...changes }).filter(([, entry]) => entry !== null));
    setChanged((await rest.notifications.replace({ body })).body);
    announce(text.saved);
  };
  const toggle = (kind: Kind, channel: NotificationChannel, isOn: boolean) => {
    const others = (settings.channels?.[kind] ?? []).filter((name) => name !== channel);
    run(() => change({ channels: { ...settings.channels, [kind]: isOn ? [...others, channel] : others } }));
  };
  return (
    <>
      <Section title={text.channelsTitle} description={text.channelsWhy}>
        <div class="channel-table">
          <table>
            <thead>
              <tr>
                <td />
                {CHANNELS.map((channel) => (
                  <th key={channel} scope="col">
                    {text.channels[channel]}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {KINDS.map((kind) => (
                <tr key={kind}>
                  <th scope="row">{text.kinds[kind]}</th>
                  {CHANNELS.map((channel) => (
                    <td key={channel}>
                      <label>
                        <input
                          type="checkbox"
                          aria-label={text.byChannel(text.kinds[kind], text.channels[channel])}
                          checked={settings.channels?.[kind]?.includes(channel) ?? false}
                          disabled={isBusy || !may("config:write")}
                          onChange={({ currentTarget }) => toggle(kind, channel, currentTarget.checked)}
                        />
                      </label>
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      </Section>
      <Problem message={problem} />
      <ChannelList settings={settings} onChange={change} />
      <QuietHoursForm settings={settings} onChange={change} />
    </>
  );
}
