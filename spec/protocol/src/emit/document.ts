import type { JsonSchema } from "../model.ts";
import { mapParts } from "../schema-parts.ts";

/** A part of a server's address that differs between installations. */
export interface ServerVariable {
  default: string;
  description?: string;
  /** Allowed values, if they are limited. */
  enum?: string[];
}

/** Metadata of a published document. */
export interface DocumentHead {
  info: {
    title: string;
    version: string;
    "x-protocol-version"?: number;
    contact?: { name: string };
    license?: { name: string; identifier?: string; url?: string };
  };
  /** Addresses of the service over HTTP. The names of variables in them are in braces. */
  servers: { url: string; description?: string; variables?: Record<string, ServerVariable> }[];
}

/** Example values by type name. */
export type Examples = ReadonlyMap<string, unknown>;

/** Converts references to point to the components of a document. */
export function pointed(schema: JsonSchema): JsonSchema {
  const parts = mapParts(schema, pointed);
  return schema.$ref === undefined ? parts : { ...parts, $ref: schema.$ref.replace("#/$defs/", "#/components/schemas/") };
}

/** Returns the address of a WebSocket on an HTTP server. */
export function socketUrl(url: string, path: string): string {
  return `${url.replace(/^http/, "ws").replace(/\/$/, "")}${path}`;
}
