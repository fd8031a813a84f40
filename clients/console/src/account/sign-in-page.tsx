import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { PasswordSignIn } from "../../../../generated/gateway/types.ts";
import { SIGN_IN } from "../page/root.ts";
import { chosenTenant } from "../page/tenant.ts";
import { Button } from "../ui/button.tsx";
import { Field, Form, Problem, useAction } from "../ui/form.tsx";
import { AuthError, auth, signedInUser } from "./auth-client.ts";
import { fragment, needsSso, openPage, tenants } from "./navigation.ts";
import { signInWithPasskey } from "./passkeys.ts";
import { SingleSignOn, ssoProblem } from "./single-sign-on.tsx";
import { SocialSignIn, socialProblem } from "./social-sign-in.tsx";

/** Errors after a used code, five wrong codes or `CODE_WAIT_MS`. The gateway counts an account's wrong codes across sign-ins. */
const ENDED = ["INVALID_TWO_FACTOR_COOKIE", "TOO_MANY_ATTEMPTS_REQUEST_NEW_CODE"];
/** Time for which a password stays valid without its code. */
const CODE_WAIT_MS = 600_000;

/** Signs in, and returns to the page that the person came from. */
export function SignInPage(): JSX.Element {
  const [state, setState] = useState<"checking" | "form" | "no tenant" | "needs sso" | "too old">("checking");
  const [unconfirmed, setUnconfirmed] = useState<string | null>(null);
  const enter = async () => {
    const all = await tenants();
    if ((all.find(({ tenantId }) => tenantId === chosenTenant()) ?? all[0])?.needsSignIn) return setState("too old");
    if (all.length > 0) return openPage(fragment);
    if (await needsSso()) return setState("needs sso");
    const user = await signedInUser();
    if (SIGN_IN?.isOpen && user?.emailVerified === false) setUnconfirmed(user.email);
    else setState("no tenant");
  };
  const signedIn = () => {
    // The error of an earlier attempt would hide the next step.
    history.replaceState(null, "", location.pathname + location.hash);
    return enter();
  };
  useEffect(() => {
    // The person may have a session, and only have left their tenant.
    signedInUser()
      .then((user) => (user === null ? setState("form") : enter()))
      .catch(() => setState("form"));
  }, []);
  // GitHub, Google or Microsoft was the first factor.
  if (new URLSearchParams(location.search).get("step") === "code") {
    return (
      <>
        <h1>Sign in</h1>
        <CodeForm onSignedIn={async () => openPage(fragment)} onEnded={signInEnded} />
        <a href="sign-in">Start again</a>
      </>
    );
  }
  if (unconfirmed !== null) return <Unconfirmed email={unconfirmed} onContinue={enter} />;
  if (state === "checking") return <p class="unseen">Sign in</p>;
  if (state === "no tenant") return <WithoutTenant />;
  return (
    <>
      <h1>Sign in</h1>
      <Problem
        message={
          socialProblem() ??
          ssoProblem() ??
          (state === "needs sso" ? "Your company requires single sign-on. Continue with your company to sign in." : null)
        }
      />
      {state === "too old" && <p role="status">Your sign-in is older than this tenant allows. Sign in again.</p>}
      <SignInForm action="Sign in" onSignedIn={signedIn} />
      {state === "too old" && <a href="account">Your account</a>}
      {SIGN_IN?.canSendEmail ? (
        <a href="reset-password">Forgot your password?</a>
      ) : (
        <p class="soft">If you cannot sign in, ask the gateway's operator for a recovery link.</p>
      )}
      {SIGN_IN?.isOpen && <a href="join">Create account</a>}
    </>
  );
}

function WithoutTenant(): JSX.Element {
  return (
    <>
      <h1>No access</h1>
      <p>You are signed in, but not a member of any tenant. Ask a colleague for an invitation.</p>
      <Form action="Sign out" onSubmit={() => auth("sign-out", {}).then(() => location.reload())} />
      <a href="account">Your account</a>
    </>
  );
}

