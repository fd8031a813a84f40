import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { NotificationChannel, NotificationChannels, NotificationSettings } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { afterEarlierSaves } from "../gateway/unchanged.ts";
import { announce } from "../page/announce.ts";
import { showProblem } from "../page/problems.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Failure } from "../ui/failure.tsx";
import { Field, Form, Problem, useAction } from "../ui/form.tsx";
import { Row, Section } from "../ui/row.tsx";
import { SelectField } from "../ui/select-field.tsx";
import { Skeleton } from "../ui/status.tsx";
import { Toggle } from "../ui/toggle.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { CHANNEL_NAMES, type ChangeSettings, ChannelList } from "./channel-list.tsx";

const KIND_NAMES: Record<Kind, string> = {
  request: "An agent waits for my answer",
  approval: "An automation waits for my decision",
  landingHeld: "A landing of mine is held or waiting",
  report: "An automation or a job of tasks reports its result",
  automationFailed: "An automation has failed",
  turnFailed: "A turn of mine has failed",
  turnEnded: "A turn has ended while I was away",
  jobDead: "A job has failed permanently",
  filesLost: "A session may have lost files",
  webhookDisabled: "A webhook was disabled",
  budgetExceeded: "A budget was exceeded",
};

const DEFAULT_QUIET_HOURS = { from: "22:00", to: "07:00", exceptRequests: true };

/** Time zone of this browser, which is that of the person until they choose another one. */
const OWN_ZONE = new Intl.DateTimeFormat().resolvedOptions().timeZone;

type Kind = keyof NotificationChannels;

const KINDS = Object.keys(KIND_NAMES) as Kind[];
const CHANNELS = Object.keys(CHANNEL_NAMES) as NotificationChannel[];

/** Choices of the person: what they are notified of, how, and when. */
export function NotificationsPage(): JSX.Element {
  return <SettingsFrame>{identity.value !== null && may("config:read") && <Settings />}</SettingsFrame>;
}

function Settings(): JSX.Element {
  const [changed, setChanged] = useState<NotificationSettings | null>(null);
  const { value, problem: failure, reload } = useLoaded(async () => (await rest.notifications.read()).body, []);
  const { run, isBusy, problem } = useAction();
  const settings = changed ?? value;
  if (failure !== null) return <Failure message={failure} onRetry={reload} />;
  if (settings === null) return <Skeleton lines={6} />;
  const update = (changesOf: (current: NotificationSettings) => Parameters<ChangeSettings>[0]) =>
    afterEarlierSaves(async () => {
      const { body: current, etag } = await rest.notifications.read();
      const body = Object.fromEntries(Object.entries({ ...current, ...changesOf(current) }).filter(([, entry]) => entry !== null));
      setChanged((await rest.notifications.replace({ body, ifMatch: etag ?? "*" })).body);
      announce("Your settings are saved.");
    });
  const change: ChangeSettings = (changes) => update(() => changes);
  const toggle = (kind: Kind, channel: NotificationChannel, isOn: boolean) =>
    run(() =>
      update(({ channels }) => {
        const others = (channels?.[kind] ?? []).filter((name) => name !== channel);
        return { channels: { ...channels, [kind]: isOn ? [...others, channel] : others } };
      }),
    );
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

/** Hours in which the person is left alone. */
function QuietHoursForm({ settings, onChange }: { settings: NotificationSettings; onChange: ChangeSettings }): JSX.Element {
  const [isOn, setOn] = useState(settings.quietHours !== undefined);
  const { from, to, exceptRequests } = settings.quietHours ?? DEFAULT_QUIET_HOURS;
  const zone = settings.quietHours === undefined ? OWN_ZONE : (settings.timeZone ?? OWN_ZONE);
  const toggle = async (next: boolean) => {
    try {
      setOn(next);
      if (!next && settings.quietHours !== undefined) await onChange({ quietHours: null });
    } catch (error) {
      setOn(true);
      showProblem((error as Error).message);
    }
  };
  return (
    <Section title="Quiet hours" description="Emails, push messages and webhooks wait until the quiet hours end.">
      <Row name="Quiet hours">
        <Toggle label="Quiet hours" isOn={isOn} isDisabled={!may("config:write")} onChange={(next) => void toggle(next)} />
      </Row>
      {isOn && (
        <div class="setting quiet-hours">
          <Form
            action="Save"
            onSubmit={(values) =>
              onChange({
                quietHours: {
                  from: values["from"] ?? from,
                  to: values["to"] ?? to,
                  exceptRequests: values["exceptRequests"] !== undefined,
                },
                timeZone: values["timeZone"] ?? zone,
              })
            }
          >
            <Field label="From" name="from" type="time" defaultValue={from} />
            <Field label="To" name="to" type="time" defaultValue={to} />
            <SelectField
              label="Time zone"
              name="timeZone"
              value={zone}
              choices={Intl.supportedValuesOf("timeZone").map((name) => [name, name])}
            />
            <label class="choice">
              <input type="checkbox" name="exceptRequests" defaultChecked={exceptRequests === true} />
              Notify me anyway when somebody waits for me
            </label>
          </Form>
        </div>
      )}
    </Section>
  );
}
