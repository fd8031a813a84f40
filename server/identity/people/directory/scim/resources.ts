import type { Directory } from "../directory-members.ts";
import type { DirectoryEntry } from "../directory-store.ts";
import { type Attributes, CORE_SCHEMAS } from "./attributes.ts";
import type { Filter } from "./filter.ts";
import type { Selection } from "./selection.ts";

/** A request of a directory. */
export interface ScimCall extends Directory {
  /** URL of the directory's endpoints. */
  readonly baseUrl: string;
  readonly selection: Selection;
}

/** Filter and page of a list. */
export interface ScimQuery {
  readonly filter: Filter | null;
  readonly offset: number;
  readonly limit: number;
}

/** Users or groups. Changes run in the queue of the tenant's member changes. Methods throw `ScimError`, and `GatewayError` NOT_FOUND. */
export interface ScimResources {
  list(call: ScimCall, query: ScimQuery): Promise<{ resources: Attributes[]; total: number }>;
  read(call: ScimCall, id: string): Promise<Attributes>;
  /** Returns the ID of the new resource. */
  create(call: ScimCall, attributes: Attributes): Promise<string>;
  update(call: ScimCall, id: string, change: (attributes: Attributes) => Attributes): Promise<void>;
  delete(call: ScimCall, id: string): Promise<void>;
}

/** Returns an entry as a resource of SCIM. */
export function toResource(type: "User" | "Group", { id, attributes, createdAt, updatedAt }: DirectoryEntry, baseUrl: string): Attributes {
  const schemas = [`${CORE_SCHEMAS}:${type}`, ...Object.keys(attributes).filter((name) => name.startsWith("urn:"))];
  const times = { created: new Date(createdAt).toISOString(), lastModified: new Date(updatedAt).toISOString() };
  return { schemas, id, ...attributes, meta: { resourceType: type, ...times, location: `${baseUrl}/${type}s/${id}` } };
}
