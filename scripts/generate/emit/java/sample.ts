import type { OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { indented } from "../typed/docs.ts";
import { type SampleInput, sampleMethod, sdkModel } from "../typed/model.ts";
import { type Field, hasThreeStates, type Type, type TypeTable } from "../typed/types.ts";
import { block, importsOf, javaName } from "./source.ts";

/** Longer builders and lists get a line for each member. */
const MAX_INLINE_LENGTH = 60;
/** Number of entries that `Map.of` takes. */
const MAX_MAP_ENTRIES = 10;

/** Returns a program around statements that use `client`. */
export function javaProgram(statements: string, url: string): string {
  const client = `var client = DiminuendoClient.builder("${url}").token("API_KEY").build();`;
  const main = block("public static void main(String[] args) throws Exception", [client, statements.trimEnd()], "\n");
  return `${importsOf(main, ["diminuendo.*", "diminuendo.model.*"])}${block("public class Main", [main])}\n`;
}

/** Returns the statements that call an operation and print its result. */
export function javaSample(protocol: ProtocolModel, operation: OperationModel, input: SampleInput): string {
  const model = sdkModel(protocol);
  const { name, path, params, body, result } = sampleMethod(model, operation, input);
  const args = [
    ...path.map((field) => literal(field.type, input.parameters[field.name], model.types)),
    operation.takesFiles && `List.of(FileUpload.of("${input.file.name}", ${JSON.stringify(input.file.content)}.getBytes()))`,
    operation.takesBytes && `${JSON.stringify(input.file.content)}.getBytes()`,
    body && literal(body, input.body ?? {}, model.types),
    params?.fields.some((field) => field.name in input.parameters) &&
      literal({ kind: "object", name: params.name }, input.parameters, model.types),
  ];
  const call = `client.${javaName(operation.resource)}().${javaName(name)}(${args.filter(Boolean).join(", ")})`;
  const statements = {
    none: `${call};`,
    bytes: block(`try (var content = ${call})`, ["content.transferTo(System.out);"]),
    json: `var result = ${call};\nSystem.out.println(result);`,
    items: block(`for (var item : ${call})`, ["System.out.println(item);"]),
    events: block(`try (var events = ${call})`, ["events.forEach(System.out::println);"]),
  };
  return `${statements[result.kind]}\n`;
}

function literal(type: Type, value: unknown, types: TypeTable): string {
  if (value === null) return "null";
  if (type.kind === "object" || type.kind === "union") {
    const { name, members } = types.instanceOf(type.name, value);
    return `${name}.builder()${listed([...members.flatMap(([field, member]) => setter(field, member, types)), ".build()"], "")}`;
  }
  if (type.kind === "time") return `Instant.parse("${new Date(value as string).toISOString()}")`;
  if (type.kind === "string" || type.kind === "enum") return JSON.stringify(String(value));
  if (Number.isInteger(value)) return `${value}${type.kind === "number" ? ".0" : "L"}`;
  if (typeof value !== "object") return JSON.stringify(value);
  const items = Object.values(value).map((item) => literal("item" in type ? type.item : { kind: "mixed" }, item, types));
  // `List.of` and `Map.of` reject null.
  const hasNull = items.includes("null");
  if (Array.isArray(value)) return `${hasNull ? "Arrays.asList" : "List.of"}(${listed(items, ", ")})`;
  const entries = Object.keys(value).map((key, index) => `${JSON.stringify(key)}, ${items[index]}`);
  if (!hasNull && entries.length <= MAX_MAP_ENTRIES) return `Map.of(${listed(entries, ", ")})`;
  return `new HashMap<>() {{ ${entries.map((entry) => `put(${entry}); `).join("")}}}`;
}

function setter(field: Field, value: unknown, types: TypeTable): string[] {
  if (value !== null || field.type.kind === "json") return [`.${javaName(field.name)}(${literal(field.type, value, types)})`];
  return hasThreeStates(field) ? [`.${javaName(field.name)}AsNull()`] : [];
}

function listed(members: readonly string[], separator: string): string {
  const inline = members.join(separator);
  if (inline.length <= MAX_INLINE_LENGTH && !inline.includes("\n")) return inline;
  return `\n${indented(members.join(`${separator.trim()}\n`), "    ")}`;
}
