import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { isRecord } from "../../../../core/util/objects.ts";
import { ScimError } from "./messages.ts";

/* Attributes of SCIM resources, whose names are the same in any case (RFC 7643 section 2.1). Pure. */

export type Attributes = Readonly<Record<string, unknown>>;

export const CORE_SCHEMAS = "urn:ietf:params:scim:schemas:core:2.0";
export const ENTERPRISE_SCHEMA = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User";

/** Attributes that the gateway sets, and the password, which it never stores. */
const NOT_STORED = new Set(["id", "meta", "schemas", "groups", "password"]);
/** Attributes that the gateway reads, as responses spell them. */
const READ = ["userName", "displayName", "externalId", "active", "name", "emails", "members"];

/** Returns the name under which an object has an attribute, or else the given one. */
export function attributeKey(attributes: Attributes, name: string): string {
  const wanted = name.toLowerCase();
  return Object.keys(attributes).find((key) => key.toLowerCase() === wanted) ?? name;
}

/** Returns an attribute of a value; undefined if it has none. */
export function attributeOf(value: unknown, name: string): unknown {
  if (!isRecord(value)) return undefined;
  const key = attributeKey(value, name);
  return Object.hasOwn(value, key) ? value[key] : undefined;
}

/** Splits a path without a filter into names. The URN of an extension is the first of them; that of a core schema is dropped. */
export function pathNames(path: string): string[] {
  // Entra ID names the manager without the extension.
  if (/^manager(\.|$)/i.test(path)) return [ENTERPRISE_SCHEMA, ...path.split(".")];
  if (!/^urn:/i.test(path)) return path.split(".");
  const end = path.lastIndexOf(":");
  const [schema, name] = [path.slice(0, end), path.slice(end + 1)];
  if (schema.toLowerCase().startsWith(CORE_SCHEMAS)) return name.split(".");
  // Names of extensions end with the type of the resource.
  return /^(user|group)$/i.test(name) ? [path] : [schema, ...name.split(".")];
}

/** Reads a boolean, which Entra ID sends as `"True"` or `"False"`; undefined if the value is none. */
export function booleanOf(value: unknown): boolean | undefined {
  const text = typeof value === "string" || typeof value === "boolean" ? String(value).toLowerCase() : "";
  return text === "true" || text === "false" ? text === "true" : undefined;
}

/** Rejects a body with an object that has more attributes than can be stored, because each lookup passes over all. @throws ScimError */
export function checkAttributeCount(value: unknown): void {
  if (typeof value !== "object" || value === null) return;
  if (isRecord(value) && Object.keys(value).length > LIMITS.directoryEntryBytes / '"a":0'.length) {
    throw new ScimError("invalidValue", `The attributes exceed ${LIMITS.directoryEntryBytes} bytes.`);
  }
  for (const item of Object.values(value)) checkAttributeCount(item);
}

/** Returns the attributes of a request that are stored. @throws ScimError */
export function storedAttributes(body: unknown): Attributes {
  if (!isRecord(body)) throw new ScimError("invalidSyntax", "The body must be a JSON object.");
  const kept = Object.entries(body).filter(([name, value]) => value !== null && !NOT_STORED.has(name.toLowerCase()));
  const spelled = (name: string) => READ.find((known) => known.toLowerCase() === name.toLowerCase()) ?? name;
  return Object.fromEntries(
    kept.map(([name, value]) => [spelled(name), name === ENTERPRISE_SCHEMA ? withManager(value) : withBooleans(value)]),
  );
}

/** Makes the manager an object. Entra ID sends only the ID, which is empty for none, or a list with one object. */
function withManager(extension: unknown): unknown {
  if (!isRecord(extension)) return extension;
  const { manager, ...others } = extension;
  const one: unknown = Array.isArray(manager) && manager.length <= 1 ? manager[0] : manager;
  return one ? { ...extension, manager: typeof one === "string" ? { value: one } : one } : others;
}

function withBooleans(value: unknown): unknown {
  if (!Array.isArray(value)) return value;
  return value.map((item) => (isRecord(item) && "primary" in item ? { ...item, primary: booleanOf(item["primary"]) ?? false } : item));
}

/** Returns the keys by which a resource is found, after checking them and its size. @throws ScimError */
export function lookupKeys(attributes: Attributes, nameAttribute: string): { name: string; externalId: string | null } {
  if (Buffer.byteLength(JSON.stringify(attributes)) > LIMITS.directoryEntryBytes) {
    throw new ScimError("invalidValue", `The attributes exceed ${LIMITS.directoryEntryBytes} bytes.`);
  }
  const name = attributeText(attributes, nameAttribute);
  if (name === null) throw new ScimError("invalidValue", `${nameAttribute} is required.`);
  return { name: name.toLowerCase(), externalId: attributeText(attributes, "externalId") };
}

function attributeText(attributes: Attributes, name: string): string | null {
  const value = attributes[name] ?? "";
  if (typeof value === "string" && value.length <= LIMITS.scimNameLength) return value.trim() === "" ? null : value;
  throw new ScimError("invalidValue", `${name} must be a string of at most ${LIMITS.scimNameLength} characters.`);
}
