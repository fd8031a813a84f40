/**
 * The `schemaController` of Fastify. No route has a schema, so it replaces the compilers, which take 110 modules to load.
 * The bundle and the package lack them.
 */
export const WITHOUT_SCHEMAS = { compilersFactory: { buildValidator: rejectSchema, buildSerializer: rejectSchema } };

function rejectSchema(): never {
  throw new Error("Fastify schemas are not supported: generated code validates requests.");
}
