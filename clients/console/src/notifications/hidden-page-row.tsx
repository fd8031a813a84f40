import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { canNotify } from "../gateway/notifications.ts";
import { prefer, preferences } from "../page/preferences.ts";
import { Row } from "../settings/row.tsx";
import { settingsText as text } from "../texts/settings.ts";
import { Toggle } from "../ui/toggle.tsx";

/** Notifications of the page itself, while it is open but hidden. The browser asks for its permission when the person switches them on. */
export function HiddenPageRow(): JSX.Element {
  const [permission, setPermission] = useState(canNotify ? Notification.permission : "denied");
  const change = async (isOn: boolean) => {
    if (isOn) setPermission(await Notification.requestPermission());
    prefer({ notifications: isOn });
  };
  const isOn = preferences.value.notifications && permission === "granted";
  const why = permission === "denied" ? text.notificationsAreBlocked : text.notifyWhy;
  return (
    <Row name={text.notify} description={canNotify ? why : text.notificationsNeedHttps}>
      <Toggle label={text.notify} isOn={isOn} isDisabled={permission === "denied"} onChange={(next) => void change(next)} />
    </Row>
  );
}
