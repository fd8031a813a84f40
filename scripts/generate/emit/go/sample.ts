import type { OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { type SampleInput, sampleMethod, sdkModel } from "../typed/model.ts";
import { type Field, hasThreeStates, type Type, type TypeTable } from "../typed/types.ts";
import { aligned, block, goName, goType, importsOf, methodName, needsPointer } from "./source.ts";

const CHECK = "if err != nil {\n\tlog.Fatal(err)\n}\n";
/** Longer literals get a line for each member. */
const MAX_INLINE_LENGTH = 60;

/** Returns a program around statements that use `ctx` and `client`. */
export function goProgram(statements: string, url: string): string {
  const client = `client, err := diminuendo.NewClient("${url}", diminuendo.WithToken("API_KEY"))`;
  const main = block("func main() ", `ctx := context.Background()\n${client}\n${CHECK}${statements.trimEnd()}\n`);
  return `package main\n\n${importsOf(main)}\n\n${main}\n`;
}

/** Returns the statements that call an operation and print its result. */
export function goSample(protocol: ProtocolModel, operation: OperationModel, input: SampleInput): string {
  const model = sdkModel(protocol);
  const method = sampleMethod(model, operation, input);
  const { path, params, body, result } = method;
  const args = [
    "ctx",
    ...path.map((field) => literal(field.type, input.parameters[field.name], model.types)),
    operation.takesFiles &&
      `[]diminuendo.FileUpload{{Name: "${input.file.name}", Content: strings.NewReader(${JSON.stringify(input.file.content)})}}`,
    operation.takesBytes && `[]byte(${JSON.stringify(input.file.content)})`,
    body && literal(body, input.body ?? {}, model.types),
    params && literal({ kind: "object", name: params.name }, input.parameters, model.types),
  ];
  const call = `client.${goName(operation.resource)}.${methodName(method)}(${args.filter(Boolean).join(", ")})`;
  const loop = (item: string) => `${block(`for ${item}, err := range ${call} `, `${CHECK}fmt.Printf("%+v\\n", ${item})\n`)}\n`;
  return {
    none: `err = ${call}\n${CHECK}`,
    bytes: `content, err := ${call}\n${CHECK}defer content.Close()\n_, err = io.Copy(os.Stdout, content)\n${CHECK}`,
    json: `result, err := ${call}\n${CHECK}fmt.Printf("%+v\\n", result)\n`,
    items: loop("item"),
    events: loop("event"),
  }[result.kind];
}

function literal(type: Type, value: unknown, types: TypeTable, canBeNil = type.isNullable === true): string {
  if (type.kind === "json") return `json.RawMessage(${JSON.stringify(JSON.stringify(value))})`;
  if (value === null) return "nil";
  if (type.kind === "object" || type.kind === "union") {
    const { name, members } = types.instanceOf(type.name, value);
    const rows = members.map(([field, member]) => [`${goName(field.name)}:`, fieldLiteral(field, member, types)]);
    return composite(`${canBeNil || type.kind === "union" ? "&" : ""}diminuendo.${goName(name)}`, rows);
  }
  if (canBeNil && needsPointer(type)) {
    const text = literal(type, value, types, false);
    return `new(${type.kind === "integer" || type.kind === "number" ? `${qualified(type)}(${text})` : text})`;
  }
  if (type.kind === "time") return `time.UnixMilli(${new Date(value as string).getTime()})`;
  if (typeof value !== "object") return JSON.stringify(type.kind === "string" || type.kind === "enum" ? String(value) : value);
  const [kind, item] = [Array.isArray(value) ? "list" : "map", "item" in type ? type.item : ({ kind: "mixed" } as const)] as const;
  const rows = Object.entries(value).map(([key, member]) => [`${JSON.stringify(key)}:`, literal(item, member, types)]);
  return composite(qualified({ kind, item }), kind === "list" ? rows.map((row) => row.slice(1)) : rows);
}

function fieldLiteral(field: Field, value: unknown, types: TypeTable): string {
  if (!hasThreeStates(field)) return literal(field.type, value, types, !field.isRequired || field.type.isNullable);
  const { type } = field;
  if (value === null) return `diminuendo.Null[${qualified(type)}]()`;
  const isInferred = !["integer", "number", "mixed", "union"].includes(type.kind);
  return `diminuendo.Value${isInferred ? "" : `[${qualified(type)}]`}(${literal(type, value, types, false)})`;
}

function qualified(type: Type): string {
  return goType(type, false).replace(/(?<![.\w])(?=[A-Z])/, "diminuendo.");
}

function composite(head: string, rows: readonly (readonly string[])[]): string {
  const members = rows.map((row) => row.join(" "));
  if (members.some((member) => member.includes("\n"))) return block(head, members.map((member) => `${member},\n`).join(""));
  const inline = members.join(", ");
  return inline.length <= MAX_INLINE_LENGTH ? `${head}{${inline}}` : block(head, aligned(rows).replaceAll("\n", ",\n"));
}
