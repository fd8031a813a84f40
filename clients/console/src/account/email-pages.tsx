import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { accountText as text } from "../texts/account.ts";
import { Field, Form } from "../ui/form.tsx";
import { auth } from "./auth-client.ts";
import { NewPassword } from "./join-page.tsx";
import { fragment } from "./places.ts";

/** Sends a link to reset the password; with the token of such a link, sets a new one. */
export function ResetPasswordPage(): JSX.Element {
  const [result, setResult] = useState<string | null>(null);
  const sendLink = async ({ email = "" }: Readonly<Record<string, string>>) => {
    await auth("request-password-reset", { email });
    setResult(text.linkSent);
  };
  const setPassword = async ({ password = "" }: Readonly<Record<string, string>>) => {
    await auth("reset-password", { newPassword: password, token: fragment });
    setResult(text.passwordSet);
  };
  return (
    <>
      <h1>{text.resetPassword}</h1>
      {result !== null && <p role="status">{result}</p>}
      {result === null && fragment === "" && (
        <Form action={text.sendLink} onSubmit={sendLink}>
          <Field label={text.email} name="email" type="email" autoComplete="username" autoFocus />
        </Form>
      )}
      {result === null && fragment !== "" && (
        <Form action={text.changePassword} onSubmit={setPassword}>
          <NewPassword />
        </Form>
      )}
      <a href="sign-in">{text.signIn}</a>
    </>
  );
}

/** Confirms an email address by the token of a link. It needs a click, because mail scanners open links. */
export function VerifyEmailPage(): JSX.Element {
  const [isDone, setDone] = useState(false);
  const verify = async () => {
    await auth(`verify-email?token=${encodeURIComponent(fragment)}`);
    setDone(true);
  };
  return (
    <>
      <h1>{text.verifyEmail}</h1>
      {isDone ? <p role="status">{text.emailVerified}</p> : <Form action={text.confirm} onSubmit={verify} />}
      <a href="./">{text.backToConsole}</a>
    </>
  );
}
