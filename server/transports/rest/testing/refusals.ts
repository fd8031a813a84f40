import { expect } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { ENDPOINTS, type Endpoint, exampleRequest, urlOf } from "../../../test/endpoints/endpoints.ts";
import type { TestGateway } from "../../../test/fixtures/test-gateway.ts";

export const OPERATIONS = ENDPOINTS.filter(({ authenticated }) => authenticated);

/** Returns the URL of an endpoint with `query` in place of one of its parameters. */
export function urlWith(endpoint: Endpoint, parameter: string, query: string): string {
  const request = exampleRequest(endpoint);
  const { [parameter]: _replaced, ...others } = request.query ?? {};
  return `${urlOf({ ...request, query: {} })}${query}&${new URLSearchParams(others)}`;
}

/** Sends a request that must fail as a problem. Returns its status, its code and the paths of its details. */
export async function refusal(gateway: TestGateway, method: string, url: string, options: Parameters<TestGateway["request"]>[2] = {}) {
  const response = await gateway.request(method, url, options);
  const text = await response.text();
  expect(response.headers.get("content-type"), `${method} ${url}`).toContain("application/problem+json");
  const problem = JSON.parse(text) as { status: number; code: string; detail: string; details?: { path: string }[] };
  expect(problem.status).toBe(response.status);
  expect([...problem.detail].length).toBeLessThanOrEqual(LIMITS.errorMessageLength);
  expect(text).not.toContain(gateway.dataDir);
  return { status: problem.status, code: problem.code, paths: (problem.details ?? []).map(({ path }) => path) };
}
