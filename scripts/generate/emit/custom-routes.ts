import type { JsonSchema, OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { resolved } from "../../../spec/protocol/src/emit/discriminator.ts";
import { literal, lowerFirst } from "../../../spec/protocol/src/emit/source-code.ts";
import { typeOf } from "../../../spec/protocol/src/emit/types.ts";
import { referencedName } from "../../../spec/protocol/src/schema-parts.ts";
import { sourceFile } from "./source-file.ts";

const AUTH_PATH = "/auth/";

/** Emits the endpoints with `@customRoutes`, for the code that serves or calls them. */
export function emitCustomRoutes(protocol: ProtocolModel): string {
  const { customOperations = [] } = protocol;
  const calls = customOperations.filter(({ path }) => path.startsWith(AUTH_PATH));
  const schemas = JSON.stringify([customOperations.map(({ body }) => body), calls.map(responseOf)]);
  const types = new Set(schemas.matchAll(/"\$ref":"([^"]+)"/g).map(([, reference = ""]) => referencedName(reference)));
  const resources = [...Map.groupBy(customOperations, ({ resource }) => resource)].map(([resource, operations]) => {
    const routes = operations.map(({ name, method, path, body }) => {
      const schema = body === null ? "" : `, body: ${inlined(protocol, body)} as BodySchema<${typeOf(body)}>`;
      return `    ${name}: { method: ${literal(method)}, path: ${literal(path.replaceAll(/\{(\w+)\}/g, ":$1"))}${schema} },\n`;
    });
    return `  ${lowerFirst(resource)}: {\n${routes.join("")}  },\n`;
  });
  return sourceFile(
    "spec/routes/*.tsp",
    `import type { ${[...types].sort().join(", ")} } from "./types.ts";`,
    "/** JSON Schema of a request body, without references. */\nexport type BodySchema<Body> = Record<string, unknown> & { default?: Body };",
    `export const CUSTOM_ROUTES = {\n${resources.join("")}} as const;`,
    `/** Arguments and responses of the endpoints below \`${AUTH_PATH}\`, by path. */\nexport interface AuthCalls {\n${calls.map(callType).join("")}}`,
  );
}

function callType(operation: OperationModel): string {
  const { path, body, parameters } = operation;
  const query = parameters.map(({ name, schema }) => `${name}: ${typeOf(schema)}`).join("; ");
  const withoutBody = query === "" ? "" : `body: undefined, query: { ${query} }`;
  const request = body === null ? withoutBody : `body: ${typeOf(body)}`;
  return `  ${literal(path.slice(AUTH_PATH.length))}: { request: [${request}]; response: ${typeOf(responseOf(operation))} };\n`;
}

function responseOf({ responses }: OperationModel): JsonSchema {
  return responses[0]?.content["application/json"] ?? {};
}

/** Returns a schema as JSON, without references and descriptions. */
function inlined(protocol: ProtocolModel, schema: JsonSchema): string {
  return JSON.stringify(schema, (key, value) =>
    key === "description" && typeof value === "string" ? undefined : value?.$ref ? resolved(protocol, value) : value,
  );
}
