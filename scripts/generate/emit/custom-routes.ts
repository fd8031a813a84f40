import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { resolved } from "../../../spec/protocol/src/emit/discriminator.ts";
import { literal, lowerFirst } from "../../../spec/protocol/src/emit/source-code.ts";
import { typeOf } from "../../../spec/protocol/src/emit/types.ts";
import { referencedName } from "../../../spec/protocol/src/schema-parts.ts";
import { sourceFile } from "./source-file.ts";

/** Emits the endpoints with `@customRoutes`, for the code that serves them. */
export function emitCustomRoutes(protocol: ProtocolModel): string {
  const { customOperations = [] } = protocol;
  const types = new Set(customOperations.flatMap(({ body }) => (body?.$ref ? referencedName(body.$ref) : [])));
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
  );
}

/** Returns a schema as JSON, without references and descriptions. */
function inlined(protocol: ProtocolModel, schema: JsonSchema): string {
  return JSON.stringify(schema, (key, value) =>
    key === "description" && typeof value === "string" ? undefined : value?.$ref ? resolved(protocol, value) : value,
  );
}
