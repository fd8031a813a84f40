import type { Permission } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../request/gateway-error.ts";
import type { Membership } from "../request/membership.ts";
import type { Dependent, ModuleContext } from "./module.ts";

/** Number of dependents that an error names. */
const MAX_NAMED = 10;

const READ_PERMISSIONS: Readonly<Record<Dependent["kind"], Permission>> = {
  automation: "automation:read",
  integration: "config:read",
  project: "project:read",
  repository: "session:read",
  room: "room:read",
};

/** Checks that nothing needs a resource which the caller deletes. @throws GatewayError CONFLICT, which names what the caller may read */
export async function checkUnused(
  modules: ModuleContext["modules"],
  membership: Membership,
  kind: keyof Dependent["needs"],
  id: string,
): Promise<void> {
  const all = await Promise.all(modules.map(async (module) => (await module.dependents?.(membership.tenantId)) ?? []));
  const users = all
    .flat()
    .filter(({ needs }) => needs[kind]?.some((needed) => needed?.toLowerCase() === id.toLowerCase()))
    .sort((one, other) => one.kind.localeCompare(other.kind));
  if (users.length === 0) return;
  const named = users.filter((user) => user.name !== null && membership.may(READ_PERMISSIONS[user.kind])).slice(0, MAX_NAMED);
  const others = users.length - named.length;
  const names = [
    ...named.map((user) => `the ${user.kind} "${user.name}"`),
    ...(others === 0 ? [] : [`${others} other ${others === 1 ? "resource" : "resources"}`]),
  ];
  const list = new Intl.ListFormat("en").format(names);
  throw new GatewayError("CONFLICT", `The ${kind} is used by ${list}. Change or delete ${users.length === 1 ? "that" : "them"} first.`);
}
