import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import type { ProtocolDocument } from "@diminuendo/typespec-protocol/model";
import { Ajv } from "ajv";
import standaloneCode from "ajv/dist/standalone/index.js";
import { docComment, propertyName } from "../../spec/protocol/src/emit/source-code.ts";
import { banner, sourceFile } from "./emit/source-file.ts";
import { SpecError } from "./spec-error.ts";

/** Published schema of the Agent Client Protocol, stable version 1. */
const SCHEMA = fileURLToPath(import.meta.resolve("@agentclientprotocol/sdk/schema/v1/schema.json"));
const SOURCE = "node_modules/@agentclientprotocol/sdk/schema/v1/schema.json";
/** Optional methods whose capabilities the gateway does not announce. Calls fail with `METHOD_NOT_FOUND`. */
const UNANNOUNCED: readonly string[] = ["auth/status", "session/options"];

/** A type in the schema, with the protocol's annotations. */
interface Definition {
  description?: string;
  type?: string;
  anyOf?: Definition[];
  properties?: Record<string, Definition>;
  /** Side that handles the method. */
  "x-side"?: "agent" | "client" | "protocol";
  "x-method"?: string;
  /** An invalid value is treated as absent. */
  "x-deserialize-default-on-error"?: true;
  /** Null is treated as absent. */
  "x-deserialize-default-on-null"?: true;
}

interface Schema {
  $defs: Record<string, Definition>;
}

/**
 * Emits validators for the Agent Client Protocol: for the calls of clients, and for their responses to calls of the gateway.
 *
 * @throws Error if the spec does not state the permissions of a method that clients can call
 */
export async function emitAcp({ protocols }: ProtocolDocument): Promise<Map<string, string>> {
  const { $defs } = JSON.parse(await readFile(SCHEMA, "utf8")) as Schema;
  const named = Object.entries($defs).map(([name, definition]) => ({ name, definition, method: definition["x-method"] ?? "" }));
  const of = (side: string, ending: RegExp) => named.filter(({ name, definition }) => definition["x-side"] === side && ending.test(name));
  const calls = of("agent", /(Request|Notification)$/).filter(({ method }) => !UNANNOUNCED.includes(method));
  const rows = protocols.flatMap(({ accessTables }) => accessTables).find(({ name }) => name === "AcpMethod")?.rows ?? [];
  const undeclared = calls.find(({ method }) => !rows.some(({ name }) => name === method));
  if (undeclared !== undefined) {
    throw new SpecError("AcpMethod", `The ACP method ${undeclared.method} has no permission. Add it with @needs to AcpMethod.`);
  }
  const answers = of("client", /Response$/);
  return new Map(
    Object.entries({
      "validators.js": validators(
        $defs,
        [...calls, ...answers].map(({ name }) => name),
      ),
      "validators.d.ts": sourceFile(
        SOURCE,
        'import type { Validator } from "../runtime/validation.ts";',
        [...calls, ...answers].map(({ name }) => `export declare const ${name}: Validator;`).join("\n"),
      ),
      "methods.ts": sourceFile(
        SOURCE,
        `import type { Validator } from "../runtime/validation.ts";\nimport * as validators from "./validators.js";`,
        table("AGENT_METHODS", "Methods that clients can call, with the validators of their parameters.", calls),
        table("CLIENT_METHODS", "Methods that the gateway can call on clients, with the validators of their results.", answers),
        "/** Name of a method that clients can call. */\nexport type AgentMethod = keyof typeof AGENT_METHODS;",
        "/** Name of a method that the gateway can call on clients. */\nexport type ClientMethod = keyof typeof CLIENT_METHODS;",
      ),
    }).map(([name, content]) => [`generated/acp/${name}`, content]),
  );
}

function table(name: string, doc: string, rows: { name: string; definition: Definition; method: string }[]): string {
  const entries = rows.map(
    ({ name, definition, method }) =>
      `${docComment(definition.description?.split("\n\n")[0], "  ")}  ${propertyName(method)}: validators.${name},\n`,
  );
  return `${docComment(doc)}export const ${name} = {\n${entries.join("")}} as const satisfies Readonly<Record<string, Validator>>;`;
}

function validators($defs: Schema["$defs"], names: string[]): string {
  const ajv = new Ajv({ code: { source: true, esm: true, lines: true }, strict: false, discriminator: false, validateFormats: false });
  ajv.addSchema({
    $id: "acp://schema/",
    $defs: Object.fromEntries(Object.entries($defs).map(([name, definition]) => [name, read(definition)])),
  });
  const exports: Record<string, string> = {};
  for (const name of names) {
    ajv.addSchema({ $id: `acp://export/${name}`, $ref: `acp://schema/#/$defs/${name}` });
    exports[name] = `acp://export/${name}`;
  }
  const code = standaloneCode
    .default(ajv, exports)
    .replace(/^"use strict";\n?/, "")
    .trimEnd();
  return `${banner(SOURCE)}/* eslint-disable */\n${code}\n`;
}

/**
 * Converts a type to the semantics of the protocol's own libraries. Fields with errors are treated as absent there, so they
 * accept any value here and are checked where they are used. Fields for which null means absent accept null.
 */
function read(definition: Definition): Definition {
  if (definition.properties === undefined) return absolute(definition);
  const properties = Object.entries(definition.properties).map(([name, property]): [string, Definition] => {
    if (property["x-deserialize-default-on-error"]) return [name, {}];
    return [name, property["x-deserialize-default-on-null"] ? { anyOf: [{ type: "null" }, property] } : property];
  });
  return absolute({ ...definition, properties: Object.fromEntries(properties) });
}

function absolute(definition: Definition): Definition {
  return JSON.parse(JSON.stringify(definition).replaceAll('"#/$defs/', '"acp://schema/#/$defs/')) as Definition;
}
