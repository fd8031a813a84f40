import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { canPush, startPush } from "../gateway/push.ts";
import { rest } from "../gateway/rest.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Dialog } from "../ui/dialog.tsx";

const TITLE = "This device is paired";

/** Offers push messages to a device that has just been paired. */
export function PushOffer(): JSX.Element | null {
  const [isOpen, setOpen] = useState(true);
  useEffect(() => history.replaceState(history.state, "", location.pathname), []);
  const close = () => setOpen(false);
  const start = async () => startPush((await rest.notifications.channels()).body.pushKey);
  if (!isOpen) return null;
  return canPush ? (
    <ConfirmDialog title={TITLE} action="Turn on push messages" cancel="Not now" onConfirm={start} onClose={close}>
      <p>Push messages notify you when an agent needs you, also while this page is closed.</p>
    </ConfirmDialog>
  ) : (
    <Dialog title={TITLE} onClose={close}>
      <p>For push messages, add this page to your home screen. Open it there, and turn them on in Settings, under Notifications.</p>
    </Dialog>
  );
}
