import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { lowerFirst } from "../../../../spec/protocol/src/emit/source-code.ts";
import { indented } from "../typed/docs.ts";
import { type Method, type SdkModel, sdkModel } from "../typed/model.ts";
import { constantsOf, type EnumType, elementOf, type Field, type ObjectType, type UnionType, upperFirst } from "../typed/types.ts";
import { aligned, argumentName, block, comment, fieldType, goName, goType, importsOf, methodName } from "./source.ts";

const GETTERS = { type: "GetType() string", seq: "GetSeq() int64" };

/** Emits the types and services of the Go SDK. They are in the package of the hand-written code, so that a program has one import. */
export function emitGo(protocol: ProtocolModel): Map<string, string> {
  const model = sdkModel(protocol);
  return new Map([
    ["clients/go/types_generated.go", goFile(declarations(model))],
    ["clients/go/services_generated.go", goFile(services(model))],
  ]);
}

function goFile(sections: readonly string[]): string {
  const code = sections.map((section) => section.trimEnd()).join("\n\n");
  return `// Code generated from spec/main.tsp by \`npm run generate\`. DO NOT EDIT.\n\npackage diminuendo\n\n${importsOf(code)}\n\n${code}\n`;
}

function declarations(model: SdkModel): string[] {
  const { types, retryableCodes, heartbeatMs } = model;
  const table = [...types.unions.values()].map(({ name, variants }) => {
    const rows = variants.map((variant) => `{"${variant.field}", "${variant.value}", (*${goName(variant.name)})(nil)},\n`);
    return `${block(`reflect.TypeFor[${goName(name)}](): `, rows.join(""))},\n`;
  });
  return [
    `const heartbeatInterval = ${heartbeatMs} * time.Millisecond`,
    `var retryableCodes = ${strings(retryableCodes)}`,
    block("var unions = map[reflect.Type][]variant", table.join("")),
    ...[...types.enums.values()].map(enumeration),
    ...[...types.unions.values()].map(union),
    ...[...types.objects.values()].flatMap((object) => structure(object, model)),
  ];
}

function strings(values: readonly string[]): string {
  return `[]string{${values.map((value) => `"${value}"`).join(", ")}}`;
}

/** Starts a description with a name. */
function titled(title: string, doc: string, change = (text: string) => text): string {
  return comment(doc && `${title} ${change(doc)}`);
}

function typeHead(name: string, doc: string): string {
  return `${titled(`${goName(name)}:`, doc)}type ${goName(name)}`;
}

function enumeration(type: EnumType): string {
  const rows = constantsOf(type.values).map(({ name, value }) => [
    goName(`${type.name} ${goName(name) ? name : "any"}`),
    `= ${JSON.stringify(value)}`,
  ]);
  return `${typeHead(type.name, type.doc)} = string\n\n// Known values of [${goName(type.name)}].\nconst (\n${indented(aligned(rows), "\t")})`;
}

/** Lays out rows in columns, below their comments. A comment ends the columns of the rows above it. */
function commented(rows: readonly { doc: string; cells: string[] }[]): string {
  const groups: { doc: string; rows: string[][] }[] = [];
  for (const { doc, cells } of rows) {
    if (doc !== "" || groups.length === 0) groups.push({ doc, rows: [] });
    groups.at(-1)?.rows.push(cells);
  }
  return groups.map((group) => comment(group.doc) + aligned(group.rows)).join("");
}

function union({ name, doc, variants, shared }: UnionType): string {
  const members = [...variants.map((variant) => goName(variant.name)), "Unknown"];
  const head = typeHead(name, `${doc}\n\nIt is one of ${members.map((member) => `[*${member}]`).join(", ")}.`);
  const marker = `is${goName(name)}()`;
  const methods = [...shared.map((field) => GETTERS[field]), marker].map((method) => `${method}\n`);
  return `${block(`${head} interface `, methods.join(""))}\n\n${aligned(members.map((member) => [`func (*${member}) ${marker}`, "{}"]))}`;
}

