import "../styles/host-grants.css";
import { signal } from "@preact/signals";
import type { JSX } from "preact";
import type { HostGrant, HostGrantScope, NewHostGrant, SessionHostAccess } from "#sdk";
import { may } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { now } from "../page/clock.ts";
import { ago } from "../page/format.ts";
import { attempt } from "../page/problems.ts";
import { Button } from "../ui/button.tsx";
import { type Loaded, useLoaded } from "../ui/use-loaded.ts";

export const SCOPE_NAMES: Readonly<Record<HostGrantScope, string>> = { session: "this session", repository: "the repository" };

/** Counts the changes of grants, so that all notices about a host follow them. */
const changes = signal(0);
const changed = () => void changes.value++;

/** Loads the grants of a session, by default for all hosts. */
export function useHostAccess(sessionId: string, host?: string): Loaded<SessionHostAccess> {
  const read = async () => (await rest.sessionHostGrants.read({ sessionId, ...(host !== undefined && { host }) })).body;
  return useLoaded(read, [sessionId, host, changes.value]);
}

export async function permitHost(sessionId: string, body: NewHostGrant): Promise<void> {
  await rest.sessionHostGrants.create({ sessionId, body }).finally(changed);
}

interface GrantProps {
  readonly grant: HostGrant;
  /** Needed for the grant of a session. */
  readonly sessionId?: string;
  readonly onRevoked?: () => void;
}

/** The button that revokes a grant. Empty if the person may not. */
export function RevokeButton({ grant: { id: grantId, host, scope }, sessionId = "", onRevoked = changed }: GrantProps): JSX.Element | null {
  if (!may(scope === "session" ? "session:write" : "integration:manage")) return null;
  const revoke = () => (scope === "session" ? rest.sessionHostGrants.delete({ sessionId, grantId }) : rest.hostGrants.delete({ grantId }));
  return (
    <Button size="small" aria-label={`Revoke ${host}`} onClick={() => attempt(revoke().finally(onRevoked))}>
      Revoke
    </Button>
  );
}

/** A grant as a row of a list. */
export function GrantRow(properties: GrantProps): JSX.Element {
  const { host, repositoryName = "This session", createdBy, createdAt, isActive } = properties.grant;
  const facts = [repositoryName, displayName(createdBy), ago(Date.parse(createdAt), now.value), ...(isActive ? [] : ["Not in effect"])];
  return (
    <div class="host-grant">
      <div>
        <code>{host}</code>
        <p class="soft">{facts.join(" · ")}</p>
      </div>
      <RevokeButton {...properties} />
    </div>
  );
}
