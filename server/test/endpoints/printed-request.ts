import { exampleRequestOf, parametersIn, publishedExamples } from "../../../scripts/generate/example-requests.ts";
import { GATEWAY } from "../../../spec/test/gateway-model.ts";
import type { Endpoint, EndpointRequest } from "./endpoints.ts";
import type { TestTenant } from "./test-tenant.ts";

type Fields = Readonly<Record<string, unknown>>;

/** The examples that the reference and the API documents show, by type. */
export const PRINTED = publishedExamples(GATEWAY).full;

/** Fields that name a resource or hold its secret, and that a reader therefore replaces. */
const REFERENCE = /Id$|^(?:ids?|agentType|reviewer|commit|tree|from|to|path|iteration|location|issuer|iss|code|state|token|clientSecret)$/;
/** Values of such fields that every gateway knows. */
const BUILT_IN: readonly unknown[] = ["echo", "coding-agent", "base"];

/** Returns the real values for those fields of an example that name something. */
export function realReferences<Value>(printed: Fields, real: Readonly<Record<string, Value>> = {}): Record<string, Value> {
  const isReplaced = (name: string) => name in printed && REFERENCE.test(name) && !BUILT_IN.includes(printed[name]);
  // A fixture's `url` also replaces the default address of a service, so that no request leaves the machine.
  return Object.fromEntries(Object.entries(real).filter(([name, value]) => value !== undefined && (name === "url" || isReplaced(name))));
}

/** Returns the request that the reference prints for an endpoint, with the resources of its fixture in place of invented ones. */
export async function printedRequest(tenant: TestTenant, endpoint: Endpoint): Promise<EndpointRequest> {
  const printed = exampleRequestOf(endpoint, GATEWAY, PRINTED);
  const real = await tenant.prepare(endpoint);
  const query = parametersIn(printed, "query");
  const request = {
    endpoint,
    path: real.path,
    // The query of a `PUT` names the file to create.
    query: endpoint.method === "PUT" ? query : { ...query, ...realReferences(query, real.query) },
    headers: parametersIn(printed, "header"),
  };
  const { name, content } = printed.file;
  if (endpoint.takesBytes) return { ...request, body: new Blob([content], { type: endpoint.takesBytes }) };
  if (real.body instanceof FormData) {
    // The file of a skill names the skill.
    const [realName = ""] = /^name: .*/m.exec(await (real.body.get("file") as File).text()) ?? [];
    const body = new FormData();
    body.append("file", new Blob([content.replace(/^name: .*/m, realName)]), name);
    return { ...request, body };
  }
  if (printed.body === null) return request;
  return { ...request, body: await tenant.complete(printed.body, realReferences(printed.body, real.body as Fields)) };
}
