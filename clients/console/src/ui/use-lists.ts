import { useEffect, useState } from "preact/hooks";
import type { Agent, ApiKey, Credential, Integration, Invitation, Member, Project, Repository, RoleDefinition } from "#sdk";
import { collect } from "../../../shared/collect.ts";
import { client, identity, may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { type Reloadable, useLoaded } from "../ui/use-loaded.ts";

/** Number of items that are requested at once. */
export const PAGE = 100;

/** A list of the tenant, which is loaded again when it may have changed. */
export type Listed<Item> = Reloadable<readonly Item[]>;

/** Returns the agent catalogue. */
export function useAgents(): Listed<Agent> {
  return useListed(() => Array.fromAsync(rest.agents.list({ limit: PAGE })));
}

/** Returns the projects of the tenant. */
export function useProjects(): Listed<Project> {
  return useListed(async () => (may("project:read") ? Array.fromAsync(rest.projects.list({ limit: PAGE })) : []));
}

/** Returns the registered repositories of the tenant. */
export function useRepositories(): Listed<Repository> {
  return useListed(() => Array.fromAsync(rest.repositories.list({ limit: PAGE })));
}

/** Returns the members of the tenant. */
export function useMembers(): Listed<Member> {
  return useListed(async () => (may("member:read") ? (await client.manageMembers({ action: "list" })).members : []));
}

/** Returns the text that stands for a member in a list or a choice. Anybody can have entered an address that is not confirmed. */
export function memberLabel({ userId, email, emailUnverified }: Member): string {
  return email && emailUnverified ? `${email} (unconfirmed)` : email || userId;
}

/** Returns the roles that members can have: first the predefined ones. */
export function useRoles(): Listed<RoleDefinition> {
  return useListed(async () => (may("member:read") ? Array.fromAsync(rest.roles.list({ limit: PAGE })) : []));
}

/** Returns the invitations that can still be accepted. */
export function useInvitations(): Listed<Invitation> {
  return useListed(async () => (may("member:write") ? Array.fromAsync(rest.invitations.list({ limit: PAGE })) : []));
}

/** Returns the API keys that the person may see. */
export function useApiKeys(): Listed<ApiKey> {
  return useListed(() => Array.fromAsync(rest.apiKeys.list({ limit: PAGE })));
}

/** Returns the tenant's credentials, without their values. */
export function useCredentials(): Listed<Credential> {
  return useListed(async () => (may("credential:read") ? Array.fromAsync(rest.credentials.list({ limit: PAGE })) : []));
}

/** Returns the services that the tenant can connect. */
export function useIntegrations(): Listed<Integration> {
  return useListed(() => Array.fromAsync(rest.integrations.list({ limit: PAGE })));
}

/**
 * Loads a list again when members change, because others may change it, too, and when the person's own permissions change.
 *
 * @param dependency a further value whose change loads it again
 */
export function useListed<Item>(load: () => Promise<readonly Item[]>, dependency?: unknown): Listed<Item> {
  const list = useLoaded(load, [identity.value?.permissions.join(), dependency]);
  useEffect(() => client.on("member_updated", list.reload), []);
  return list;
}

/** Loads the first items of a long list. @param step their number, which `loadMore` adds again */
export function useFirstItems<Item>(
  list: (page: { limit: number }) => AsyncIterable<Item>,
  step: number,
  dependencies: readonly unknown[],
): Listed<Item> & { readonly hasMore: boolean; readonly loadMore: () => void } {
  const [shown, setShown] = useState(step);
  const { value, ...state } = useLoaded(() => collect(list({ limit: Math.min(shown + 1, 2 * PAGE) }), shown + 1), [shown, ...dependencies]);
  return { ...state, value: value?.slice(0, shown) ?? null, hasMore: (value?.length ?? 0) > shown, loadMore: () => setShown(shown + step) };
}
