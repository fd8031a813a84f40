import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { partsOf } from "../protocol/src/schema-parts.ts";
import { refName } from "./protocol-model.ts";

/* Each rule asks for the form that most names of the spec have. */

/** A name that breaks a rule. */
export interface NamingProblem {
  rule: string;
  /** Type, field, endpoint or parameter, such as `Session.status`. */
  place: string;
  advice: string;
  /** Equal for the copies of a field in the models that inherit it. */
  origin: string;
}

/** The word for a state, and the synonyms that it replaces. */
const STATES = {
  running: /^(in_progress|processing|working)$/,
  succeeded: /^(complete|completed|done|finished|ok|success|successful)$/,
  failed: /^(error|errored|failure)$/,
  cancelled: /^(aborted|canceled)$/,
};

/** The verb of an endpoint, and the synonyms that it replaces. */
const VERBS = {
  read: /^(fetch|get|retrieve|show)(?![a-z])/,
  create: /^(add|insert|make|new)(?![a-z])/,
  update: /^(change|edit|modify|patch)(?![a-z])/,
  write: /^(put|replace|save|set|upsert)(?![a-z])/,
  delete: /^(destroy|remove)(?![a-z])/,
};

const TIME_NAME = /^(at|from|since|to|ts|until)$|(At|Since|Until)$/;
const DURATION_WITHOUT_MS = /(^|_)(delay|duration|hours|interval|millis|milliseconds|minutes|seconds|secs|timeout|ttl)$/;
/** Types whose names another protocol defines. */
const FOREIGN = /^AgUi/;

/** Returns the names of a protocol that break a rule. Pure. */
export function namingProblems({ $defs, operations, customOperations = [] }: ProtocolModel): NamingProblem[] {
  const problems: NamingProblem[] = [];
  const reporter = (place: string, origin: unknown) => (rule: string, advice: string) =>
    problems.push({ rule, place, advice, origin: JSON.stringify([rule, origin]) });
  const variantsOf = (schema: JsonSchema): JsonSchema[] => [
    schema,
    ...(schema.anyOf ?? (schema.$ref === undefined ? [] : [$defs[refName(schema.$ref)] ?? {}])).flatMap(variantsOf),
  ];

  const checkValues = (place: string, schema: JsonSchema, report: ReturnType<typeof reporter>): void => {
    for (const value of valuesOf(schema)) {
      if (!/^[a-z\d]+([_.:][a-z\d]+)*$/.test(value)) report("snake_case", `Write "${value}" as "${snakeCase(value)}".`);
      if (!/(state|status|outcome)$/i.test(place)) continue;
      for (const [word, synonyms] of Object.entries(STATES)) if (synonyms.test(value)) report(word, `Write "${word}", not "${value}".`);
    }
    for (const part of partsOf({ ...schema, properties: {} })) checkValues(place, part, report);
    for (const [name, field] of Object.entries(schema.properties ?? {})) checkField(place, name, field);
  };

  const checkField = (owner: string, name: string, schema: JsonSchema): void => {
    const report = reporter(`${owner}.${name}`, [name, schema]);
    const variants = variantsOf(schema);
    const isTime = variants.some(({ $ref = "" }) => /\/(Instant|Rfc3339Time|UnixMillis)$/.test($ref));
    const isNumber = variants.some(({ type }) => type === "integer" || type === "number");
    const words = snakeCase(name);
    // The fields of `JournalData` are the types of entries.
    if (owner !== "JournalData" && !/^[a-z][a-zA-Z\d]*$/.test(name)) report("camelCase", "Write the name in camelCase.");
    if (/(^|_)status$/.test(words) && variants.flatMap(valuesOf).length > 0) report("state", 'Write "state", not "status".');
    if (isTime && !TIME_NAME.test(name)) report("At", 'End the name of a time in "At".');
    if (/At$/.test(name) && variants.every(({ $ref }) => $ref === undefined))
      report("Instant", "Give a time the type Instant, or Rfc3339Time in a request.");
    if (isNumber && DURATION_WITHOUT_MS.test(words)) report("Ms", 'Give a duration in milliseconds, and end its name in "Ms".');
    if (isNumber && (/_[kmg]i?b$/.test(words) || (/(Size|Length)$/.test(name) && /\bbytes\b/.test(schema.description ?? ""))))
      report("Bytes", 'Give a size in bytes, and end its name in "Bytes".');
    checkValues(`${owner}.${name}`, schema, report);
  };

  for (const [type, schema] of Object.entries($defs)) if (!FOREIGN.test(type)) checkValues(type, schema, reporter(type, type));
  for (const { resource, name, parameters } of [...operations, ...customOperations]) {
    const place = `${resource}.${name}`;
    for (const [verb, synonyms] of Object.entries(VERBS))
      if (synonyms.test(name)) reporter(place, place)(verb, `Name the endpoint "${name.replace(synonyms, verb)}".`);
    for (const { wireName, in: part, schema, doc } of parameters)
      if (part !== "header") checkField(place, wireName, { ...schema, description: doc });
  }
  return problems;
}

function valuesOf(schema: JsonSchema): string[] {
  return (schema.enum ?? [schema.const]).filter((value) => typeof value === "string");
}

function snakeCase(name: string): string {
  return name.replaceAll(/(?<=[a-z\d])(?=[A-Z])|[- ]/g, "_").toLowerCase();
}
