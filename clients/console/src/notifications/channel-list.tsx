import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { NotificationChannel, NotificationSettings } from "#sdk";
import { may } from "../gateway/client.ts";
import { canPush, endPush, isPushed, startPush } from "../gateway/push.ts";
import { rest } from "../gateway/rest.ts";
import { announce } from "../page/announce.ts";
import { Row, Section } from "../settings/row.tsx";
import { notificationsText as text } from "../texts/notifications.ts";
import { Problem, useAction } from "../ui/form.tsx";
import { Toggle } from "../ui/toggle.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { HiddenPageRow } from "./hidden-page-row.tsx";
import type { ChangeSettings } from "./notifications-page.tsx";

/** The ways by which the gateway reaches the person, each with a test. */
export function ChannelList({ settings, onChange }: { settings: NotificationSettings; onChange: ChangeSettings }): JSX.Element {
  const [changes, setChanges] = useState(0);
  const { value } = useLoaded(async () => ({ ...(await rest.notifications.channels()).body, isPushed: await isPushed() }), [changes]);
  const { run, isBusy, problem } = useAction();
  const isLocked = isBusy || value === null || !may("config:write");
  const test = (channel: NotificationChannel) => (
    <button
      type="button"
      class="button small"
      disabled={isLocked}
      aria-label={text.testOf(text.channels[channel])}
      onClick={() =>
        run(async () => {
          await rest.notifications.test({ body: { channel } });
          announce(text.tested);
        })
      }
    >
      {text.test}
    </button>
  );
  // The switch shows at once what the person wants, although the browser asks for its permission first.
  const [wantsPush, setWantsPush] = useState<boolean | null>(null);
  const push = (isOn: boolean) => {
    setWantsPush(isOn);
    run(async () => {
      try {
        if (isOn) await startPush(value?.pushKey ?? "");
        else await endPush();
        setChanges(changes + 1);
      } catch (error) {
        setWantsPush(null);
        throw error;
      }
    });
  };
  const devices = value === null || value.pushDevices === 0 ? "" : ` ${text.devices(value.pushDevices)}`;
  const whyPush = canPush ? (Notification.permission === "denied" ? text.pushBlocked : text.pushWhy) : text.pushNeedsHttps;
  return (
    <Section title={text.ways}>
      <Row name={text.channels.inbox} description={text.inboxWhy}>
        {test("inbox")}
      </Row>
      <HiddenPageRow />
      <Row name={text.push} description={`${whyPush}${devices}`}>
        <span class="row-actions">
          {test("push")}
          <Toggle label={text.push} isOn={wantsPush ?? value?.isPushed ?? false} isDisabled={isLocked || !canPush} onChange={push} />
        </span>
      </Row>
      <Row name={text.channels.email} description={value?.email ? text.emailTo(value.email) : text.noEmail}>
        {test("email")}
      </Row>
      <div class="setting">
        <label class="webhook-url">
          {text.webhookUrl}
          <span class="soft">{text.webhookWhy}</span>
          <input
            type="url"
            class="input"
            defaultValue={settings.webhookUrl ?? ""}
            disabled={isLocked}
            onChange={({ currentTarget }) => run(() => onChange({ webhookUrl: currentTarget.value.trim() || null }))}
          />
        </label>
        {test("webhook")}
      </div>
      <Problem message={problem} />
    </Section>
  );
}
