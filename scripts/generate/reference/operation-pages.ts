import { STATUS_CODES } from "node:http";
import type { JsonSchema, OperationModel, ParameterModel, ProtocolModel, ResponseModel } from "@diminuendo/typespec-protocol/model";
import { permissionsSentence } from "../emit/needed-permissions.ts";
import { EVENT_STREAM } from "../emit/operations.ts";
import { wordsOf } from "../emit/typed/types.ts";
import { endsText } from "../emit/waits.ts";
import { exampleRequestOf } from "../example-requests.ts";
import { type Examples, typeName } from "../examples.ts";
import type { OpenApi, OpenApiOperation } from "../openapi.ts";
import { fieldTable, meaning, typeText } from "./fields.ts";
import { inCurl, inHttp } from "./http-samples.ts";
import { alternatives, anchor, block, code, firstSentence, heading, jsonBlock, link, list, page, table } from "./markdown.ts";
import { type Page, pagePath, tagPageName, toError, toPermission, toType } from "./page-links.ts";
import { eventTable, streamSample } from "./streams.ts";

interface RestSource {
  protocol: ProtocolModel;
  openapi: OpenApi;
  full: Examples;
}

/** Page with the endpoints and webhooks of a tag, or with all of them. */
export function operationsPage(source: RestSource, tag?: string): Page {
  const { protocol, openapi } = source;
  const isShown = ({ tags = [] }: OpenApiOperation) => tag === undefined || tags.includes(tag);
  const endpoints = protocol.operations.flatMap((operation) => {
    const described = openapi.paths[operation.path]?.[operation.method.toLowerCase()];
    return described !== undefined && isShown(described) ? [{ operation, described, name: operationHeading(operation) }] : [];
  });
  const title = tag ?? "REST";
  const description = openapi.tags?.find(({ name }) => name === tag)?.description ?? "";
  const markdown = page(
    heading(1, title),
    description,
    table(
      ["purpose", "endpoint"],
      endpoints.map(({ described, name }) => [link(described.summary ?? "", `#${anchor(name)}`), name]),
    ),
    ...Object.entries(protocol.resourceDocs ?? {}).map(([resource, doc]) => {
      const links = endpoints.filter(({ operation }) => operation.resource === resource).map(({ name }) => link(name, `#${anchor(name)}`));
      return links.length === 0 ? "" : page(heading(2, `About ${inWords(resource)}`), doc, `Endpoints: ${links.join(", ")}.`);
    }),
    ...endpoints.map(({ operation, described }) => operationSection(source, operation, described)),
    ...Object.entries(openapi.webhooks ?? {}).map(([name, { post }]) => (post && isShown(post) ? webhookSection(name, post) : "")),
  );
  return { path: pagePath(protocol, tag === undefined ? "rest" : tagPageName(tag)), title, about: firstSentence(description), markdown };
}

/** Returns the name of a resource as part of a sentence: `ApiKeys` → `API keys`. */
function inWords(resource: string): string {
  return wordsOf(resource)
    .join(" ")
    .replace("sign in", "sign-in")
    .replace(/\b(api|mcp)\b/g, (letters) => letters.toUpperCase());
}

/** Returns the heading of an endpoint's section. */
export function operationHeading({ method, path }: OperationModel): string {
  return code(`${method} ${path}`);
}

function operationSection(source: RestSource, operation: OperationModel, described: OpenApiOperation): string {
  const { protocol, full } = source;
  const { doc, publicAccess, forOperators, access, authenticated, parameters, body, responses, errors } = operation;
  const fieldsOf = (schema: JsonSchema | null) => fieldTable(protocol.$defs[typeName(schema)] ?? {}, protocol.$defs);
  return page(
    heading(2, operationHeading(operation)),
    doc,
    list(
      [
        authenticated ? "" : "No token required.",
        publicAccess ? "Requires a token, but no permission." : "",
        operation.forVisitors ? "Also accepts a room token." : "",
        forOperators ? "Only for operators." : "",
        permissionsSentence(operation, toPermission),
        access === null || access === "none" ? "" : `Requires a key with ${access} access.`,
      ].filter((fact) => fact !== ""),
    ),
    heading(3, "Request"),
    parameterTable(parameters, protocol.$defs),
    body === null ? "" : page(`Body: ${typeText(body)}.`, fieldsOf(body)),
    requestSamples(source, operation, described),
    heading(3, "Response"),
    ...responses.map((response) => page(responseText(response), fieldsOf(response.content["application/json"] ?? null))),
    operation.longRunning ? `The SDKs can wait for this work. ${endsText(protocol, operation)}` : "",
    // The example of a type shows a success.
    ...responses
      .filter(({ status }) => status < 400)
      .flatMap((response) => responseSamples(protocol, response, full))
      .map((sample) => block("http", sample)),
    ...responses.map((response) => eventTable(protocol, response)),
    errors.length === 0 ? "" : page(heading(3, "Errors"), errors.map(toError).join(", ")),
  );
}

