import { useEffect, useState } from "preact/hooks";
import type { Agent, ApiKey, Credential, Integration, Invitation, Member, Project, Repository, RoleDefinition } from "#sdk";
import { client, identity, may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { type Loaded, useLoaded } from "../ui/use-loaded.ts";

/** Number of items that are requested at once. */
export const PAGE = 100;

/** A list of the tenant, which is loaded again when it may have changed. */
export interface Listed<Item> extends Loaded<readonly Item[]> {
  readonly reload: () => void;
}

/** Returns the agent catalogue. */
export function useAgents(): Listed<Agent> {
  return useListed(() => all(rest.agents.list({ limit: PAGE })));
}

/** Returns the projects of the tenant. */
export function useProjects(): Listed<Project> {
  return useListed(async () => (may("project:read") ? all(rest.projects.list({ limit: PAGE })) : []));
}

/** Returns the registered repositories of the tenant. */
export function useRepositories(): Listed<Repository> {
  return useListed(() => all(rest.repositories.list({ limit: PAGE })));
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
  return useListed(async () => (may("member:read") ? all(rest.roles.list({ limit: PAGE })) : []));
}

/** Returns the invitations that can still be accepted. */
export function useInvitations(): Listed<Invitation> {
  return useListed(async () => (may("member:write") ? all(rest.invitations.list({ limit: PAGE })) : []));
}

/** Returns the API keys that the person may see. */
export function useApiKeys(): Listed<ApiKey> {
  return useListed(() => all(rest.apiKeys.list({ limit: PAGE })));
}

/** Returns the tenant's credentials, without their values. */
export function useCredentials(): Listed<Credential> {
  return useListed(async () => (may("credential:read") ? all(rest.credentials.list({ limit: PAGE })) : []));
}

/** Returns the services that the tenant can connect. */
export function useIntegrations(): Listed<Integration> {
  return useListed(() => all(rest.integrations.list({ limit: PAGE })));
}

/**
 * Loads a list again when members change, because others may change it, too, and when the person's own permissions change.
 *
 * @param dependency a further value whose change loads it again
 */
export function useListed<Item>(load: () => Promise<readonly Item[]>, dependency?: unknown): Listed<Item> {
  const [changes, setChanges] = useState(0);
  const reload = () => setChanges((count) => count + 1);
  useEffect(() => client.on("member_updated", reload), []);
  return { ...useLoaded(load, [changes, identity.value?.permissions.join(), dependency]), reload };
}

/** Returns the items of all pages. */
export async function all<Item>(pages: AsyncIterable<Item>): Promise<readonly Item[]> {
  const items: Item[] = [];
  for await (const item of pages) items.push(item);
  return items;
}
