import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { NotificationChannel, NotificationChannels, NotificationSettings } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { announce } from "../page/announce.ts";
import { Section } from "../settings/row.tsx";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { CHANNEL_NAMES, type ChangeSettings, ChannelList } from "./channel-list.tsx";
import { QuietHoursForm } from "./quiet-hours-form.tsx";

const KIND_NAMES: Record<Kind, string> = {
  request: "An agent waits for my answer",
  approval: "An automation waits for my decision",
  report: "An automation reports a result",
  automationFailed: "An automation has failed",
  turnEnded: "A turn has ended while I was away",
  jobDead: "A job has failed permanently",
  webhookDisabled: "A webhook was disabled",
  budgetExceeded: "A budget was exceeded",
};

type Kind = keyof NotificationChannels;

const KINDS = Object.keys(KIND_NAMES) as Kind[];
const CHANNELS = Object.keys(CHANNEL_NAMES) as NotificationChannel[];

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
    announce("Your settings are saved.");
  };
  const toggle = (kind: Kind, channel: NotificationChannel, isOn: boolean) => {
    const others = (settings.channels?.[kind] ?? []).filter((name) => name !== channel);
    run(() => change({ channels: { ...settings.channels, [kind]: isOn ? [...others, channel] : others } }));
  };
  return (
    <>
      <Section
        title="Notify me"
        description="The gateway notifies you when an agent has waited for your answer for a while, even if this page is closed."
      >
        <div class="channel-table">
          <table>
            <thead>
              <tr>
                <td />
                {CHANNELS.map((channel) => (
                  <th key={channel} scope="col">
                    {CHANNEL_NAMES[channel]}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {KINDS.map((kind) => (
                <tr key={kind}>
                  <th scope="row">{KIND_NAMES[kind]}</th>
                  {CHANNELS.map((channel) => (
                    <td key={channel}>
                      <label>
                        <input
                          type="checkbox"
                          aria-label={`${KIND_NAMES[kind]}: ${CHANNEL_NAMES[channel]}`}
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
