import "../styles/host-grants.css";
import type { JSX } from "preact";
import type { HostGrant, HostGrantScope, NewHostGrant, SessionHostAccess } from "#sdk";
import { may } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { now } from "../page/clock.ts";
import { ago } from "../page/format.ts";
import { attempt } from "../page/problems.ts";
import { useInterval, useWindowFocus } from "../page/reloading.ts";
import { stored } from "../page/stored.ts";
import { Button } from "../ui/button.tsx";
import { type Loaded, type Reloadable, useLoaded } from "../ui/use-loaded.ts";

export const SCOPE_NAMES: Readonly<Record<HostGrantScope, string>> = { session: "this session", repository: "the repository" };

/** Time after which the changes of other people are found, in ms. No event reports them. */
const POLL_MS = 30_000;

/** Time of the last change in this browser, so that the notices in all its tabs follow at once. */
const changedAt = stored("console.hostGrants", Number);
const changed = () => void changedAt.set(Date.now());

/** Loads grants, and keeps them up to date. */
export function useGrants<Value>(read: () => Promise<Value>, dependencies: readonly unknown[]): Reloadable<Value> {
  const grants = useLoaded(read, [changedAt.current.value, ...dependencies]);
  useWindowFocus(grants.reload);
  useInterval(grants.reload, POLL_MS);
  return grants;
}

/** Loads the grants of a session, by default for all hosts. */
export function useHostAccess(sessionId: string, host?: string): Loaded<SessionHostAccess> {
  const read = async () => (await rest.sessionHostGrants.read({ sessionId, ...(host !== undefined && { host }) })).body;
  return useGrants(read, [sessionId, host]);
}

export async function permitHost(sessionId: string, body: NewHostGrant): Promise<void> {
  await rest.sessionHostGrants.create({ sessionId, body }).finally(changed);
}

interface GrantProps {
  readonly grant: HostGrant;
  /** Needed for the grant of a session. */
  readonly sessionId?: string;
}

/** The button that revokes a grant. Empty if the person may not. */
export function RevokeButton({ grant: { id: grantId, host, scope }, sessionId = "" }: GrantProps): JSX.Element | null {
  if (!may(scope === "session" ? "session:write" : "integration:manage")) return null;
  const revoke = () => (scope === "session" ? rest.sessionHostGrants.delete({ sessionId, grantId }) : rest.hostGrants.delete({ grantId }));
  return (
    <Button size="small" aria-label={`Revoke ${host}`} onClick={() => attempt(revoke().finally(changed))}>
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
