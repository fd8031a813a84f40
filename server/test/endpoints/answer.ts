import type { OperationModel } from "@diminuendo/typespec-protocol/model";
import { expect } from "vitest";
import { refName } from "../../../spec/test/gateway-model.ts";
import { modelValidator } from "../../../spec/test/reference-validators.ts";

/** A complete response. */
export interface Answer {
  readonly status: number;
  readonly headers: Headers;
  readonly text: string;
  /** The parsed body; undefined if it is not JSON. */
  // biome-ignore lint/suspicious/noExplicitAny: it has been validated, and tests read any field
  readonly body: any;
}

/** Reads a response. Fails the test unless the spec documents its status, its headers and its body for the endpoint. */
export async function documentedAnswer(endpoint: OperationModel, response: Response): Promise<Answer> {
  const { status, headers } = response;
  const text = await response.text();
  const contentType = headers.get("content-type") ?? "";
  const body = /^application\/(problem\+)?json/.test(contentType) && text !== "" ? JSON.parse(text) : undefined;
  const label = `${endpoint.resource}.${endpoint.name} ${status} ${text.slice(0, 500)}`;
  const problem = { headers: [], content: { "application/problem+json": endpoint.error ?? {} } };
  const documented = endpoint.responses.find((one) => one.status === status) ?? (status >= 400 ? problem : undefined);
  if (documented === undefined) expect.fail(`The status is not documented: ${label}`);
  if (documented === problem) {
    expect(endpoint.errors, label).toContain(body?.code);
    expect(body.status, label).toBe(status);
  }
  for (const header of documented.headers) expect(headers.get(header), `${label}: ${header}`).toBeTruthy();
  const [mediaType, schema] = Object.entries(documented.content).find(([type]) => type === "*/*" || contentType.startsWith(type)) ?? [];
  if (mediaType === undefined) expect([Object.keys(documented.content), text], `${label}: ${contentType}`).toEqual([[], ""]);
  if (schema?.$ref !== undefined && body !== undefined) {
    const validate = modelValidator(refName(schema.$ref));
    expect(validate(body) ? [] : validate.errors, label).toEqual([]);
  }
  return { status, headers, text, body };
}
