import { existsSync } from "node:fs";
import { join } from "node:path";
import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { ROOT } from "../../files.ts";
import { SpecError } from "../../spec-error.ts";
import { underBanner } from "../source-file.ts";
import { type Method, type SdkModel, sdkModel } from "../typed/model.ts";
import {
  constantsOf,
  type EnumType,
  type Field,
  hasThreeStates,
  holdsSecret,
  type ObjectType,
  type Type,
  type UnionType,
} from "../typed/types.ts";
import type { Wait } from "../waits.ts";
import { block, constantName, documented, fieldType, html, importsOf, isClassName, javadoc, javaName, javaType } from "./source.ts";

const FOLDER = "clients/java/src/generated/java";
const RUNTIME = "clients/java/src/main/java/diminuendo";
/** Names in `java.lang`, which every file imports. */
const JAVA_LANG = [
  /^(Byte|Character|Enum|Float|Integer|IO|Math|Number|Package|Record|Short|System|Thread(Death|Group|Local)?|Void)$/,
  /^(Char|Class|Functional|Inheritable|Module|Process|Runtime|Safe|Scoped|Security|Stack|Strict|String)|(able|Error|Exception)$/,
];
const GETTERS = {
  type: "/** Name of the variant in JSON. */\nString type();",
  seq: "/** Position in the log. */\nlong seq();",
};

/** Emits the types and services of the Java SDK. */
export function emitJava(protocol: ProtocolModel): Map<string, string> {
  const model = sdkModel(protocol);
  const files = new Map<string, string>();
  const writer = (scope: string, imported: readonly string[]) => (name: string, code: string) => {
    if (!isClassName(name)) throw new SpecError(name, `${name} cannot name a type in Java. Rename it.`);
    const source = `package ${scope};\n\n${importsOf(code, imported)}${code}\n`;
    files.set(`${FOLDER}/${scope.replace(".", "/")}/${name}.java`, underBanner("spec/main.tsp", source));
  };
  const addType = writer("diminuendo.model", ["diminuendo.Json", "diminuendo.OrNull", "diminuendo.Variant"]);
  for (const [name, type] of model.types.enums) addType(name, constants(type));
  for (const [name, type] of model.types.unions) addType(name, union(type));
  for (const [name, type] of model.types.objects) addType(name, record(type, model));
  addType("Unknown", unknown([...model.types.unions.keys()]));
  const add = writer("diminuendo", ["diminuendo.model.*"]);
  for (const [resource, methods] of model.services) add(`${resource}Service`, service(resource, methods));
  add("Services", services([...model.services.keys()].sort()));
  add("Spec", spec(model));
  return files;
}

function constants({ name, doc, values }: EnumType): string {
  const lines = constantsOf(values).map((one) => `public static final String ${constantName(one.name)} = ${JSON.stringify(one.value)};`);
  return documented(doc) + block(`public final class ${name}`, [lines.join("\n"), `private ${name}() {}`]);
}

function union({ name, doc, variants, shared }: UnionType): string {
  const selectors = variants.map((one) => `@Variant(type = ${one.name}.class, field = "${one.field}", value = "${one.value}")\n`);
  const head = `public sealed interface ${name} permits ${variants.map((variant) => variant.name).join(", ")}, Unknown`;
  const getters = shared.map((field) => GETTERS[field]);
  return documented(doc) + selectors.join("") + block(head, getters);
}

function unknown(unions: readonly string[]): string {
  const doc = javadoc("A variant that is newer than this SDK. It is sent back unchanged.", "@param json The whole value.");
  return block(`${doc}public record Unknown(JsonNode json) implements ${unions.join(", ")}`, [
    "@JsonValue @Override public JsonNode json() { return json; }",
    '/** Name of the variant; empty if it has none. */\npublic String type() { return json.path("type").asText(); }',
    '/** Position in the log; 0 if it has none. */\npublic long seq() { return json.path("seq").asLong(); }',
  ]);
}

