import type { Json, JsonObject } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";
import type { Identity } from "./offer.ts";

/** Fields whose value is the ID of a user. */
const USER_FIELD = /^userId$|By$/;
/** No field of the protocol is nested deeper. A faulty server may send any depth. */
const MAX_FIELD_DEPTH = 16;

/** Renames the users and tenants of a running gateway to those that checks expect, which a gateway started by the suite has. */
export function withAliases(value: Json, identities: readonly Identity[], tenant: string, depth = 0): Json {
  if (depth > MAX_FIELD_DEPTH) return value;
  const inner = (one: Json) => withAliases(one, identities, tenant, depth + 1);
  if (Array.isArray(value)) return value.map(inner);
  if (!isObject(value)) return value;
  const renamed = (field: string, one: Json) => aliasOf(field, one, value, identities, tenant) ?? inner(one);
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
    return found && `${expectedUserId(found)}@example.com`;
  }
  const found = USER_FIELD.test(field) ? identities.find(({ userId }) => userId === value) : undefined;
  return found && expectedUserId(found);
}

function expectedUserId({ name }: Identity): string {
  return name === "stranger" ? "owner" : name;
}
