import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { SocialService, SocialServices } from "../../../../generated/gateway/types.ts";
import { ROOT } from "../page/root.ts";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { auth } from "./auth-client.ts";
import { NO_ADDRESS } from "./single-sign-on.tsx";

/** Names of the services with which people can sign in. */
export const SERVICE_NAMES = { github: "GitHub", google: "Google", microsoft: "Microsoft" };

/** Returns the services that the gateway offers. */
export function useServices(): readonly SocialService[] {
  const [{ services }, setOffer] = useState<SocialServices>({ services: [] });
  useEffect(() => {
    // Without them, people can still sign in here.
    auth("services").then(setOffer, () => undefined);
  }, []);
  return services;
}

/** Opens the page of a service, to sign in or to link it to the account. */
export async function leaveFor(provider: SocialService, path: "sign-in/social" | "services/link", returnTo: string): Promise<void> {
  const back = new URL(returnTo);
  // Those of an attempt before.
  for (const name of ["error", "error_description", "service"]) back.searchParams.delete(name);
  const errorCallbackURL = (path === "services/link" ? back : new URL("sign-in", ROOT)).href;
  location.assign((await auth(path, { provider, callbackURL: back.href, errorCallbackURL })).url);
}

/** Offers to sign in with GitHub, Google and Microsoft. @param returnTo address of the page to return to, by default this one */
export function SocialSignIn({ returnTo = location.href }: { readonly returnTo?: string }): JSX.Element {
  const services = useServices();
  const { run, isBusy, problem } = useAction();
  return (
    <>
      {services.map((service) => (
        <Button size="wide" key={service} disabled={isBusy} onClick={() => run(() => leaveFor(service, "sign-in/social", returnTo))}>
          Continue with {SERVICE_NAMES[service]}
        </Button>
      ))}
      <Problem message={problem} />
    </>
  );
}

/** Returns why a sign-in with one of the services has failed, for the page to which it returns; null if none has. */
export function socialProblem(): string | null {
  const query = new URLSearchParams(location.search);
  const name = Object.entries(SERVICE_NAMES).find(([service]) => service === query.get("service"))?.[1];
  const error = query.get("error");
  if (name === undefined || error === null) return null;
  const problems = new Map([
    ["UNINVITED", "You have no account here yet. Open the link of your invitation, and use the address that it was sent to."],
    ["UNVERIFIED", `${name} has not verified your email address. Verify it there, or sign in another way.`],
    ["ADDRESS_TAKEN", `Your address belongs to an account that is linked to another ${name} user. Ask the operator of the gateway.`],
    ["COMPANY_ACCOUNT", "Your company manages the account with your address. Use single sign-on."],
    ["OTHER_DIRECTORY", "Accounts of your organization cannot sign in here. Choose another Microsoft account."],
    ["NO_ADDRESS", NO_ADDRESS],
    ["LINK_REQUIRED", `There is an account with your address already. Sign in as before, and link ${name} on your account page.`],
    ["LINKED_ELSEWHERE", `This ${name} user is linked to another account.`],
  ]);
  return problems.get(error) ?? `The sign-in with ${name} was not completed. Try again.`;
}
