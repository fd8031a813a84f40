import { expect } from "vitest";
import { refName } from "../../../spec/test/gateway-model.ts";
import type { Answer } from "./answer.ts";
import { ENDPOINTS, type Endpoint, type EndpointRequest, endpointAt, FULL_EXAMPLES } from "./endpoints.ts";
import type { TestTenant } from "./test-tenant.ts";

/** Number of requests that are sent at once. */
export const CONCURRENT = 5;

/** Returns the endpoints that have a parameter. */
export function endpointsWith(parameter: string): Endpoint[] {
  return ENDPOINTS.filter(({ parameters }) => parameters.some(({ name }) => name === parameter));
}

/** Returns a request with further headers. */
export function withHeaders(request: EndpointRequest, headers: Readonly<Record<string, string>>): EndpointRequest {
  return { ...request, headers: { ...request.headers, ...headers } };
}

/** Reads the resource that a request changes. */
export async function readResource(
  tenant: TestTenant,
  { endpoint, path, query = {} }: EndpointRequest,
): Promise<Answer & { etag: string }> {
  const read = endpointAt("GET", endpoint.path) ?? expect.fail(`${endpoint.key} has no GET.`);
  const answer = await tenant.send({ endpoint: read, path, query });
  return { ...answer, etag: answer.headers.get("etag") ?? "" };
}

/** Returns `ok` for a success, and else the code of the error. */
export function outcomeOf({ status, body }: Answer): string {
  return status < 300 ? "ok" : body.code;
}

/** Checks that concurrent updates without preconditions all succeed, and keep each other's fields. @param urls gateways, used in turn */
export async function expectNoLostUpdate(tenant: TestTenant, endpoint: Endpoint, urls = [tenant.gateway.url]): Promise<void> {
  const request = await tenant.prepare(endpoint);
  const example = endpoint.method === "PATCH" ? FULL_EXAMPLES.get(refName(endpoint.body?.$ref ?? "")) : undefined;
  // Later fields of the examples exclude each other.
  const fields = Object.entries(await tenant.complete(Object.fromEntries(Object.entries(example ?? {}).slice(0, 3))));
  const answers = await Promise.all(
    Array.from({ length: CONCURRENT }, (_, index) => {
      const field = fields[index % fields.length];
      return tenant.send(field === undefined ? request : { ...request, body: Object.fromEntries([field]) }, urls[index % urls.length]);
    }),
  );
  expect(answers.map(outcomeOf)).toEqual(Array(CONCURRENT).fill("ok"));
  const { body } = await readResource(tenant, request);
  for (const [index, [name]] of fields.entries()) expect(body[name], name).toEqual(answers[index]?.body[name]);
}

/** Checks that exactly one of concurrent writes with the same `If-Match` succeeds. @param urls gateways, used in turn */
export async function expectOneWinner(tenant: TestTenant, endpoint: Endpoint, urls = [tenant.gateway.url]): Promise<void> {
  const prepared = await tenant.prepare(endpoint);
  const request = withHeaders(prepared, { "if-match": (await readResource(tenant, prepared)).etag });
  const answers = await Promise.all(Array.from({ length: CONCURRENT }, (_, index) => tenant.send(request, urls[index % urls.length])));
  const rejection = endpoint.method === "DELETE" ? /NOT_FOUND$/ : /^VERSION_CONFLICT$/;
  expect(
    answers.map(outcomeOf).filter((outcome) => !rejection.test(outcome)),
    endpoint.key,
  ).toEqual(["ok"]);
}
