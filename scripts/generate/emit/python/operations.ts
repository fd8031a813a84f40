import type { OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { operationError } from "../../spec-error.ts";
import { operationDoc } from "../needed-permissions.ts";
import { EVENT_STREAM, finalResponses, isSlow, operationsOf, ownParameters, resourcesOf } from "../operations.ts";
import { specFiles } from "../source-file.ts";
import { type Wait, waitOf } from "../waits.ts";
import { type Argument, argumentsOf, declaration, gathered, methodDoc, methodHead } from "./parameters.ts";
import { docString, INDENT, importFrom, listed, pythonLiteral, pythonModule, snakeCase } from "./source.ts";
import { namesIn, pythonType } from "./types.ts";

/** Parameters that the client sets itself. `forward` selects the node that responds. */
const OWN = ["forward"];
/** Conditions that a read does not offer: its method returns the resource, and status 304 has none. */
const READ_CONDITIONS = ["if-match", "if-none-match"];
/** Member of a body that describes the output of a turn. */
const OUTPUT_SCHEMA = "outputSchema";
const WAIT_DOC = "With `until_final`, only a final state ends the wait. Raises RequestTimeoutError after `timeout` seconds.";
const INNER = `${INDENT}${INDENT}`;
const DEEPER = `${INNER}${INDENT}`;

/** Kind of response of an operation. */
type Answer =
  | { readonly kind: "json"; readonly type: string; readonly isVersioned: boolean }
  | { readonly kind: "bytes" }
  | { readonly kind: "nothing" };

/** Differences between the methods of the asynchronous and the synchronous client. */
interface Style {
  /** Start of the names of classes. */
  readonly prefix: string;
  readonly def: string;
  /** Start of a call that waits for its result. */
  readonly wait: string;
  /** Call that returns the items of all pages of `request`. */
  readonly pages: string;
  iterator(item: string): string;
  requester(hasStreams: boolean): string;
}

const ASYNCHRONOUS: Style = {
  prefix: "",
  def: "async def",
  wait: "await ",
  pages: "pages(self._requester, request)",
  iterator: (item) => `AsyncIterator[${item}]`,
  requester: (hasStreams) => (hasStreams ? "StreamingRequester" : "Requester"),
};

export const SYNCHRONOUS: Style = {
  prefix: "Sync",
  def: "def",
  wait: "",
  pages: "self._requester.pages(request)",
  iterator: (item) => `Generator[${item}, None, None]`,
  requester: () => "SyncRequester",
};

/** Emits a class per resource with a method per operation, and a class that contains all resources. */
export function emitPythonOperations(protocol: ProtocolModel, className: string, style = ASYNCHRONOUS): string {
  const { operations } = protocol;
  const hasStreams = operations.some(({ responses }) => responses.some(({ content }) => EVENT_STREAM in content));
  const requester = style.requester(hasStreams);
  const resources = resourcesOf(protocol);
  const classes = resources.map((resource) => {
    const methods = operationsOf(protocol, resource).flatMap((operation) => methodsOf(protocol, operation, style));
    return `class ${style.prefix}${resource}Operations:
    def __init__(self, requester: ${requester}) -> None:
        self._requester = requester

${methods.join("\n")}`;
  });
  const properties = resources.map((resource) => `${INNER}self.${snakeCase(resource)} = ${style.prefix}${resource}Operations(requester)\n`);
  const types = operations.flatMap((operation) => [
    ...givenTo(protocol, operation).map(declaration),
    ...finalResponses(operation).flatMap(({ content }) =>
      Object.values(content).flatMap((schema) => (schema === null ? [] : pythonType(schema))),
    ),
    itemTypeOf(protocol, operation) ?? "",
    eventTypeOf(operation) ?? "",
  ]);
  const { typing, abc, own } = namesIn(types, protocol);
  const code = classes.join("\n").replace(/""".*?"""/gs, "");
  const used = (words: string[]) => words.filter((word) => new RegExp(`(?<![.\\w])${word}\\b`).test(code));
  return pythonModule(
    specFiles(protocol, "spec/rest/*.tsp"),
    "Methods for all operations of the REST API.",
    [
      importFrom("collections.abc", [...abc, ...used(["AsyncIterator", "Generator", "Sequence"])]),
      importFrom("datetime", used(["datetime"])),
      importFrom("typing", [...typing, ...used(["Any"])]),
      "",
      importFrom("..._arguments", used(["UNSET", "Unset", "gathered"])),
      importFrom("..._output", used(["OutputParser", "OutputType", "Parsed"])),
      importFrom(
        "..._requester",
        used(["FileUpload", "Request", "Requester", "ServerSentEvent", "StreamingRequester", "Versioned", "Wait", "pages"]),
      ),
      importFrom("...sync.requester", used(["SyncRequester"])),
      importFrom(".types", own),
    ],
    ...classes,
    `class ${style.prefix}${className}:
${docString("Every operation, by resource.", INDENT)}
    def __init__(self, requester: ${requester}) -> None:
${properties.join("")}`,
  );
}

function methodsOf(protocol: ProtocolModel, operation: OperationModel, style: Style): string[] {
  const methods = [method(protocol, operation, style)];
  const wait = waitOf(protocol, operation);
  if (wait !== undefined) methods.push(method(protocol, operation, style, wait));
  const item = itemTypeOf(protocol, operation);
  if (item !== null) methods.push(pagingMethod(protocol, operation, item, style));
  const event = eventTypeOf(operation);
  if (event !== null) methods.push(streamMethod(protocol, operation, event, style));
  if (bodyMembers(protocol, operation).includes(OUTPUT_SCHEMA)) methods.push(parsingMethod(protocol, operation, style));
  return methods;
}

function method(protocol: ProtocolModel, operation: OperationModel, style: Style, wait?: Wait): string {
  const args = givenTo(protocol, operation).filter(({ wireName }) => !isOfStream(operation, wireName));
  const answer = answerOf(operation);
  const files = operation.takesFiles ? ["files: Sequence[FileUpload]"] : operation.takesBytes ? ["data: bytes"] : [];
  const more = wait ? ["until_final: bool = False", "timeout: float | None = None"] : files;
  const head = (result: string, prefix = style.def) => methodHead(snakeCase((wait ?? operation).name), args, result, more, prefix);
  const doc = methodDoc(wait ? `${wait.doc}\n\n${WAIT_DOC}` : operationDoc(operation), args, INNER);
  switch (answer.kind) {
    case "nothing":
      return `${head("None")}${doc}${requestOf(protocol, operation, args)}${INNER}${style.wait}self._requester.request(request)\n`;
    case "bytes":
      return `${head(style.iterator("bytes"), "def")}${doc}${requestOf(protocol, operation, args)}${INNER}return self._requester.read(request)\n`;
    case "json": {
      const { type, isVersioned } = answer;
      const result = isVersioned ? `Versioned[${type}]` : type;
      const body = args.some(({ wireName }) => wireName === "body") ? "answer_body" : "body";
      const returned = isVersioned
        ? `${INNER}return Versioned(answer.body, answer.etag, answer.is_replayed)`
        : `${INNER}${body}: ${type} = answer.body\n${INNER}return ${body}`;
      const ends = wait && [wait.property, wait.final, wait.needsPerson].map((value) => pythonLiteral(value));
      const waiting = ends ? `${INNER}wait = Wait${listed("(", [...ends, "until_final", "timeout"], ")", INNER)}\n` : "";
      const call = wait ? "wait(request, wait)" : "request(request)";
      return `${head(result)}${doc}${requestOf(protocol, operation, args)}${waiting}${INNER}answer = ${style.wait}self._requester.${call}\n${returned}\n`;
    }
  }
}

/** Emits a method that iterates over the items of all pages. */
function pagingMethod(protocol: ProtocolModel, operation: OperationModel, item: string, style: Style): string {
  const args = givenTo(protocol, operation).filter(({ wireName }) => wireName !== "cursor" && !isOfStream(operation, wireName));
  const doc = docString(
    `Iterates over all items of \`${snakeCase(operation.name)}\` and loads pages on demand. \`limit\` is the page size.`,
    INNER,
  );
  const head = methodHead(`${snakeCase(operation.name)}_all`, args, style.iterator(item), [], "def");
  return `${head}${doc}${requestOf(protocol, operation, args)}${INNER}return ${style.pages}\n`;
}

/** Returns the type of the events of a stream that clients follow; null for other operations. */
function eventTypeOf({ method: verb, responses }: OperationModel): string | null {
  const stream = verb === "GET" ? responses.find(({ content }) => EVENT_STREAM in content) : undefined;
  return stream === undefined ? null : pythonType(stream.events ?? {});
}

/** Emits a method that returns the response as a stream of events. */
function streamMethod(protocol: ProtocolModel, operation: OperationModel, event: string, style: Style): string {
  const args = givenTo(protocol, operation).filter(({ wireName }) => !["limit", "cursor"].includes(wireName));
  const doc = docString(
    `Streams \`${snakeCase(operation.name)}\`. After a lost connection it reconnects and resumes after the last event.`,
    INNER,
  );
  const head = methodHead(`${snakeCase(operation.name)}_stream`, args, style.iterator(`ServerSentEvent[${event}]`), [], "def");
  return `${head}${doc}${requestOf(protocol, operation, args)}${INNER}return self._requester.events(request)\n`;
}

/** Emits a method that takes a class instead of a schema, and returns an object. It has no `Prefer`, as it needs the end of the turn. */
function parsingMethod(protocol: ProtocolModel, operation: OperationModel, style: Style): string {
  const name = snakeCase(operation.name);
  const args = givenTo(protocol, operation).filter(({ wireName }) => ![OUTPUT_SCHEMA, "prefer"].includes(wireName));
  const head = methodHead(`${name}_as[Output]`, args, "Parsed[Output]", [], style.def, ["output_type: OutputType[Output]"]);
  const doc = docString(
    `Like \`${name}\`, but returns the output as an object of \`output_type\`: a Pydantic model, a \`TypeAdapter\`, or anything with
their methods. Raises OutputRejectedError if the output matches the schema of that type, and the type still rejects it.`,
    INNER,
  );
  const passed = [
    ...args.map(({ wireName }) => `${snakeCase(wireName)}=${snakeCase(wireName)}`),
    `${snakeCase(OUTPUT_SCHEMA)}=parser.schema`,
  ];
  const lines = [
    "parser = OutputParser(output_type, idempotency_key)",
    "idempotency_key = parser.idempotency_key",
    `result = ${style.wait}self.${name}${listed("(", passed, ")", INNER)}`,
    "return parser.parse(result)",
  ];
  return `${head}${doc}${lines.map((line) => `${INNER}${line}\n`).join("")}`;
}

/** Emits the creation of the request. */
function requestOf(protocol: ProtocolModel, operation: OperationModel, args: readonly Argument[]): string {
  const given = (names: readonly string[]) => args.filter(({ wireName }) => names.includes(wireName));
  const members = bodyMembers(protocol, operation);
  const named = (place: "path" | "query" | "header") =>
    operation.parameters.flatMap((one) => (one.in === place && !members.includes(one.wireName) ? [one.wireName] : []));
  const lines = [pythonLiteral(operation.method), pythonLiteral(operation.path)];
  const part = (name: string, some: readonly Argument[]) => {
    if (some.length > 0) lines.push(`${name}=${gathered(some, DEEPER)}`);
  };
  part("path_parameters", given(named("path")));
  part("query", given(named("query")));
  part("headers", given(named("header")));
  const statuses = finalResponses(operation)
    .map(({ status }) => status)
    .filter((status) => status < 300);
  if (statuses.join() !== "200") lines.push(`statuses=[${statuses.join(", ")}]`);
  if (named("header").includes("idempotency-key")) lines.push("takes_key=True");
  if (named("header").includes("prefer")) lines.push(isSlow(operation) ? "is_slow=True" : "waits=True");
  if (operation.takesFiles) lines.push("files=files");
  if (operation.takesBytes) lines.push("data=data", `media_type=${pythonLiteral(operation.takesBytes)}`);
  if (operation.body !== null) lines.push(`body=${gathered(given(members), DEEPER)}`);
  return `${INNER}request = Request(\n${lines.map((line) => `${DEEPER}${line},\n`).join("")}${INNER})\n`;
}

/** Returns the arguments of a method: parameters, and the members of the body. */
function givenTo(protocol: ProtocolModel, operation: OperationModel): Argument[] {
  const members = bodyMembers(protocol, operation);
  const parameters = ownParameters(operation)
    // Concordance takes some values either as a parameter or in the body.
    .filter(({ name }) => protocol.name !== "concordance" || !(OWN.includes(name) || members.includes(name)))
    .filter(({ wireName }) => operation.method !== "GET" || !READ_CONDITIONS.includes(wireName))
    .map(({ wireName, required, schema, doc }) => ({ wireName, schema, isRequired: required, doc: doc || (schema.description ?? "") }));
  if (operation.body === null) return parameters;
  return [...parameters, ...argumentsOf(protocol, bodyType(operation))];
}

function bodyMembers(protocol: ProtocolModel, operation: OperationModel): string[] {
  return operation.body === null ? [] : argumentsOf(protocol, bodyType(operation)).map(({ wireName }) => wireName);
}

function bodyType(operation: OperationModel): string {
  const name = operation.body?.$ref?.slice("#/$defs/".length);
  if (name === undefined) throw operationError(operation, "needs a named type as its body, so that its members can become arguments.");
  return name;
}

/** Returns true for the header that resumes an event stream, which paged reads do not use. */
function isOfStream(operation: OperationModel, wireName: string): boolean {
  return wireName === "last-event-id" && operation.responses.some(({ content }) => EVENT_STREAM in content);
}

function answerOf(operation: OperationModel): Answer {
  const first = finalResponses(operation).find(({ status, content }) => status < 300 && Object.keys(content).length > 0);
  const entries = Object.entries(first?.content ?? {}).filter(([mediaType]) => operation.method !== "GET" || mediaType !== EVENT_STREAM);
  const [entry] = entries;
  if (first === undefined || entry === undefined) return { kind: "nothing" };
  const [, schema] = entry;
  if (schema === null) return { kind: "bytes" };
  return { kind: "json", type: pythonType(schema), isVersioned: first.headers.includes("etag") };
}

/** Returns the item type of a page; null if the response is not a page. */
function itemTypeOf(protocol: ProtocolModel, operation: OperationModel): string | null {
  const schema = operation.responses[0]?.content["application/json"];
  const { properties = {} } = protocol.$defs[schema?.$ref?.slice("#/$defs/".length) ?? ""] ?? {};
  const { items, nextCursor } = properties;
  return items === undefined || nextCursor === undefined ? null : pythonType(items.items ?? {});
}
