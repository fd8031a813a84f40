import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { ROOT } from "../page/root.ts";
import { accountText as text } from "../texts/account.ts";
import { Field, Form, Problem, useAction } from "../ui/form.tsx";
import { AuthError, auth } from "./auth-client.ts";

/** A single sign-on provider. */
export interface SsoProvider {
  readonly id: string;
  readonly tenantId: string;
  readonly company: string;
}

/** Companies that the page can name, and whether there are others. */
interface SsoProviderList {
  readonly providers: readonly SsoProvider[];
  readonly hasOthers: boolean;
}

interface SingleSignOnProps {
  /** Address of the page to return to; by default this one. */
  readonly returnTo?: string;
  /** Whether it is a section of the account page, which then shows a failure. */
  readonly isInAccount?: boolean;
}

/** Offers single sign-on. */
export function SingleSignOn({ returnTo = location.href, isInAccount = false }: SingleSignOnProps): JSX.Element | null {
  const [{ providers, hasOthers }, setCompanies] = useState<SsoProviderList>({ providers: [], hasOthers: false });
  const [asksAddress, setAsksAddress] = useState(false);
  const { run, isBusy, problem } = useAction();
  useEffect(() => {
    // Without them, people can still sign in here.
    auth<SsoProviderList>("providers").then(setCompanies, () => undefined);
  }, []);
  const leave = async (choice: { readonly providerId: string } | { readonly email: string }) => {
    const back = new URL(returnTo);
    // Those of an attempt before.
    for (const name of ["error", "error_description"]) back.searchParams.delete(name);
    const request = { ...choice, callbackURL: back.href, errorCallbackURL: new URL(isInAccount ? "account" : "sign-in", ROOT).href };
    const { url } = await auth<{ url: string }>("sign-in/sso", request).catch((error: unknown) => {
      if (error instanceof AuthError && "email" in choice && error.code.startsWith("NO_PROVIDER")) throw new Error(text.noSso);
      throw error;
    });
    location.assign(url);
  };
  if (providers.length === 0 && !hasOthers) return null;
  const choices = (
    <>
      {providers.map(({ id, company }) => (
        <button key={id} type="button" class="button wide" disabled={isBusy} onClick={() => run(() => leave({ providerId: id }))}>
          {text.withCompany(company)}
        </button>
      ))}
      {hasOthers && !asksAddress && (
        <button type="button" class="button wide" onClick={() => setAsksAddress(true)}>
          {text.withSso}
        </button>
      )}
      {asksAddress && (
        <Form action={text.withSso} onSubmit={({ email = "" }) => leave({ email })}>
          <Field label={text.ssoEmail} name="email" type="email" autoComplete="email" autoFocus />
        </Form>
      )}
      <Problem message={problem} />
    </>
  );
  if (!isInAccount) return choices;
  return (
    <section>
      <h2>{text.sso}</h2>
      <p class="soft">{text.ssoHint}</p>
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
  if (error === "account not linked") return text.ssoNotLinked;
  if (error === "NO_ADDRESS") return text.noAddress;
  if (error === "SIGN_IN_TOO_OLD") return text.ssoTooOld;
  if (error === "DEACTIVATED") return text.deactivated;
  if (error === "ADDRESS_TAKEN") return text.addressTaken;
  if (error === "ADDRESS_UNVERIFIED") return text.addressUnverified;
  if (error === "access_denied") return text.ssoDenied;
  if (PROVIDER_FAULTS.has(error)) return text.ssoBroken;
  return error === "FOREIGN_ADDRESS" ? text.foreignAddress : text.ssoFailed;
}
