import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import type { NotificationChannel, NotificationSettings } from "#sdk";
import { may } from "../gateway/client.ts";
import { canNotify } from "../gateway/notifications.ts";
import { canPush, endPush, isPushed, startPush } from "../gateway/push.ts";
import { rest } from "../gateway/rest.ts";
import { announce } from "../page/announce.ts";
import { counted } from "../page/format.ts";
import { prefer, preferences } from "../page/preferences.ts";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { Row, Section } from "../ui/row.tsx";
import { Toggle } from "../ui/toggle.tsx";
import { useLoaded } from "../ui/use-loaded.ts";

/** Names of the channels. */
export const CHANNEL_NAMES: Record<NotificationChannel, string> = { inbox: "Inbox", email: "Email", push: "Push", webhook: "Webhook" };

const HIDDEN_PAGE_LABEL = "Notify me when an agent needs me";

/** Changes some settings; null removes one. Rejects if the gateway does not accept them. */
export type ChangeSettings = (
  changes: { readonly [Name in keyof NotificationSettings]: NotificationSettings[Name] | null },
) => Promise<void>;

/** The ways by which the gateway reaches the person, each with a test. */
export function ChannelList({ settings, onChange }: { settings: NotificationSettings; onChange: ChangeSettings }): JSX.Element {
  const { value, reload } = useLoaded(async () => ({ ...(await rest.notifications.channels()).body, isPushed: await isPushed() }), []);
  const { run, isBusy, problem } = useAction();
  const isLocked = isBusy || value === null || !may("config:write");
  // A click on Test first ends the edit of the URL. Saving that must not disable the button, and the test has to wait for it.
  const url = useAction();
  const urlSaved = useRef(Promise.resolve());
  const saveUrl = (webhookUrl: string | null) => {
    urlSaved.current = onChange({ webhookUrl });
    return urlSaved.current;
  };
  const test = (channel: NotificationChannel) => (
    <Button
      size="small"
      disabled={isLocked}
      aria-label={`Test: ${CHANNEL_NAMES[channel]}`}
      onClick={() =>
        run(async () => {
          if (channel === "webhook") await urlSaved.current;
          await rest.notifications.test({ body: { channel } });
          announce("The test is on its way.");
        })
      }
    >
      Test
    </Button>
  );
  // The switch shows at once what the person wants, although the browser asks for its permission first.
  const [wantsPush, setWantsPush] = useState<boolean | null>(null);
  const push = (isOn: boolean) => {
    setWantsPush(isOn);
    run(async () => {
      try {
        if (isOn) await startPush(value?.pushKey ?? "");
        else await endPush();
        reload();
      } catch (error) {
        setWantsPush(null);
        throw error;
      }
    });
  };
  const devices =
    value === null || value.pushDevices === 0 ? "" : ` ${counted(value.pushDevices, "browser is", "browsers are")} registered.`;
  const whyPush = canPush
    ? Notification.permission === "denied"
      ? "The browser blocks notifications of this page. Allow them in its settings."
      : "Push messages arrive while the console is closed, and have buttons for your answer."
    : "Push messages need a browser that supports them, and a gateway with HTTPS.";
  return (
    <Section title="Ways to reach you">
      <Row name={CHANNEL_NAMES.inbox} description="The inbox is on every page of the console.">
        {test("inbox")}
      </Row>
      <HiddenPageRow />
      <Row name="Push messages in this browser" description={`${whyPush}${devices}`}>
        <span class="row-actions">
          {test("push")}
          <Toggle
            label="Push messages in this browser"
            isOn={wantsPush ?? value?.isPushed ?? false}
            isDisabled={isLocked || !canPush}
            onChange={push}
          />
        </span>
      </Row>
      <Row
        name={CHANNEL_NAMES.email}
        description={
          value?.email
            ? `Emails go to ${value.email}.`
            : "The gateway cannot send you email: it has no mail server, or your account has no confirmed address."
        }
      >
        {test("email")}
      </Row>
      <div class="setting">
        <label class="webhook-url">
          Webhook<span class="soft">URL that receives each notification, such as an incoming webhook of a chat.</span>
          <input
            type="url"
            class="input"
            defaultValue={settings.webhookUrl ?? ""}
            disabled={isLocked}
            onChange={({ currentTarget }) => url.run(() => saveUrl(currentTarget.value.trim() || null))}
          />
        </label>
        {test("webhook")}
      </div>
      <Problem message={problem ?? url.problem} />
    </Section>
  );
}

/** Notifications of the page itself, while it is open but hidden. The browser asks for its permission when the person switches them on. */
function HiddenPageRow(): JSX.Element {
  const [permission, setPermission] = useState(canNotify ? Notification.permission : "denied");
  const change = async (isOn: boolean) => {
    if (isOn) setPermission(await Notification.requestPermission());
    prefer({ notifications: isOn });
  };
  const isOn = preferences.value.notifications && permission === "granted";
  const why =
    permission === "denied"
      ? "This browser blocks notifications of this page. Allow them in its settings."
      : "While this page is open but hidden.";
  return (
    <Row
      name={HIDDEN_PAGE_LABEL}
      description={canNotify ? why : "This browser shows notifications only of pages that are loaded with HTTPS."}
    >
      <Toggle label={HIDDEN_PAGE_LABEL} isOn={isOn} isDisabled={permission === "denied"} onChange={(next) => void change(next)} />
    </Row>
  );
}
