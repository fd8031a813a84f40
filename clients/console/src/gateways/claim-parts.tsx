import type { JSX } from "preact";
import type { GatewayClaim } from "#sdk";
import { sessions } from "../gateway/sessions.ts";
import { Button } from "../ui/button.tsx";
import { Link } from "../ui/link.tsx";

/** Names of one and of several claims, by their kinds. Other kinds are shown as they are. */
export const CLAIM_NAMES: Readonly<Record<string, readonly [one: string, several: string]>> = {
  session: ["session", "sessions"],
  rooms: ["tenant’s rooms", "tenants’ rooms"],
};

type Subject = Omit<GatewayClaim, "owner">;

/** Names something that a gateway owns. Sessions of the person's own tenant have their name, and a link. */
export function ClaimName({ claim: { kind, id, tenantId } }: { claim: Subject }): JSX.Element {
  const name = kind === "session" ? sessions.value?.get(id)?.session.name : undefined;
  return (
    <span class="claim-name">
      {name === undefined ? (
        <span>
          {(CLAIM_NAMES[kind]?.[0] ?? kind).replace(/^./, (first) => first.toUpperCase())} <span class="mono">{id}</span>
        </span>
      ) : (
        <Link to={{ page: "conversation", sessionId: id }}>
          <bdi>{name}</bdi>
        </Link>
      )}
      {tenantId !== null && tenantId !== id && <span class="soft">Tenant {tenantId}</span>}
    </span>
  );
}

/** Last row of a list that has further items. */
export function MoreRow({ onClick }: { onClick: (() => void) | null }): JSX.Element | null {
  return onClick === null ? null : (
    <div class="setting">
      <Button onClick={onClick}>Show more</Button>
    </div>
  );
}