function record({ name, doc, fields }: ObjectType, { types, inputs }: SdkModel): string {
  const own = fields.filter(({ constant }) => constant === undefined);
  const components = own.map((field) => {
    const renamed = javaName(field.name) === field.name ? "" : `@JsonProperty("${field.name}") `;
    const keepsNull = field.isRequired && field.type.isNullable ? "@JsonInclude " : "";
    return `\n    ${renamed}${keepsNull}${fieldType(field)} ${javaName(field.name)}`;
  });
  const fixed = fields
    .filter(({ constant }) => constant !== undefined)
    .map(
      (one) => `${javadoc(html(one.doc))}@JsonProperty("${one.name}") public String ${javaName(one.name)}() { return "${one.constant}"; }`,
    );
  const unions = types.unionsOf(name).map((one) => one.name);
  const head = `public record ${name}(${components.join(",")})${unions.length === 0 ? "" : ` implements ${unions.join(", ")}`}`;
  const tags = own.map((field) => fieldDoc(field) && `@param ${javaName(field.name)} ${fieldDoc(field)}`);
  return documented(doc, ...tags) + block(head, [...fixed, ...redactedToString(name, own), ...builder(name, own, inputs.has(name))]);
}

/** Overrides `toString` of a record that has secrets, in the format of other records. */
function redactedToString(name: string, fields: readonly Field[]): string[] {
  if (!fields.some(({ type }) => holdsSecret(type))) return [];
  const parts = fields.map((field) => {
    const own = javaName(field.name);
    const hidden = field.isRequired ? '"***"' : `(${own} == null ? null : "***")`;
    return `${own}=" + ${holdsSecret(field.type) ? hidden : own} + "`;
  });
  return [block("/** Hides the values of secrets. */\n@Override public String toString()", [`return "${name}[${parts.join(", ")}]";`])];
}

function fieldDoc({ doc, type, isRequired }: Field): string {
  return [html(doc), type.kind === "enum" && `See {@link ${type.name}}.`, !isRequired && "Optional."].filter(Boolean).join(" ");
}

/** The builder of a request checks its required fields. That of a response does not, so that a test sets only those that it needs. */
function builder(name: string, fields: readonly Field[], isInput: boolean): string[] {
  if (fields.some((field) => setters(field).includes("Builder equals(Object "))) {
    throw new SpecError(`${name}.equals`, `${name}.equals would override a method of every object in Java. Rename it.`);
  }
  const values = fields.map((field) => {
    const own = javaName(field.name);
    return isInput && field.isRequired && !field.type.isNullable ? `Objects.requireNonNull(${own}, "${own} is required")` : own;
  });
  const members = [
    ...fields.map((field) => `private ${isInput ? fieldType(field, true) : fieldType(field)} ${javaName(field.name)};`),
    "\nprivate Builder() {}\n",
    ...fields.map(setters),
    `\npublic ${name} build() { return new ${name}(${values.join(", ")}); }`,
  ];
  return ["public static Builder builder() { return new Builder(); }", block("public static final class Builder", members, "\n")];
}

function setters(field: Field): string {
  const name = javaName(field.name);
  const setter = (doc: string, head: string, value: string) =>
    `${javadoc(doc)}public Builder ${head} { this.${name} = ${value}; return this; }`;
  if (field.type.kind === "json") return setter(fieldDoc(field), `${name}(Object value)`, "Json.tree(value)");
  const head = `${name}(${javaType(field.type, false)} value)`;
  if (!hasThreeStates(field)) return setter(fieldDoc(field), head, "value");
  const asNull = setter(`Sends null as {@code ${field.name}}.`, `${name}AsNull()`, "new OrNull<>(null)");
  return `${setter(fieldDoc(field), head, "OrNull.unlessAbsent(value)")}\n${asNull}`;
}

