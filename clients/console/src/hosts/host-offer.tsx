import type { JSX } from "preact";
import { attempt } from "../page/problems.ts";
import { Button } from "../ui/button.tsx";
import { permitHost, RevokeButton, SCOPE_NAMES, useHostAccess } from "./host-grants.tsx";

/** The end of the notice of a rejected host: its grant, the buttons that permit it, or the reason why the person has none. */
export function HostOffer({ sessionId, host }: { sessionId: string; host: string }): JSX.Element | null {
  const { value, problem } = useHostAccess(sessionId, host);
  if (value === null) return problem && <span class="host-offer bad">{problem.message}</span>;
  const grant = value.grants.find(({ isActive }) => isActive);
  return (
    <span class="host-offer" aria-live="polite">
      {grant === undefined
        ? (value.reason ?? "Programs could send it anything that they can read.")
        : `It is now permitted for ${SCOPE_NAMES[grant.scope]}. Try again.`}
      {grant !== undefined && <RevokeButton grant={grant} sessionId={sessionId} />}
      {grant === undefined &&
        value.scopes.map((scope) => (
          <Button key={scope} size="small" onClick={() => attempt(permitHost(sessionId, { host, scope }))}>
            Permit for {SCOPE_NAMES[scope]}
          </Button>
        ))}
    </span>
  );
}
