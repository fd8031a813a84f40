import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { ROOT } from "../page/root.ts";
import { accountText as text } from "../texts/account.ts";
import { Field, Form, Problem, useAction } from "../ui/form.tsx";
import { AuthError, auth } from "./auth-client.ts";

/** A provider at which the people of a company sign in. */
export interface Company {
  readonly id: string;
  readonly tenantId: string;
  readonly company: string;
}

/** Companies that the page can name, and whether there are others. */
interface Companies {
  readonly providers: readonly Company[];
  readonly hasOthers: boolean;
}

/** Offers to sign in at one's company. @param returnTo address of the page to return to, by default this one */
export function CompanySignIn({ returnTo = location.href }: { readonly returnTo?: string }): JSX.Element | null {
  const [{ providers, hasOthers }, setCompanies] = useState<Companies>({ providers: [], hasOthers: false });
  const [asksAddress, setAsksAddress] = useState(false);
  const { run, isBusy, problem } = useAction();
  useEffect(() => {
    // Without them, people can still sign in here.
    auth<Companies>("providers").then(setCompanies, () => undefined);
  }, []);
  const leave = async (choice: { readonly providerId: string } | { readonly email: string }) => {
    const back = new URL(returnTo);
    // Those of an attempt before.
    for (const name of ["error", "error_description"]) back.searchParams.delete(name);
    const request = { ...choice, callbackURL: back.href, errorCallbackURL: new URL("sign-in", ROOT).href };
    const { url } = await auth<{ url: string }>("sign-in/sso", request).catch((error: unknown) => {
      if (error instanceof AuthError && "email" in choice && error.code.startsWith("NO_PROVIDER")) throw new Error(text.noCompany);
      throw error;
    });
    location.assign(url);
  };
  return (
    <>
      {providers.map(({ id, company }) => (
        <button key={id} type="button" class="button wide" disabled={isBusy} onClick={() => run(() => leave({ providerId: id }))}>
          {text.withCompany(company)}
        </button>
      ))}
      {hasOthers && !asksAddress && (
        <button type="button" class="button wide" onClick={() => setAsksAddress(true)}>
          {text.atCompany}
        </button>
      )}
      {asksAddress && (
        <Form action={text.atCompany} onSubmit={({ email = "" }) => leave({ email })}>
          <Field label={text.companyEmail} name="email" type="email" autoComplete="email" autoFocus />
        </Form>
      )}
      <Problem message={problem} />
    </>
  );
}

/** Returns why a sign-in at a company has failed, for the page to which it returns; null if none has. */
export function companyProblem(): string | null {
  const error = new URLSearchParams(location.search).get("error");
  if (error === null) return null;
  if (error === "account not linked") return text.notLinked;
  if (error === "ADDRESS_TAKEN") return text.addressTaken;
  if (error === "ADDRESS_UNVERIFIED") return text.addressUnverified;
  return error === "FOREIGN_ADDRESS" ? text.foreignAddress : text.companyFailed;
}
