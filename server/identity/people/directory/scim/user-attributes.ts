import { type Attributes, attributeOf, booleanOf } from "./attributes.ts";
import { ScimError } from "./messages.ts";

/* What the gateway reads from the attributes of a user. Pure. */

const EMAIL_ADDRESS = /^[^\s@\p{C}]{1,190}@[^\s@\p{C}]{1,253}$/u;
const MAX_DISPLAY_NAME_LENGTH = 200;

/** Returns the first address of a user in one of some domains, in lower case: the primary one, that at work, another, or the user name. */
export function preferredAddress(attributes: Attributes, domains: readonly string[]): string | null {
  const emails: unknown[] = [attributes["emails"] ?? []].flat();
  const rank = (email: unknown) => (attributeOf(email, "primary") === true ? 0 : attributeOf(email, "type") === "work" ? 1 : 2);
  const candidates = emails.toSorted((one, other) => rank(one) - rank(other)).map((email) => attributeOf(email, "value"));
  const addresses = [...candidates, attributes["userName"]].flatMap((text) => (typeof text === "string" ? text.toLowerCase() : []));
  return addresses.find((address) => EMAIL_ADDRESS.test(address) && domains.includes(address.slice(address.indexOf("@") + 1))) ?? null;
}

/** Returns the name of a user for people; null if there is none that an account can have. */
export function displayNameOf({ displayName, name }: Attributes): string | null {
  const parts = ["givenName", "familyName"].map((part) => attributeOf(name, part)).filter((part) => typeof part === "string");
  const names = [displayName, attributeOf(name, "formatted"), parts.join(" ")].filter((text) => typeof text === "string");
  return names.find((text) => text.trim() !== "" && text.length <= MAX_DISPLAY_NAME_LENGTH && !text.includes("\0")) ?? null;
}

/** Returns whether a user is active. @param before applies if the attribute is absent @throws ScimError */
export function isActive({ active }: Attributes, before: boolean): boolean {
  const value = active === undefined ? before : booleanOf(active);
  if (value === undefined) throw new ScimError("invalidValue", "active must be true or false.");
  return value;
}
