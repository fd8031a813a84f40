import type { OperationModel } from "@diminuendo/typespec-protocol/model";
import { type Examples, readExamples, smallestBody } from "../../negatives/examples.ts";
import { sampleOf } from "../../negatives/value-fields.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import type { Json } from "../../trace/format.ts";
import type { HttpResponse } from "../../wire/peer.ts";

/** IDs of resources by the name of their path parameter. Other parameters get a valid value that names no resource. */
export type PathIds = Readonly<Record<string, string>>;

let examples: Examples | undefined;

/** Returns the endpoints for the members of a tenant. */
export function authenticatedOperations({ spec }: CheckContext): OperationModel[] {
  return spec.gateway.operations.filter(({ authenticated, forOperators }) => authenticated && !forOperators);
}

/** Sends a well-formed request to an endpoint. @throws RuleBroken if the response does not match the spec */
export async function callEndpoint(
  context: CheckContext,
  operation: OperationModel,
  ids: PathIds,
  as: string | null,
  extraHeaders: Record<string, string> = {},
): Promise<HttpResponse> {
  const { gateway } = context.spec;
  examples ??= await readExamples(gateway);
  let { path } = operation;
  const query = new URLSearchParams();
  const headers = { ...extraHeaders };
  for (const { wireName, in: place, schema } of operation.parameters.filter(({ required }) => required)) {
    const sample = String(sampleOf(gateway, schema));
    if (place === "path") path = path.replace(`{${wireName}}`, encodeURIComponent(ids[wireName] ?? sample));
    else if (place === "query") query.set(wireName, sample);
    else headers[wireName] = sample;
  }
  const body = operation.body === null ? {} : { body: smallestBody(gateway, operation.body, examples) as Json };
  return context.request({ method: operation.method, path: query.size === 0 ? path : `${path}?${query}`, as, headers, ...body });
}