function spec({ heartbeatMs, retryableCodes }: SdkModel): string {
  return block("/** Values of the specification that the hand-written code needs. */\nfinal class Spec", [
    `static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(${heartbeatMs});`,
    `static final Set<String> RETRYABLE_CODES = Set.of(${retryableCodes.map((code) => `"${code}"`).join(", ")});`,
    "private Spec() {}",
  ]);
}

function services(resources: readonly string[]): string {
  return block("/** The endpoints of the REST API, by resource. */\npublic abstract class Services", [
    "final Caller caller;",
    "Services(Caller caller) { this.caller = caller; }",
    resources.map((name) => `public ${name}Service ${javaName(name)}() { return new ${name}Service(caller); }`).join("\n"),
  ]);
}

function service(resource: string, methods: readonly Method[]): string {
  return block(`/** The endpoints of {@link Services#${javaName(resource)}}. */\npublic final class ${resource}Service`, [
    "private final Caller caller;",
    `${resource}Service(Caller caller) { this.caller = caller; }`,
    ...methods.flatMap((method) => {
      const isOptional = method.params?.fields.every(({ isRequired }) => !isRequired);
      return (isOptional ? [method, { ...method, params: null }] : [method]).map(serviceMethod);
    }),
  ]);
}

/** Returns a type as a service has to write it, where the classes of its own package and of `java.lang` are visible, too. */
function serviceType(type: Type): string {
  const name = javaType(type);
  const isHidden = name === "Spec" || existsSync(join(ROOT, RUNTIME, `${name}.java`)) || JAVA_LANG.some((names) => names.test(name));
  return isHidden && (type.kind === "object" || type.kind === "union") ? `diminuendo.model.${name}` : name;
}

function serviceMethod({ operation, name, doc, path, params, body, result, statuses, mode, wait }: Method): string {
  const { takesFiles, takesBytes } = operation;
  const bodyType = takesFiles ? "List<FileUpload>" : takesBytes ? "byte[]" : body && serviceType(body);
  const argument = (field: Field) => javaName(field.name).replace(/^(caller|params|options)$/, "$1_");
  const declared = [
    ...path.map((field) => `${fieldType(field)} ${argument(field)}`),
    bodyType && `${bodyType} body`,
    params && `${params.name} params`,
    "CallOption... options",
  ];
  const placed = ({ parameter }: Field, value: string) => `.${parameter?.in}("${parameter?.wireName}", ${value})`;
  const parts = [
    `new Call("${operation.method}", "${operation.path}", Call.Mode.${constantName(mode)}, options, ${statuses.join(", ")})`,
    ...path.map((field) => placed(field, argument(field))),
    ...(params?.fields.map((field) => placed(field, `params.${javaName(field.name)}()`)) ?? []),
    takesFiles ? ".files(body)" : takesBytes ? `.bytes("${takesBytes}", body)` : body ? ".json(body)" : "",
  ];
  // A class cannot name the items of a list or a map.
  const type = "type" in result && !("item" in result.type) ? serviceType(result.type) : "JsonNode";
  const [returned, callee] = {
    none: ["void", "caller.perform("],
    bytes: ["InputStream", "return caller.download("],
    json: [type, wait ? `return caller.waitFor(${type}.class, ${ends(wait)}, ` : `return caller.fetch(${type}.class, `],
    items: [`Items<${type}>`, `return new Items<>(caller, ${type}.class, () -> `],
    events: [`EventStream<${type}>`, `return caller.follow(${type}.class, `],
  }[result.kind];
  // Every object has a method `wait`.
  const head = `public ${returned} ${wait && name === "wait" ? "waitFor" : javaName(name)}(${declared.filter(Boolean).join(", ")})`;
  return documented(doc) + block(head, [`${callee}${parts.join("")});`]);
}

function ends({ property, final, needsPerson }: Wait): string {
  const lists = [final, needsPerson].map((states) => `List.of(${states.map((state) => `"${state}"`).join(", ")})`);
  return `new WorkEnds("${property}", ${lists.join(", ")})`;
}
