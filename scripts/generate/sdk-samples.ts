import type { OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { lowerFirst, propertyName } from "../../spec/protocol/src/emit/source-code.ts";
import { goProgram, goSample } from "./emit/go/sample.ts";
import { javaProgram, javaSample } from "./emit/java/sample.ts";
import { pythonLiteral, snakeCase } from "./emit/python/source.ts";
import { isPage, responseBodyOf } from "./emit/rest-client.ts";
import { type ExampleRequest, exampleRequestOf } from "./example-requests.ts";
import type { Examples } from "./examples.ts";
import type { OpenApi } from "./openapi.ts";

/** Syntax of values in a language. */
interface Notation {
  readonly indent: string;
  /** Between the braces of an object on one line and its members. */
  readonly padding: string;
  readonly key: (name: string) => string;
  readonly primitive: (value: unknown) => string;
}

const URL = "http://127.0.0.1:8080";
/** Longer objects and lists get a line for each member. */
const MAX_INLINE_LENGTH = 60;
const TYPESCRIPT: Notation = { indent: "  ", padding: " ", key: propertyName, primitive: (value) => JSON.stringify(value) };
const PYTHON: Notation = {
  indent: "    ",
  padding: "",
  key: (name) => JSON.stringify(name),
  primitive: pythonLiteral,
};

/** Adds a sample for each SDK to every operation. */
export function withSdkSamples(openapi: OpenApi, protocol: ProtocolModel, examples: Examples): OpenApi {
  for (const operation of protocol.operations) {
    const found = openapi.paths[operation.path]?.[operation.method.toLowerCase()];
    if (found === undefined) continue;
    const request = exampleRequestOf(operation, protocol, examples);
    const input = { ...request, parameters: Object.fromEntries(request.parameters.map(({ name, value }) => [name, value])) };
    found["x-codeSamples"] = [
      { lang: "TypeScript", label: "TypeScript SDK", source: inTypeScript(operation, request) },
      { lang: "Python", label: "Python SDK", source: inPython(operation, request) },
      { lang: "Go", label: "Go SDK", source: goProgram(goSample(protocol, operation, input), URL) },
      { lang: "Java", label: "Java SDK", source: javaProgram(javaSample(protocol, operation, input), URL) },
    ];
  }
  return openapi;
}

function inTypeScript(operation: OperationModel, { parameters, body, file }: ExampleRequest): string {
  const members = parameters.map(({ name, value }) => `${propertyName(name)}: ${literal(value, TYPESCRIPT)}`);
  const content = JSON.stringify(file.content);
  if (body !== null) members.push(`body: ${literal(body, TYPESCRIPT)}`);
  if (operation.takesFiles) members.push(`body: [new File([${content}], "${file.name}")]`);
  if (operation.takesBytes) members.push(`body: new Blob([${content}])`);
  const argument = members.length === 0 ? "" : enclosed("{", members, "}", TYPESCRIPT);
  const call = `rest.${lowerFirst(operation.resource)}.${operation.name}(${argument})`;
  const uses = {
    page: `for await (const item of ${call}) console.log(item);`,
    json: `const { body } = await ${call};\nconsole.log(body);`,
    bytes: `const { body } = await ${call};\nconsole.log(await body.bytes());`,
    none: `await ${call};`,
  };
  return `import { RestClient } from "@diminuendo/sdk";\n\nconst rest = new RestClient({ url: "${URL}", token: "API_KEY" });\n${uses[resultKind(operation)]}\n`;
}

function inPython(operation: OperationModel, { parameters, body, file }: ExampleRequest): string {
  const input = { ...Object.fromEntries(parameters.map(({ wireName, value }) => [wireName, value])), ...body };
  const content = `b${JSON.stringify(file.content)}`;
  const members = Object.entries(input).map(([name, value]) => `${snakeCase(name)}=${literal(value, PYTHON)}`);
  if (operation.takesFiles) members.push(`files=[FileUpload("${file.name}", ${content})]`);
  if (operation.takesBytes) members.push(`data=${content}`);
  const result = resultKind(operation);
  const method = `${snakeCase(operation.name)}${result === "page" ? "_all" : ""}`;
  const call = `rest.${snakeCase(operation.resource)}.${method}${enclosed("(", members, ")", PYTHON)}`;
  const uses = {
    page: `for item in ${call}:\n    print(item)`,
    json: `result = ${call}\nprint(result)`,
    bytes: `for chunk in ${call}:\n    print(chunk)`,
    none: call,
  };
  const imported = `${operation.takesFiles ? "FileUpload, " : ""}SyncRestClient`;
  return `from diminuendo import ${imported}\n\nrest = SyncRestClient("${URL}", token="API_KEY")\n${uses[result]}\n`;
}

function resultKind(operation: OperationModel): "page" | "json" | "bytes" | "none" {
  return isPage(operation) ? "page" : responseBodyOf(operation).kind;
}

function literal(value: unknown, notation: Notation): string {
  if (typeof value !== "object" || value === null) return notation.primitive(value);
  const isList = Array.isArray(value);
  const members = Object.entries(value).map(([name, member]) => `${isList ? "" : `${notation.key(name)}: `}${literal(member, notation)}`);
  return isList ? enclosed("[", members, "]", { ...notation, padding: "" }) : enclosed("{", members, "}", notation);
}

function enclosed(open: string, members: readonly string[], close: string, { indent, padding }: Notation): string {
  const inline = members.join(", ");
  if (inline === "") return open + close;
  if (inline.length <= MAX_INLINE_LENGTH && !inline.includes("\n")) return `${open}${padding}${inline}${padding}${close}`;
  return `${open}\n${members.map((member) => `${member.replaceAll(/^/gm, indent)},\n`).join("")}${close}`;
}