function structure({ name, doc, fields }: ObjectType, { types, inputs }: SdkModel): string[] {
  const lines = commented(fields.map((one) => ({ doc: one.doc, cells: [goName(one.name), fieldType(one), tag(one)] })));
  const receiver = `func (v *${goName(name)})`;
  const shared = new Set(types.unionsOf(name).flatMap((one) => one.shared));
  const decoder = block(`${receiver} UnmarshalJSON(data []byte) error `, "return decodeFields(data, v)\n");
  const encoder = block(`func (v ${goName(name)}) MarshalJSON() ([]byte, error) `, "return encodeFields(v)\n");
  // Only where a request needs it: a struct that embeds a type with this method loses its own fields in JSON.
  const needsEncoder = inputs.has(name) && types.unionsOf(name).length > 0 && fields.some(({ constant }) => constant !== undefined);
  return [
    block(`${typeHead(name, doc)} struct `, lines),
    ...[...shared].map((field) => `${receiver} ${GETTERS[field]} { return v.${goName(field)} }`),
    ...(fields.some(({ type }) => elementOf(type).kind === "union") ? [decoder] : []),
    ...(needsEncoder ? [encoder] : []),
  ];
}

function tag({ name, type, isRequired, constant, parameter }: Field): string {
  if (parameter !== undefined) return `\`${parameter.in}:"${parameter.wireName}"\``;
  const isCollection = isRequired && "item" in type && !type.isNullable;
  const zero = isCollection ? (type.kind === "list" ? "[]" : "{}") : constant;
  return `\`json:"${name}${isRequired ? "" : ",omitzero"}"${zero === undefined ? "" : ` zero:"${zero}"`}\``;
}

function services(model: SdkModel): string[] {
  const names = [...model.services.keys()].map(goName).sort();
  return [
    block(
      "// Services has the endpoints of the REST API, by resource.\ntype Services struct ",
      aligned(names.map((name) => [name, `*${name}Service`])),
    ),
    block("func (c *Client) addServices() ", names.map((name) => `c.${name} = &${name}Service{c}\n`).join("")),
    ...[...model.services].flatMap(([resource, methods]) => [
      `// ${goName(resource)}Service has the endpoints of Client.${goName(resource)}.\ntype ${goName(resource)}Service struct{ client *Client }`,
      ...methods.flatMap((method) => [
        ...(methodName(method) === goName(method.name) ? [] : [serviceMethod({ ...method, params: null }, goName(method.name))]),
        serviceMethod(method, methodName(method)),
      ]),
    ]),
  ];
}

function serviceMethod({ operation, doc, path, params, body, result, statuses, mode, wait }: Method, name: string): string {
  const { takesFiles, takesBytes } = operation;
  const bodyType = takesFiles ? "[]FileUpload" : takesBytes ? "[]byte" : body && goType(body);
  const declared = [
    "ctx context.Context",
    ...path.map((field) => `${argumentName(field.name)} ${goType(field.type)}`),
    bodyType && `body ${bodyType}`,
    params && `params ${goName(params.name)}`,
    "options ...CallOption",
  ];
  const members = [
    `route: "${operation.method} ${operation.path}"`,
    path.length > 0 && `path: []any{${path.map((field) => argumentName(field.name)).join(", ")}}`,
    bodyType && "body: body",
    takesBytes && `mediaType: "${takesBytes}"`,
    params && "params: params",
    `statuses: []int{${statuses.join(", ")}}`,
    mode !== "plain" && `mode: mode${upperFirst(mode)}`,
    wait && `ends: &ends{"${wait.property}", ${strings(wait.final)}, ${strings(wait.needsPerson)}}`,
    "options: options",
  ];
  const type = "type" in result ? goType(result.type, result.type.kind === "object") : "";
  const [returned, callee] = {
    none: ["error", "perform"],
    bytes: ["(io.ReadCloser, error)", "download"],
    json: [`(${type}, error)`, `fetch[${type}]`],
    items: [`iter.Seq2[${type}, error]`, `items[${type}]`],
    events: [`iter.Seq2[${type}, error]`, `events[${type}]`],
  }[result.kind];
  const head = `func (s *${goName(operation.resource)}Service) ${name}(${declared.filter(Boolean).join(", ")}) ${returned} `;
  const call = `return ${callee}(ctx, s.client, &call{${members.filter(Boolean).join(", ")}})\n`;
  return titled(name, doc, lowerFirst) + block(head, call);
}
