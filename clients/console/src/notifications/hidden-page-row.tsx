import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { canNotify } from "../gateway/notifications.ts";
import { prefer, preferences } from "../page/preferences.ts";
import { Row } from "../settings/row.tsx";
import { Toggle } from "../ui/toggle.tsx";

const HIDDEN_PAGE_LABEL = "Notify me when an agent needs me";

/** Notifications of the page itself, while it is open but hidden. The browser asks for its permission when the person switches them on. */
export function HiddenPageRow(): JSX.Element {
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
