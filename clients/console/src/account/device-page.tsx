import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../ui/button.tsx";
import { Field, Form, Problem, useAction } from "../ui/form.tsx";
import { AuthError, auth, signedInUser } from "./auth-client.ts";
import { SignInForm } from "./sign-in-page.tsx";

type Step = "code" | "sign-in" | "old sign-in" | "question" | "allowed" | "refused";

/** Signs another device in, after the person has compared its code. */
export function DevicePage(): JSX.Element {
  const [code, setCode] = useState(new URLSearchParams(location.search).get("user_code") ?? "");
  const [step, setStep] = useState<Step>("code");
  const { run, isBusy, problem } = useAction();
  const ask = async (userCode: string) => {
    if ((await signedInUser()) === null) return setStep("sign-in");
    await auth("device", undefined, { user_code: userCode });
    setStep("question");
  };
  const submit = async ({ code: given = "" }: Readonly<Record<string, string>>) => {
    const userCode = given.replace(/[\s-]/g, "").toUpperCase();
    setCode(userCode);
    await ask(userCode);
  };
  const answer = (path: "approve" | "deny", next: Step) =>
    run(async () => {
      try {
        await auth(`device/${path}`, { userCode: code });
        setStep(next);
      } catch (error) {
        if (!(error instanceof AuthError) || error.code !== "STEP_UP_REQUIRED") throw error;
        setStep("old sign-in");
      }
    });
  return (
    <>
      <h1>Sign in on another device</h1>
      {step === "code" && (
        <Form action="Continue" onSubmit={submit}>
          <Field label="Code that the other device shows" name="code" class="input mono" defaultValue={code} autoComplete="off" autoFocus />
        </Form>
      )}
      {step === "old sign-in" && <p>Your last sign-in was some time ago. Sign in again to allow another device.</p>}
      {(step === "sign-in" || step === "old sign-in") && <SignInForm action="Sign in" onSignedIn={() => ask(code)} />}
      {step === "question" && (
        <>
          <p class="device-code mono">{code}</p>
          <p>A program on another device asks to act in your name. Allow it only if you started it yourself and the code is the same.</p>
          <Problem message={problem} />
          <Button variant="primary" size="wide" disabled={isBusy} onClick={() => answer("approve", "allowed")}>
            Allow
          </Button>
          <Button size="wide" disabled={isBusy} onClick={() => answer("deny", "refused")}>
            Deny
          </Button>
        </>
      )}
      {step === "allowed" && <p role="status">Done. The other device is signed in; you can close this page.</p>}
      {step === "refused" && <p role="status">Denied. You can close this page.</p>}
    </>
  );
}