function responseText({ status, doc, content, events }: ResponseModel): string {
  const streamed = (mediaType: string) => (events !== undefined && /event-stream|ndjson/.test(mediaType) ? ` of ${typeText(events)}` : "");
  const types = Object.entries(content).map(([type, schema]) => (schema === null ? code(type) + streamed(type) : typeText(schema)));
  return `Status ${code(String(status))}: ${types.length === 0 ? doc : types.join(" or ")}${types.length === 0 ? "" : "."}`;
}

function parameterTable(parameters: readonly ParameterModel[], $defs: ProtocolModel["$defs"]): string {
  return table(
    ["parameter", "in", "type", "required", "meaning"],
    parameters.map(({ wireName, in: place, schema, required, doc }) => [
      code(wireName),
      place,
      typeText(schema, $defs),
      required ? "yes" : "",
      meaning(schema, $defs, doc),
    ]),
  );
}

/** Returns the example request in each language. */
function requestSamples({ protocol, openapi, full }: RestSource, operation: OperationModel, described: OpenApiOperation): string {
  const request = exampleRequestOf(operation, protocol, full);
  if (request.sender === "service") return "";
  const curl = (accept?: string) => inCurl(operation, request, openapi.servers[0]?.url ?? "", accept);
  const mediaTypes = Object.keys(operation.responses[0]?.content ?? {});
  const commands = mediaTypes.includes(EVENT_STREAM) ? [mediaTypes.length > 1 ? curl() : "", curl(EVENT_STREAM)] : [curl()];
  return alternatives([
    ["curl", block("sh", page(...commands))],
    ...(described["x-codeSamples"] ?? []).map(({ lang, source }) => [lang, block(lang.toLowerCase(), source.trimEnd())] as const),
    ["HTTP", block("http", inHttp(operation, request))],
  ]);
}

/** Returns a sample of a response for each media type. For untyped bytes it has only the headers. */
function responseSamples(protocol: ProtocolModel, { status, headers, content, events }: ResponseModel, full: Examples): string[] {
  const head = [`HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ""}`, ...headers.map((name) => `${name}: …`)];
  const samples = Object.entries(content).map(([mediaType, schema]) => {
    const text =
      schema === null ? streamSample(protocol, events, mediaType, full) : JSON.stringify(full.get(typeName(schema)) ?? {}, null, 2);
    return [...head, `content-type: ${mediaType}`, ...(text === "" ? [] : ["", text])].join("\n");
  });
  return samples.length === 0 ? [head.join("\n")] : samples;
}

/** Describes a request that the gateway sends. */
function webhookSection(name: string, { description = "", parameters = [], requestBody, responses }: OpenApiOperation): string {
  const bodies = Object.entries(requestBody?.content ?? {});
  return page(
    heading(2, `Webhook ${code(name)}`),
    description,
    list([
      ...bodies.map(([mediaType, { schema }]) => `Body: ${toType(typeName(schema as JsonSchema))}, as ${code(mediaType)}.`),
      ...Object.entries(responses).map(([status, response]) => `Response ${code(status)}: ${response.description}`),
    ]),
    table(
      ["header", "meaning"],
      parameters.map((header) => [code(header.name ?? ""), header.description ?? ""]),
    ),
    ...bodies.map(([, { example }]) => jsonBlock(example)),
  );
}
