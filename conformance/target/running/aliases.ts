import type { Json, JsonObject } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";
import type { Identity } from "./offer.ts";

/** Fields whose value is the ID of a user. */
const USER_FIELD = /^userId$|By$/;

/** Renames the users and tenants of a running gateway to those that checks expect, which a gateway started by the suite has. */
export function withAliases(value: Json, identities: readonly Identity[], tenant: string): Json {
  if (Array.isArray(value)) return value.map((one) => withAliases(one, identities, tenant));
  if (!isObject(value)) return value;
  const renamed = (field: string, one: Json) => aliasOf(field, one, value, identities, tenant) ?? withAliases(one, identities, tenant);
  return Object.fromEntries(Object.entries(value).map(([field, one]) => [field, renamed(field, one)]));
}

function aliasOf(field: string, value: Json, parent: JsonObject, identities: readonly Identity[], tenant: string): string | undefined {
  if (typeof value !== "string") return undefined;
  if (field === "tenantId") {
    const found = identities.find(({ tenantId }) => tenantId === value);
    return found && (found.name === "stranger" ? `${tenant}-2` : tenant);
  }
  if (field === "email") {
    const found = identities.find(({ userId, email }) => userId === parent["userId"] && email === value);
    return found && `${userOf(found)}@example.com`;
  }
  const found = USER_FIELD.test(field) ? identities.find(({ userId }) => userId === value) : undefined;
  return found && userOf(found);
}

function userOf({ name }: Identity): string {
  return name === "stranger" ? "owner" : name;
}
