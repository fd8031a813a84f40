import { randomUUID } from "node:crypto";
import { globSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { JsonSchema, OperationModel } from "@diminuendo/typespec-protocol/model";
import { readExamples, smallestBody } from "../../../conformance/negatives/examples.ts";
import { sampleOf } from "../../../conformance/negatives/value-fields.ts";
import { GATEWAY, resolved } from "../../../spec/test/gateway-model.ts";
import { type Fixture, type Prepare, type RequestValues, uniqueName } from "./fixture.ts";

/** An endpoint of the spec with its fixture. */
export interface Endpoint extends OperationModel {
  /** Resource and operation, such as `Webhooks.update`. */
  readonly key: string;
  readonly fixture: Partial<Fixture>;
  readonly prepare: Prepare;
}

/** A request with all that its endpoint requires. */
export interface EndpointRequest extends RequestValues {
  readonly endpoint: Endpoint;
  readonly path: Readonly<Record<string, string>>;
}

const SERVER = join(import.meta.dirname, "../..");

/** All fixtures of the gateway. */
export const FIXTURES: readonly Fixture[] = await Promise.all(
  globSync("**/testing/*.fixture.ts", { cwd: SERVER }).map(async (path) => (await import(pathToFileURL(join(SERVER, path)).href)).default),
);

/** Returns the fixture and the function for the first key that has them. */
export function findFixture(...keys: string[]): { fixture: Partial<Fixture>; prepare: Prepare } {
  for (const key of keys) {
    for (const fixture of FIXTURES) {
      const prepare = fixture.requests[key];
      if (prepare !== undefined) return { fixture, prepare };
    }
  }
  return { fixture: {}, prepare: () => ({}) };
}

/** Every endpoint of the gateway. */
export const ENDPOINTS: readonly Endpoint[] = GATEWAY.operations.map((operation) => {
  const key = `${operation.resource}.${operation.name}`;
  return { ...operation, key, ...findFixture(key, operation.resource) };
});

/** The examples with all fields of bodies and messages, by type. */
export const FULL_EXAMPLES = readExamples(GATEWAY);

/** @throws Error if the spec has no such endpoint */
export function endpointNamed(key: string): Endpoint {
  const endpoint = ENDPOINTS.find((one) => one.key === key);
  if (endpoint === undefined) throw new Error(`The spec has no endpoint ${key}.`);
  return endpoint;
}

/** Returns the endpoint with a method and a path as the spec writes it. */
export function endpointAt(method: string, path: string): Endpoint | undefined {
  return ENDPOINTS.find((one) => one.method === method && one.path === path);
}

/** Returns a request that matches the schemas of an endpoint, and whose IDs name nothing unless they are given. */
export function exampleRequest(endpoint: Endpoint, path: Readonly<Record<string, string>> = {}): EndpointRequest {
  const required = (place: string, sample: (schema: JsonSchema) => string) =>
    Object.fromEntries(
      endpoint.parameters.filter((one) => one.required && one.in === place).map((one) => [one.wireName, sample(one.schema)]),
    );
  return {
    endpoint,
    path: { ...required("path", unknownId), ...path },
    query: required("query", sampleText),
    headers: required("header", sampleText),
    ...(endpoint.body === null ? {} : { body: smallestBody(GATEWAY, endpoint.body, FULL_EXAMPLES) }),
  };
}

/** Returns a valid value of a parameter. */
export function sampleText(schema: JsonSchema): string {
  return resolved(schema).format === "date-time" ? new Date().toISOString() : String(sampleOf(GATEWAY, schema));
}

/** Returns a valid ID that names nothing. */
export function unknownId(schema: JsonSchema): string {
  const { type, pattern = "", format } = resolved(schema);
  if (type !== "string") return "999";
  return format === "uuid" ? randomUUID() : ([uniqueName()].find((name) => new RegExp(pattern).test(name)) ?? sampleText(schema));
}

/** Returns the path and the query of a request. */
export function urlOf({ endpoint, path, query = {} }: EndpointRequest): string {
  const search = new URLSearchParams(query);
  const filled = endpoint.path.replaceAll(/\{(\w+)\}/g, (_, name: string) => encodeURIComponent(path[name] ?? ""));
  return search.size === 0 ? filled : `${filled}?${search}`;
}
