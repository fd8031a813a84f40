import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { ROOT } from "../page/root.ts";
import { accountText as text } from "../texts/account.ts";
import { Problem, useAction } from "../ui/form.tsx";
import { auth } from "./auth-client.ts";

export type Service = keyof typeof text.services;

/** Returns the services that the gateway offers. */
export function useServices(): readonly Service[] {
  const [{ services }, setOffer] = useState<{ readonly services: readonly Service[] }>({ services: [] });
  useEffect(() => {
    // Without them, people can still sign in here.
    auth<{ services: Service[] }>("services").then(setOffer, () => undefined);
  }, []);
  return services;
}

/** Opens the page of a service, to sign in or to link it to the account. */
export async function leaveFor(provider: Service, path: "sign-in/social" | "services/link", returnTo: string): Promise<void> {
  const back = new URL(returnTo);
  // Those of an attempt before.
  for (const name of ["error", "error_description", "service"]) back.searchParams.delete(name);
  const errorCallbackURL = (path === "services/link" ? back : new URL("sign-in", ROOT)).href;
  location.assign((await auth<{ url: string }>(path, { provider, callbackURL: back.href, errorCallbackURL })).url);
}

/** Offers to sign in with GitHub, Google and Microsoft. @param returnTo address of the page to return to, by default this one */
export function SocialSignIn({ returnTo = location.href }: { readonly returnTo?: string }): JSX.Element {
  const services = useServices();
  const { run, isBusy, problem } = useAction();
  return (
    <>
      {services.map((service) => (
        <button
          key={service}
          type="button"
          class="button wide"
          disabled={isBusy}
          onClick={() => run(() => leaveFor(service, "sign-in/social", returnTo))}
        >
          {text.withCompany(text.services[service])}
        </button>
      ))}
      {problem !== null && <Problem message={problem} />}
    </>
  );
}

/** Returns why a sign-in with one of the services has failed, for the page to which it returns; null if none has. */
export function socialProblem(): string | null {
  const query = new URLSearchParams(location.search);
  const name = Object.entries(text.services).find(([service]) => service === query.get("service"))?.[1];
  const error = query.get("error");
  if (name === undefined || error === null) return null;
  const problems = new Map([
    ["UNINVITED", text.uninvited],
    ["UNVERIFIED", text.unverifiedAt(name)],
    ["ADDRESS_TAKEN", text.takenAt(name)],
    ["COMPANY_ACCOUNT", text.companyAccount],
    ["OTHER_DIRECTORY", text.otherDirectory],
    ["NO_ADDRESS", text.noAddress],
    ["LINK_REQUIRED", text.linkRequired(name)],
    ["LINKED_ELSEWHERE", text.linkedElsewhere(name)],
  ]);
  return problems.get(error) ?? text.failedAt(name);
}
