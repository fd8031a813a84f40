import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { keptRoleText } from "../page/role-name.ts";
import { ROOT, SIGN_IN } from "../page/root.ts";
import { chooseTenant } from "../page/tenant.ts";
import { Button } from "../ui/button.tsx";
import { Field, Form, Problem, useAction } from "../ui/form.tsx";
import { auth } from "./auth-client.ts";
import { fragment, openPage } from "./navigation.ts";
import { SignInForm } from "./sign-in-page.tsx";
import { SingleSignOn } from "./single-sign-on.tsx";
import { SocialSignIn } from "./social-sign-in.tsx";

/** In place of the invitation's token, after a sign-in on another site. The browser has the token in a cookie since then. */
const FROM_SSO = "signed-in";

/** Whether the page creates accounts without an invitation. */
const isOpen = fragment === "" && SIGN_IN?.isOpen === true;

/** Joins a tenant by the invitation in the link, with a new account or an existing one. */
export function JoinPage(): JSX.Element {
  const [isValid, setValid] = useState(false);
  const [isNew, setNew] = useState(true);
  // The invited address, if it has an account.
  const [account, setAccount] = useState<string>();
  const [invited, setInvited] = useState<string>();
  // Reason why the person does not get the invited role.
  const [kept, setKept] = useState<string>();
  const { run, isBusy, problem } = useAction();
  useEffect(() => {
    run(async () => {
      if (fragment === FROM_SSO) return accept();
      if (isOpen) return setValid(true);
      const opened = await auth("invitation", { token: fragment });
      setInvited(opened.email);
      setAccount(opened.account);
      setNew(opened.account === undefined);
      setValid(true);
    });
  }, []);
  const accept = async () => {
    // Without an invitation, the sign-in page explains what to do next.
    if (isOpen) return openPage("sign-in");
    const joined = await auth("accept", {});
    chooseTenant(joined.tenantId);
    if (joined.invitedRole === undefined) openPage("");
    else setKept(keptRoleText(joined));
  };
  const toggle = async () => {
    if (account !== undefined) await auth("invitation", { token: fragment, isNotMine: !isNew });
    setNew(!isNew);
  };
  const toNew = account === undefined ? "I have no account yet" : "That account is not mine";
  const returnTo = new URL(isOpen ? "sign-in" : `join#${FROM_SSO}`, ROOT).href;
  const create = async ({ name = "", email = "", password = "" }: Readonly<Record<string, string>>) => {
    await auth("sign-up/email", { name, email, password });
    await accept();
  };
  if (kept !== undefined) {
    return (
      <>
        <h1>You are a member already</h1>
        <p role="status">{kept}</p>
        <a href="./">Open the console</a>
      </>
    );
  }
  return (
    <>
      <h1>Join Diminuendo</h1>
      <Problem message={fragment === "" && !isOpen ? "The link is not complete. Open it exactly as you received it." : problem} />
      {isBusy && <p role="status">Checking your invitation …</p>}
      {/* Many open the link again that they have joined by. */}
      {!isValid && problem !== null && <a href="sign-in">I have an account already</a>}
      {account !== undefined && (
        <p role="status">
          {isNew
            ? `A new account takes ${account} from the existing one, unless that has confirmed it. The existing account is signed out, and you get none of its private sessions. This cannot be undone.`
            : `There is an account for ${account} already. Sign in to keep it, and to confirm the address.`}
        </p>
      )}
      {isValid && isNew && (
        <Form action="Create account" onSubmit={create}>
          <Field label="Name" name="name" autoComplete="name" autoFocus />
          <Field label="Email address" name="email" type="email" autoComplete="username" defaultValue={invited} />
          <NewPassword />
        </Form>
      )}
      {isValid && isNew && <SingleSignOn returnTo={returnTo} />}
      {isValid && isNew && <SocialSignIn returnTo={returnTo} />}
      {isValid && !isNew && <SignInForm action="Sign in and join" email={account} onSignedIn={accept} returnTo={returnTo} />}
      {isValid && (
        <Button variant="quiet" disabled={isBusy} onClick={() => run(toggle)}>
          {isNew ? "I have an account already" : toNew}
        </Button>
      )}
    </>
  );
}

export function NewPassword(): JSX.Element {
  return (
    <Field
      label="New password"
      name="password"
      type="password"
      autoComplete="new-password"
      minLength={15}
      maxLength={128}
      hint="At least 15 characters. A few random words are easy to remember."
    />
  );
}
