import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { referencedName } from "../../../../spec/protocol/src/schema-parts.ts";
import { referencesOf } from "../../client-parts.ts";
import { specFiles } from "../source-file.ts";
import { docString, INDENT, importFrom, isName, LINE_LENGTH, listed, pythonLiteral, pythonModule } from "./source.ts";

/** Returns a type name as written in annotations: quoted if it is declared later. */
type Spelling = (name: string) => string;

const AS_IS: Spelling = (name) => name;

/** Emits a TypedDict, an alias or a union for each type. */
export function emitPythonTypes(protocol: ProtocolModel): string {
  const known = new Set<string>();
  const spelling: Spelling = (name) => (known.has(name) ? name : JSON.stringify(name));
  const sections = inOrder(protocol).map((name) => {
    const text = definition(name, protocol.$defs[name] ?? {}, spelling);
    known.add(name);
    return text;
  });
  const text = sections.join("\n");
  const typing = ["Any", "Literal", "NotRequired", "Optional", "TypeAlias", "TypedDict", "Union"].filter((word) =>
    new RegExp(`\\b${word}\\b`).test(text),
  );
  return pythonModule(
    specFiles(protocol, "spec/**/*.tsp"),
    "Types of the protocol. Members have the same names as in JSON. Newer servers may send additional members.",
    [importFrom("typing", typing)],
    ...sections,
  );
}

/** Returns true if a schema allows null, so that null and a missing member differ. */
export function isNullable(schema: JsonSchema): boolean {
  if (schema.type === "null" || (Array.isArray(schema.type) && schema.type.includes("null"))) return true;
  if (schema.anyOf !== undefined) return schema.anyOf.some(isNullable);
  return schema.$ref === undefined && schema.type === undefined && schema.const === undefined && schema.enum === undefined;
}

/** Returns a schema as a Python type. @param isTaken true for arguments, which accept read-only collections */
export function pythonType(schema: JsonSchema, spelling: Spelling = AS_IS, isTaken = false): string {
  const { $ref, anyOf, enum: values, type } = schema;
  if ($ref !== undefined) return spelling(referencedName($ref));
  if (anyOf !== undefined) {
    const some = anyOf.filter((part) => part.type !== "null").map((part) => pythonType(part, spelling, isTaken));
    const union = some.length === 1 ? (some[0] ?? "") : `Union[${some.join(", ")}]`;
    return some.length < anyOf.length ? `Optional[${union}]` : union;
  }
  if (schema.const !== undefined) return `Literal[${pythonLiteral(schema.const)}]`;
  if (values !== undefined) return `Literal[${values.map(pythonLiteral).join(", ")}]`;
  if (type === "array") {
    return `${isTaken ? "Sequence" : "list"}[${pythonType(schema.items ?? {}, spelling, isTaken)}]`;
  }
  if (type === "object") {
    const { additionalProperties } = schema;
    const item = typeof additionalProperties === "object" ? pythonType(additionalProperties, spelling, isTaken) : "Any";
    return `${isTaken ? "Mapping" : "dict"}[str, ${item}]`;
  }
  return SCALARS[String(type)] ?? "Any";
}

const SCALARS: Readonly<Record<string, string>> = { string: "str", integer: "int", number: "float", boolean: "bool", null: "None" };

/** Returns the names used by Python types: from `typing`, from `collections.abc`, and of the protocol's own types. */
export function namesIn(types: Iterable<string>, protocol: ProtocolModel): { typing: string[]; abc: string[]; own: string[] } {
  const words = new Set([...types].flatMap((type) => type.replace(/"(\\.|[^"\\])*"/g, "").match(/\w+/g) ?? []));
  return {
    typing: [...words].filter((word) => ["Any", "Literal", "Optional", "Union"].includes(word)),
    abc: [...words].filter((word) => ["Mapping", "Sequence"].includes(word)),
    own: [...words].filter((word) => Object.hasOwn(protocol.$defs, word)),
  };
}

function definition(name: string, schema: JsonSchema, spelling: Spelling): string {
  if (schema.properties !== undefined) return typedDict(name, schema, spelling);
  return `${name}: TypeAlias = ${aliased(schema, spelling)}\n${docString(schema.description)}`;
}

function aliased(schema: JsonSchema, spelling: Spelling): string {
  if (schema.enum !== undefined) return listed("Literal[", schema.enum.map(pythonLiteral), "]");
  if (schema.anyOf !== undefined) {
    return listed(
      "Union[",
      schema.anyOf.map((part) => pythonType(part, spelling)),
      "]",
    );
  }
  return pythonType(schema, spelling);
}

function typedDict(name: string, schema: JsonSchema, spelling: Spelling): string {
  const members = Object.entries(schema.properties ?? {}).map(([member, property]) => {
    const type = pythonType(property, spelling);
    const isRequired = schema.required?.includes(member) ?? false;
    const isLong = isRequired && property.enum !== undefined && `${INDENT}${member}: ${type}`.length > LINE_LENGTH;
    const whole = isLong ? listed("Literal[", (property.enum ?? []).map(pythonLiteral), "]", INDENT) : type;
    return { member, type: isRequired ? whole : `NotRequired[${type}]`, doc: property.description };
  });
  if (members.some(({ member }) => !isName(member))) {
    const items = members.map(({ member, type }) => `${INDENT}${INDENT}${pythonLiteral(member)}: ${type},\n`);
    return `${name} = TypedDict(\n${INDENT}${pythonLiteral(name)},\n${INDENT}{\n${items.join("")}${INDENT}},\n)\n${docString(schema.description)}`;
  }
  const doc = docString(schema.description, INDENT);
  const body = members.map(({ member, type, doc: about }) => `${INDENT}${member}: ${type}\n${docString(about, INDENT)}`);
  const parts = [doc === "" ? "" : `${doc}\n`, body.join("")].filter((part) => part !== "");
  return `class ${name}(TypedDict):\n${parts.length === 0 ? `${INDENT}pass\n` : parts.join("").trimEnd()}\n`;
}

/** Sorts types by name, with referenced types first where possible. */
function inOrder(protocol: ProtocolModel): string[] {
  const done = new Set<string>();
  const visit = (name: string) => {
    if (done.has(name)) return;
    done.add(name);
    for (const next of referencesOf(protocol.$defs[name] ?? {})) visit(next);
    order.push(name);
  };
  const order: string[] = [];
  for (const name of Object.keys(protocol.$defs)) visit(name);
  return order;
}
