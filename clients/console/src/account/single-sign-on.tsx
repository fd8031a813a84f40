import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { AccountProviders } from "../../../../generated/gateway/types.ts";
import { ROOT } from "../page/root.ts";
import { Button } from "../ui/button.tsx";
import { Field, Form, Problem, useAction } from "../ui/form.tsx";
import { AuthError, auth } from "./auth-client.ts";

/** Note for people whose company has a provider. */
export const SINGLE_SIGN_ON_HINT = "You can also use single sign-on. It opens only the tenant of your company.";

/** Error of a sign-in whose provider reports no address. */
export const NO_ADDRESS = "Your provider reports no email address for you. Add one there, or ask your administrator.";

interface SingleSignOnProps {
  /** Address of the page to return to; by default this one. */
  readonly returnTo?: string;
  /** Whether it is a section of the account page, which then shows a failure. */
  readonly isInAccount?: boolean;
}

/** Offers single sign-on. */
export function SingleSignOn({ returnTo = location.href, isInAccount = false }: SingleSignOnProps): JSX.Element | null {
  const [{ providers, hasOthers }, setCompanies] = useState<AccountProviders>({ providers: [], hasOthers: false });
  const [asksAddress, setAsksAddress] = useState(false);
  const { run, isBusy, problem } = useAction();
  useEffect(() => {
    // Without them, people can still sign in here.
    auth("providers").then(setCompanies, () => undefined);
  }, []);
  const leave = async (choice: { readonly providerId: string } | { readonly email: string }) => {
    const back = new URL(returnTo);
    // Those of an attempt before.
    for (const name of ["error", "error_description"]) back.searchParams.delete(name);
    const request = { ...choice, callbackURL: back.href, errorCallbackURL: new URL(isInAccount ? "account" : "sign-in", ROOT).href };
    const { url } = await auth("sign-in/sso", request).catch((error: unknown) => {
      if (error instanceof AuthError && "email" in choice && error.code.startsWith("NO_PROVIDER"))
        throw new Error("Single sign-on is not set up for this email domain. Check the address, or sign in with a password or passkey.");
      throw error;
    });
    location.assign(url);
  };
  if (providers.length === 0 && !hasOthers) return null;
  const choices = (
    <>
      {providers.map(({ id, company }) => (
        <Button size="wide" key={id} disabled={isBusy} onClick={() => run(() => leave({ providerId: id }))}>
          Continue with {company}
        </Button>
      ))}
      {hasOthers && !asksAddress && (
        <Button size="wide" onClick={() => setAsksAddress(true)}>
          Use single sign-on (SSO)
        </Button>
      )}
      {asksAddress && (
        <Form action="Use single sign-on (SSO)" onSubmit={({ email = "" }) => leave({ email })}>
          <Field label="Work email address" name="email" type="email" autoComplete="email" autoFocus />
        </Form>
      )}
      <Problem message={problem} />
    </>
  );
  if (!isInAccount) return choices;
  return (
    <section>
      <h2>Single sign-on</h2>
      <p class="soft">{SINGLE_SIGN_ON_HINT}</p>
      {choices}
    </section>
  );
}

/** Errors of the library and of OAuth that a person cannot resolve. */
const PROVIDER_FAULTS = new Set([
  "invalid_provider",
  "discovery_failed",
  "invalid_scope",
  "invalid_request",
  "unauthorized_client",
  "unsupported_response_type",
]);

/** Returns why single sign-on has failed, for the page to which it returns; null if none has. */
export function ssoProblem(): string | null {
  const error = new URLSearchParams(location.search).get("error");
  if (error === null) return null;
  if (error === "account not linked")
    return "There is an account with your address already. Sign in with its password or a passkey, then continue with your company: here, or on the page of your account. If the account is not yours, open an invitation for your address.";
  if (error === "NO_ADDRESS") return NO_ADDRESS;
  if (error === "SIGN_IN_TOO_OLD")
    return "Your company has not confirmed a recent sign-in. Sign out there and try again, or ask an owner of the tenant.";
  if (error === "DEACTIVATED") return "Your company has deactivated your access. Ask its administrators.";
  if (error === "ADDRESS_TAKEN")
    return "Your address belongs to an account that is linked to another single sign-on user. Ask the operator of the gateway.";
  if (error === "ADDRESS_UNVERIFIED")
    return "There is an account with your address already, and your single sign-on provider has not verified the address. Sign in with a password or a passkey, or ask your administrator to verify it.";
  if (error === "access_denied") return "Single sign-on was cancelled, or your company has not given you access to this application.";
  if (PROVIDER_FAULTS.has(error))
    return "The single sign-on provider is unavailable or not set up correctly. Ask your administrator: the gateway's log has the reason.";
  return error === "FOREIGN_ADDRESS"
    ? "Your single sign-on provider reports an address outside of the company's email domains. Ask your administrator."
    : "Single sign-on was not completed. Try again.";
}
