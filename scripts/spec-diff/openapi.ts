import { isDeepStrictEqual } from "node:util";
import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import { resolveResponse } from "../generate/openapi.ts";
import type { Changes } from "./change.ts";
import { differences, paired } from "./change.ts";

/** The parts of an OpenAPI document that the protocol model does not contain. */
export interface OpenApi {
  paths?: Record<string, Record<string, OpenApiOperation>>;
  security?: unknown[];
  components?: {
    securitySchemes?: Record<string, unknown>;
    schemas?: Record<string, JsonSchema>;
    responses?: Record<string, OpenApiResponse>;
  };
}

interface OpenApiOperation {
  requestBody?: { required?: boolean; content?: Record<string, unknown> };
  security?: unknown[];
  responses?: Record<string, OpenApiResponse>;
}

interface OpenApiResponse {
  $ref?: string;
  headers?: Record<string, OpenApiHeader>;
}

interface OpenApiHeader {
  required?: boolean;
  schema?: JsonSchema;
}

/** Compares the schemas of a response header, which reference the components of the documents. */
type CompareHeader = (path: string, before: JsonSchema, after: JsonSchema) => void;

const METHODS = new Set(["get", "put", "post", "delete", "options", "head", "patch", "trace"]);

/** Compares required bodies, media types, response headers and authentication schemes. */
export function compareOpenApi(changes: Changes, before: OpenApi, after: OpenApi, compareHeader: CompareHeader): void {
  const schemes = ({ components }: OpenApi) => Object.entries(components?.securitySchemes ?? {});
  const { removed, both } = paired(schemes(before), schemes(after), ([name]) => name);
  for (const [name, scheme] of removed) {
    // Operations that no longer use the scheme are compared by themselves.
    const breaking = [after, ...operationsOf(after).map(([, operation]) => operation)].some(({ security = [] }) =>
      security.some((way) => name in (way as object)),
    );
    const reason = breaking ? "operations still require it" : "no operation requires it";
    changes.add({ kind: "security-changed", path: `security ${name}`, before: scheme, after: undefined, breaking, reason });
  }
  for (const [[name, old], [, now]] of both) {
    if (isDeepStrictEqual(old, now)) continue;
    const breaking = !isDeepStrictEqual(credentialOf(old), credentialOf(now));
    const reason = breaking ? "clients send their credentials in the old way" : "clients send their credentials in the same way";
    changes.add({ kind: "security-changed", path: `security ${name}`, before: old, after: now, breaking, reason });
  }
  for (const [[path, old], [, now]] of paired(operationsOf(before), operationsOf(after), ([, , key]) => key).both) {
    compareBodies(changes, path, old, now);
    compareHeaders(changes, headersOf(before, path, old), headersOf(after, path, now), compareHeader);
    compareSecurity(
      changes,
      path,
      securityAlternatives(old.security ?? before.security),
      securityAlternatives(now.security ?? after.security),
    );
  }
}

/** Returns the part of an authentication scheme that decides how clients send their credentials. */
function credentialOf(scheme: unknown): object {
  const { type, scheme: name, in: place, name: field } = scheme as Record<string, unknown>;
  return { type, scheme: typeof name === "string" ? name.toLowerCase() : undefined, place, field };
}

/** Returns the alternative authentication schemes. No scheme is equivalent to an empty one. */
function securityAlternatives(security: unknown[] | undefined): unknown[] {
  return security === undefined || security.length === 0 ? [{}] : security;
}

/** Returns true if callers who fulfil a requirement also fulfil another, which may need fewer schemes or scopes. */
function suffices(way: unknown, required: unknown): boolean {
  const granted = way as Readonly<Record<string, readonly string[]>>;
  return Object.entries(required as typeof granted).every(
    ([scheme, scopes]) => scheme in granted && scopes.every((scope) => granted[scheme]?.includes(scope)),
  );
}

function compareSecurity(changes: Changes, path: string, before: unknown[], after: unknown[]): void {
  const isIn = (ways: unknown[], way: unknown) => ways.some((one) => isDeepStrictEqual(one, way));
  const isForAll = isIn(after, {});
  const breaking = !isForAll && before.some((way) => !after.some((other) => suffices(way, other)));
  const isSame = before.length === after.length && before.every((way) => isIn(after, way));
  if (isSame) return;
  const reason = breaking ? "clients authenticate with the old scheme" : "clients can still authenticate with the old scheme";
  changes.add({ kind: "security-changed", path, before, after, breaking, reason });
}

function compareBodies(
  changes: Changes,
  path: string,
  { requestBody: before }: OpenApiOperation,
  { requestBody: after }: OpenApiOperation,
): void {
  if (after?.required && !before?.required) changes.breaks("body-required", path, before && "optional", "required", "clients may omit it");
  if (before?.required && after && !after.required) {
    changes.keeps("body-optional", path, "required", "optional", "clients that send it are still correct");
  }
  if (before === undefined || after === undefined) return;
  const { removed, added } = differences(Object.keys(before.content ?? {}), Object.keys(after.content ?? {}));
  for (const type of removed) changes.breaks("body-type-removed", path, type, undefined, "clients send it");
  for (const type of added) changes.keeps("body-type-added", path, undefined, type, "the types that clients send are still accepted");
}

/** Compares headers that both versions send. The protocol model covers added and removed ones. */
function compareHeaders(changes: Changes, before: [string, OpenApiHeader][], after: typeof before, compareHeader: CompareHeader): void {
  for (const [[path, old], [, now]] of paired(before, after, ([path]) => path).both) {
    if (old.required && !now.required) changes.breaks("response-header-optional", path, "required", "optional", "clients rely on it");
    if (!old.required && now.required) changes.keeps("response-header-required", path, "optional", "required", "clients can rely on it");
    compareHeader(path, old.schema ?? {}, now.schema ?? {});
  }
}

/** Lists the headers of all responses of an operation, each with its place in the report. */
function headersOf(document: OpenApi, operation: string, { responses = {} }: OpenApiOperation): [string, OpenApiHeader][] {
  return Object.entries(responses).flatMap(([status, response]) => {
    const { headers = {} } = resolveResponse(document, response);
    return Object.entries(headers).map(([name, header]): [string, OpenApiHeader] => [
      `${operation} ${status} ${name.toLowerCase()}`,
      header,
    ]);
  });
}

/** Lists all operations with their name and the key that identifies them across versions. */
function operationsOf({ paths = {} }: OpenApi): [name: string, operation: OpenApiOperation, key: string][] {
  return Object.entries(paths).flatMap(([path, item]) =>
    Object.entries(item)
      .filter(([method]) => METHODS.has(method))
      .map(([method, operation]): [string, OpenApiOperation, string] => {
        const name = `${method.toUpperCase()} ${path}`;
        return [name, operation, name.replaceAll(/\{[^}]+\}/g, "{}")];
      }),
  );
}
