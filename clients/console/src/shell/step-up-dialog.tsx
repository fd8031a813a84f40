import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { auth, signedInUser } from "../account/auth-client.ts";
import { SignInForm } from "../account/sign-in-page.tsx";
import { identity } from "../gateway/client.ts";
import { sessionGrant } from "../gateway/sign-in/authorization.ts";
import type { StepUp } from "../gateway/sign-in/step-up.ts";
import { signedIn } from "../gateway/sign-in/token.ts";
import { Dialog } from "../ui/dialog.tsx";

/** Asks a person with an account at the gateway to sign in again, over whatever the page shows. */
export function StepUpDialog({ onEnd }: StepUp): JSX.Element {
  const [earlier] = useState(() => currentSession());
  const confirm = async () => {
    const user = await signedInUser();
    if (user?.id !== identity.value?.userId) {
      // Otherwise the page would continue in the name of somebody else.
      await auth("sign-out", {});
      throw new Error(`This is the account of somebody else. Sign in as ${identity.value?.email ?? ""}.`);
    }
    const grant = await sessionGrant();
    if (grant !== null) signedIn(grant);
    // The new session takes the place of the earlier one.
    const id = await earlier;
    if (id !== undefined) await auth("sessions/end", { id });
    onEnd(true);
  };
  return (
    <Dialog title="Confirm that it is you" isForm onClose={() => onEnd(false)}>
      <p>This needs a recent sign-in. What you have typed stays, unless you leave the page for single sign-on.</p>
      <SignInForm action="Confirm" email={identity.value?.email} onSignedIn={confirm} />
    </Dialog>
  );
}

/** Returns the ID of the browser's session at the gateway; undefined if there is none any more. */
async function currentSession(): Promise<string | undefined> {
  const { sessions } = await auth("sessions").catch(() => ({ sessions: [] }));
  return sessions.find(({ isCurrent }) => isCurrent)?.id;
}
