import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { TwoFactorEnrolment } from "../../../../generated/gateway/types.ts";
import { Button } from "../ui/button.tsx";
import { Field, Form } from "../ui/form.tsx";
import { QrCode } from "../ui/qr-code.tsx";
import { Section } from "../ui/row.tsx";
import { auth } from "./auth-client.ts";

/** Turns codes from an authenticator app on and off. */
export function TwoFactor({ isOn, onChange }: { isOn: boolean; onChange: () => Promise<void> }): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const [enrolment, setEnrolment] = useState<TwoFactorEnrolment | null>(null);
  const begin = async ({ password = "" }: Readonly<Record<string, string>>) => {
    if (isOn) {
      await auth("two-factor/disable", { password });
      setOpen(false);
      await onChange();
    } else {
      setEnrolment(await auth("two-factor/enable", { password }));
    }
  };
  const confirm = async ({ code = "" }: Readonly<Record<string, string>>) => {
    await auth("two-factor/verify-totp", { code: code.trim() });
    setEnrolment(null);
    setOpen(false);
    await onChange();
  };
  return (
    <Section title="Two-factor authentication">
      <div class="setting">
        <p>After your password, a code from an authenticator app is required.</p>
        {isOn && <span class="good">On</span>}
        <Button size="small" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOn ? "Turn off" : "Turn on"}
        </Button>
      </div>
      {isOpen && enrolment === null && (
        <div class="padded">
          <Form action={isOn ? "Turn off" : "Continue"} onSubmit={begin}>
            <Field label="Current password" name="password" type="password" autoComplete="current-password" autoFocus />
          </Form>
        </div>
      )}
      {isOpen && enrolment !== null && (
        <div class="padded enrolment">
          <p>Scan this with your authenticator app, or enter the key by hand.</p>
          <QrCode content={enrolment.totpURI} label="QR code for the authenticator app" />
          <code>{new URL(enrolment.totpURI).searchParams.get("secret")}</code>
          <p>Keep these backup codes in a safe place. Each works once, when you do not have the app.</p>
          <ul class="backup-codes mono">
            {enrolment.backupCodes.map((code) => (
              <li key={code}>{code}</li>
            ))}
          </ul>
          <Form action="Turn on" onSubmit={confirm}>
            <Field
              label="Code from your authenticator app"
              name="code"
              inputMode="numeric"
              autoComplete="one-time-code"
              pattern="\s*\d{6}\s*"
            />
          </Form>
        </div>
      )}
    </Section>
  );
}
