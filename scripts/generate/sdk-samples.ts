import type { OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { lowerFirst, propertyName } from "../../spec/protocol/src/emit/source-code.ts";
import { pythonLiteral, snakeCase } from "./emit/python/source.ts";
import { isPage, responseBodyOf } from "./emit/rest-client.ts";
import { sampleParameter } from "./examples.ts";
import type { OpenApi } from "./openapi.ts";
import type { ExampleSource } from "./openapi-details.ts";

/** Syntax of values in a language. */
interface Notation {
  readonly indent: string;
  /** Between the braces of an object on one line and its members. */
  readonly padding: string;
  readonly key: (name: string) => string;
  readonly primitive: (value: unknown) => string;
}

type Fields = Readonly<Record<string, unknown>>;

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
export function withSdkSamples(openapi: OpenApi, protocol: ProtocolModel, examples: ExampleSource): OpenApi {
  for (const operation of protocol.operations) {
    const found = openapi.paths[operation.path]?.[operation.method.toLowerCase()];
    const required = operation.parameters.filter(({ required }) => required);
    const values = required.map((parameter) => [parameter, sampleParameter(parameter, protocol, examples.full)] as const);
    const body = sampleBody(operation, examples);
    const byName = Object.fromEntries(values.map(([{ name }, value]) => [name, value]));
    const byWireName = Object.fromEntries(values.map(([{ wireName }, value]) => [wireName, value]));
    if (found === undefined) continue;
    found["x-codeSamples"] = [
      { lang: "TypeScript", label: "TypeScript SDK", source: inTypeScript(operation, body === null ? byName : { ...byName, body }) },
      { lang: "Python", label: "Python SDK", source: inPython(operation, { ...byWireName, ...body }) },
    ];
  }
  return openapi;
}

/** Returns the required fields of a body, or its first field if it requires none. */
function sampleBody({ body }: OperationModel, { full, minimal }: ExampleSource): Fields | null {
  if (body === null) return null;
  const type = body.$ref?.slice("#/$defs/".length) ?? "";
  const required = Object.entries(minimal.get(type) ?? {});
  return Object.fromEntries(required.length > 0 ? required : Object.entries(full.get(type) ?? {}).slice(0, 1));
}

function inTypeScript(operation: OperationModel, input: Fields): string {
  const members = Object.entries(input).map(([name, value]) => `${propertyName(name)}: ${literal(value, TYPESCRIPT)}`);
  if (operation.takesFiles) members.push('body: [new File(["Hello"], "notes.txt")]');
  if (operation.takesBytes) members.push('body: new Blob(["Hello"])');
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

function inPython(operation: OperationModel, input: Fields): string {
  const members = Object.entries(input).map(([name, value]) => `${snakeCase(name)}=${literal(value, PYTHON)}`);
  if (operation.takesFiles) members.push('files=[FileUpload("notes.txt", b"Hello")]');
  if (operation.takesBytes) members.push('data=b"Hello"');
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
