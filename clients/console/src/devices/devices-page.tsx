import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { CopyButton } from "../content/code-block.tsx";
import { rest } from "../gateway/rest.ts";
import { now } from "../page/clock.ts";
import { ago } from "../page/format.ts";
import { attempt } from "../page/problems.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { QrCode } from "../ui/qr-code.tsx";
import { requested } from "../ui/requested.ts";
import { Row } from "../ui/row.tsx";
import { PAGE, useListed } from "../ui/use-lists.ts";

/** The phones that are paired with the user's own gateway. */
export function DevicesPage(): JSX.Element {
  const devices = useListed(() => Array.fromAsync(rest.pairedDevices.list({ limit: PAGE })));
  const [isPairing, setPairing] = useState(false);
  const revoke = (pairedDeviceId: string) => attempt(rest.pairedDevices.delete({ pairedDeviceId }).finally(devices.reload));
  const close = () => {
    setPairing(false);
    devices.reload();
  };
  return (
    <SettingsFrame>
      <ListSection
        title="Paired devices"
        description="Paired devices reach your own gateway through a tunnel, and act as you until you revoke them."
        list={devices}
        empty="No device is paired."
        action={<Button onClick={() => setPairing(true)}>Pair a phone</Button>}
      >
        {({ id, name, origin, createdAt }) => (
          <Row key={id} name={name} description={`${new URL(origin).host} · ${ago(Date.parse(createdAt), now.value)}`}>
            <Button size="small" aria-label={`Revoke ${name}`} onClick={() => revoke(id)}>
              Revoke
            </Button>
          </Row>
        )}
      </ListSection>
      {isPairing && <PairDialog onClose={close} />}
    </SettingsFrame>
  );
}

function PairDialog({ onClose }: { onClose: () => void }): JSX.Element {
  const [link, setLink] = useState<string | null>(null);
  const create = async ({ url }: Readonly<Record<string, string>>) => {
    const { body } = await requested(() => rest.pairedDevices.createLink({ body: url ? { url } : {} }), { url: "The address" });
    setLink(body.link);
  };
  return (
    <Dialog title="Pair a phone" onClose={onClose}>
      {link === null ? (
        <Form action="Show the code" onSubmit={create}>
          <Field label="Address of your tunnel" name="url" type="url" required={false} hint="Leave it empty to set up tailscale serve." />
        </Form>
      ) : (
        <>
          <p>Scan this with your phone. It works once, for five minutes.</p>
          <QrCode content={link} label="QR code that pairs a phone" />
          <CopyButton content={link} label="Copy the link" variant="normal" />
        </>
      )}
    </Dialog>
  );
}
