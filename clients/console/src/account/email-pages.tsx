import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { Field, Form } from "../ui/form.tsx";
import { auth } from "./auth-client.ts";
import { NewPassword } from "./join-page.tsx";
import { fragment } from "./navigation.ts";

/** Sends a link to reset the password; with the token of such a link, sets a new one. */
export function ResetPasswordPage(): JSX.Element {
  const [result, setResult] = useState<string | null>(null);
  const sendLink = async ({ email = "" }: Readonly<Record<string, string>>) => {
    await auth("request-password-reset", { email });
    setResult("If there is an account with this address, an email is on its way. Its link works for an hour.");
  };
  const setPassword = async ({ password = "" }: Readonly<Record<string, string>>) => {
    await auth("reset-password", { newPassword: password, token: fragment });
    setResult("Your password was changed. Sign in with the new one.");
  };
  return (
    <>
      <h1>Reset your password</h1>
      {result !== null && <p role="status">{result}</p>}
      {result === null && fragment === "" && (
        <Form action="Send a link" onSubmit={sendLink}>
          <Field label="Email address" name="email" type="email" autoComplete="username" autoFocus />
        </Form>
      )}
      {result === null && fragment !== "" && (
        <Form action="Change password" onSubmit={setPassword}>
          <NewPassword />
        </Form>
      )}
      <a href="sign-in">Sign in</a>
    </>
  );
}

/** Confirms an email address by the token of a link. It needs a click, because email scanners open links. */
export function VerifyEmailPage(): JSX.Element {
  const [isDone, setDone] = useState(false);
  const verify = async () => {
    await auth("verify-email", undefined, { token: fragment });
    setDone(true);
  };
  return (
    <>
      <h1>Confirm your email address</h1>
      {isDone ? <p role="status">Your address is confirmed.</p> : <Form action="Confirm" onSubmit={verify} />}
      <a href="./">Open the console</a>
    </>
  );
}