/** Waits until a person has confirmed the address of a new account. */
function Unconfirmed({ email, onContinue }: { readonly email: string; readonly onContinue: () => Promise<void> }): JSX.Element {
  const { run, isBusy, problem } = useAction();
  return (
    <>
      <h1>Confirm your email address</h1>
      <p role="status">Open the link that was sent to {email} to confirm your address. Then continue.</p>
      <Problem message={problem} />
      <Button variant="primary" size="wide" disabled={isBusy} onClick={() => run(onContinue)}>
        Continue
      </Button>
      <Button variant="quiet" disabled={isBusy} onClick={() => run(() => auth("send-verification-email", { email }))}>
        Send the link again
      </Button>
      <a href="account">Your account</a>
    </>
  );
}

interface SignInFormProps {
  readonly action: string;
  /** Address of the person, if only they may sign in. */
  readonly email?: string | undefined;
  readonly onSignedIn: () => Promise<void>;
  /** Address to return to from a single sign-on provider; by default that of the page. */
  readonly returnTo?: string;
}

/** Asks for a password or a passkey, and for a code if the account requires one. */
export function SignInForm({ action, email: known, onSignedIn, returnTo }: SignInFormProps): JSX.Element {
  // Set while the sign-in waits for a code.
  const [pending, setPending] = useState<{ readonly request: PasswordSignIn; readonly until: number } | null>(null);
  const { run, isBusy, problem } = useAction();
  if (pending !== null) {
    const repeatPassword = async () => {
      if (Date.now() < pending.until) return auth("sign-in/email", pending.request);
      setPending(null);
      run(signInEnded);
      return signInEnded();
    };
    return <CodeForm onSignedIn={onSignedIn} onEnded={repeatPassword} />;
  }
  const submit = async ({ email = "", password = "" }: Readonly<Record<string, string>>) => {
    const { twoFactorRedirect } = await auth("sign-in/email", { email, password });
    if (twoFactorRedirect) setPending({ request: { email, password }, until: Date.now() + CODE_WAIT_MS });
    else await onSignedIn();
  };
  const usePasskey = async () => {
    await signInWithPasskey();
    await onSignedIn();
  };
  return (
    <>
      <Form action={action} onSubmit={submit}>
        <Field
          label="Email address"
          name="email"
          type="email"
          autoComplete="username webauthn"
          defaultValue={known}
          readOnly={known !== undefined}
          autoFocus={known === undefined}
        />
        <Field label="Password" name="password" type="password" autoComplete="current-password" autoFocus={known !== undefined} />
      </Form>
      <Problem message={problem} />
      <Button size="wide" disabled={isBusy} onClick={() => run(usePasskey)}>
        Sign in with a passkey
      </Button>
      <SingleSignOn {...(returnTo === undefined ? {} : { returnTo })} />
      <SocialSignIn {...(returnTo === undefined ? {} : { returnTo })} />
    </>
  );
}

function signInEnded(): Promise<never> {
  return Promise.reject(new Error("This sign-in has ended. Start again."));
}

interface CodeFormProps extends Pick<SignInFormProps, "onSignedIn"> {
  /** Repeats the first factor if the gateway has ended the sign-in, or rejects. */
  readonly onEnded: () => Promise<unknown>;
}

/** Asks for the second factor. */
function CodeForm({ onSignedIn, onEnded }: CodeFormProps): JSX.Element {
  const [hasApp, setHasApp] = useState(true);
  const submit = async ({ code = "" }: Readonly<Record<string, string>>) => {
    const verify = () => auth(hasApp ? "two-factor/verify-totp" : "two-factor/verify-backup-code", { code: code.trim() });
    await verify().catch((error: unknown) => {
      if (!(error instanceof AuthError && ENDED.includes(error.code))) throw error;
      return onEnded().then(verify);
    });
    await onSignedIn();
  };
  return (
    <>
      <h2>Confirm that it is you</h2>
      <Form key={String(hasApp)} action="Confirm" onSubmit={submit}>
        {hasApp ? (
          <Field
            label="Code from your authenticator app"
            name="code"
            inputMode="numeric"
            autoComplete="one-time-code"
            pattern="\s*\d{6}\s*"
            autoFocus
          />
        ) : (
          <Field label="Backup code" name="code" autoComplete="off" autoFocus />
        )}
      </Form>
      <Button variant="quiet" onClick={() => setHasApp(!hasApp)}>
        {hasApp ? "Use a backup code" : "Use the authenticator app"}
      </Button>
    </>
  );
}
