import type { RouteRow } from "../../../generated/gateway/routes.ts";
import { invalidField } from "../../core/request/gateway-error.ts";

/** Returns the ID of the member whom an ID or an email address names. */
type Resolve = (reference: string) => Promise<string>;

type Fields = Record<string, unknown>;

const one = (reference: string, resolve: Resolve) => resolve(reference);

const after = (prefix: string) => async (text: string, resolve: Resolve) =>
  text.startsWith(prefix) ? prefix + (await resolve(text.slice(prefix.length))) : text;

/** Returns the valid value of a field with IDs in place of addresses. The members are the value itself, its items or its keys. */
async function withIds(field: string, value: unknown, resolve: Resolve): Promise<unknown> {
  if (typeof value === "string") return resolve(value);
  if (Array.isArray(value)) return Promise.all(value.map(resolve));
  const entries = await Promise.all(Object.entries(value as Fields).map(async ([key, item]) => [await resolve(key), item] as const));
  if (new Map(entries).size < entries.length) throw invalidField(`/body/${field}`, "must name each member once");
  return Object.fromEntries(entries);
}

/** Parameters of any endpoint that name a member. */
const PARAMETERS = Object.entries({ userId: one, actor: after("user:"), subject: after("members/"), roomId: after("inbox:") });

/** Replaces the email addresses of members in the validated input of an endpoint with their IDs, so that handlers know only these. */
export async function replaceAddresses({ memberFields }: RouteRow, input: Fields, resolve: Resolve): Promise<void> {
  for (const [name, replace] of PARAMETERS) {
    const value = input[name];
    if (typeof value === "string" && value.includes("@")) input[name] = await replace(value, resolve);
  }
  for (const field of memberFields) {
    const body = input["body"] as Fields | undefined;
    if (body?.[field] != null) input["body"] = { ...body, [field]: await withIds(field, body[field], resolve) };
  }
}
