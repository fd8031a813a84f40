import { STATUS_CODES } from "node:http";
import type { OperationModel, ParameterModel, ProtocolModel, ResponseModel } from "@diminuendo/typespec-protocol/model";
import { permissionsSentence } from "../emit/needed-permissions.ts";
import { type Examples, sampleParameter } from "../examples.ts";
import { meaning, typeText } from "./fields.ts";
import { block, code, heading, list, page, table } from "./markdown.ts";
import { type Page, pagePath, toError, toPermission } from "./page-links.ts";

/** Endpoints that stream the events of a session. */
const SESSION_STREAM_PATH = /\/sessions\/\{sessionId\}\/(events|export)$/;
/** Event types shown in the sample of a session's event stream, in order. */
const SAMPLE_EVENT_TYPES = ["state_snapshot", "turn_started", "turn_complete", "session_synced"];

/** Page with the endpoints of a resource. @param name file name of the page */
export function operationsPage(
  protocol: ProtocolModel,
  operations: readonly OperationModel[],
  name: string,
  title: string,
  full: Examples,
): Page {
  const sections = operations.map((operation) => operationSection(protocol, operation, full));
  return { path: pagePath(protocol, name), title, markdown: page(heading(1, title), ...sections) };
}

/** Returns the heading of an endpoint's section. */
export function operationHeading({ method, path }: OperationModel): string {
  return code(`${method} ${path}`);
}

function operationSection(protocol: ProtocolModel, operation: OperationModel, full: Examples): string {
  const { doc, publicAccess, forOperators, access, authenticated, parameters, body, responses, errors } = operation;
  return page(
    heading(2, operationHeading(operation)),
    doc,
    list(
      [
        authenticated ? "" : "No token required.",
        publicAccess ? "Requires a token, but no permission." : "",
        forOperators ? "Only for operators." : "",
        permissionsSentence(operation, toPermission),
        access === null || access === "none" ? "" : `Requires a key with ${access} access.`,
        body === null ? "" : `Body: ${typeText(body)}.`,
        ...responses.map(responseText),
        errors.length === 0 ? "" : `Errors: ${errors.map(toError).join(", ")}.`,
      ].filter((fact) => fact !== ""),
    ),
    parameterTable(parameters, protocol.$defs),
    block("http", requestSample(protocol, operation, full)),
    // The example of a type shows a success.
    ...responses
      .filter(({ status }) => status < 400)
      .flatMap((response) => responseSamples(protocol, operation, response, full))
      .map((sample) => block("http", sample)),
  );
}

function responseText({ status, doc, content }: ResponseModel): string {
  const types = Object.entries(content).map(([mediaType, schema]) => (schema === null ? code(mediaType) : typeText(schema)));
  return `Response ${code(String(status))}: ${types.length === 0 ? doc : types.join(" or ")}${types.length === 0 ? "" : "."}`;
}

function parameterTable(parameters: readonly ParameterModel[], $defs: ProtocolModel["$defs"]): string {
  return table(
    ["parameter", "in", "type", "required", "meaning"],
    parameters.map(({ wireName, in: place, schema, required, doc }) => [
      code(wireName),
      place,
      typeText(schema),
      required ? "yes" : "",
      meaning(schema, $defs, doc),
    ]),
  );
}

/** Returns a sample request with only the required parameters. */
function requestSample(protocol: ProtocolModel, { method, path, parameters, body, authenticated }: OperationModel, full: Examples): string {
  const value = (parameter: ParameterModel) => encodeURIComponent(String(sampleParameter(parameter, protocol, full)));
  const needed = parameters.filter(({ required }) => required);
  const filled = needed.filter((p) => p.in === "path").reduce((text, p) => text.replace(`{${p.wireName}}`, value(p)), path);
  const query = needed.filter((p) => p.in === "query").map((p) => `${p.wireName}=${value(p)}`);
  const example = exampleOf(body, full);
  return [
    `${method} ${filled}${query.length === 0 ? "" : `?${query.join("&")}`} HTTP/1.1`,
    ...(authenticated ? ["authorization: Bearer …"] : []),
    ...(body === null ? [] : ["content-type: application/json", "", JSON.stringify(example, null, 2)]),
  ].join("\n");
}

/** Returns a sample of a response for each media type. For a stream other than a session's events it has only the headers. */
function responseSamples(
  protocol: ProtocolModel,
  operation: OperationModel,
  { status, headers, content }: ResponseModel,
  full: Examples,
): string[] {
  const head = [`HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ""}`, ...headers.map((name) => `${name}: …`)];
  const samples = Object.entries(content).map(([mediaType, schema]) => {
    const text =
      schema === null ? streamSample(protocol, operation, mediaType, full) : JSON.stringify(exampleOf(schema, full) ?? {}, null, 2);
    return [...head, `content-type: ${mediaType}`, ...(text === "" ? [] : ["", text])].join("\n");
  });
  return samples.length === 0 ? [head.join("\n")] : samples;
}

function exampleOf(schema: { $ref?: string } | null, full: Examples): unknown {
  return schema?.$ref === undefined ? undefined : full.get(schema.$ref.slice("#/$defs/".length));
}

/** Returns a sample of a session's event stream, built from the examples of its events. Empty for other streams. */
function streamSample({ events }: ProtocolModel, { path }: OperationModel, mediaType: string, full: Examples): string {
  if (!SESSION_STREAM_PATH.test(path)) return "";
  const shown = SAMPLE_EVENT_TYPES.map((type) => {
    const found = events.find((event) => event.type === type);
    if (found === undefined) throw new Error(`The protocol has no event "${type}" to show in a stream.`);
    return { ...found, example: full.get(found.model) as { seq?: number } };
  });
  switch (mediaType) {
    case "text/event-stream":
      return shown
        .map(({ type, durable, example }) =>
          [...(durable ? [`id: ${example.seq}`] : []), `event: ${type}`, `data: ${JSON.stringify(example)}`].join("\n"),
        )
        .join("\n\n");
    case "application/x-ndjson":
      return shown
        .filter(({ durable }) => durable)
        .map(({ example }) => JSON.stringify(example))
        .join("\n");
    default:
      return "";
  }
}
