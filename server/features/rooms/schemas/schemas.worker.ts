import { serveTasks } from "../../../core/threads/serve-tasks.ts";
import { dataIssues, schemaProblem } from "./compiled-schemas.ts";
import type { SchemaTasks } from "./event-schema.ts";

// Compiles the meta-schema now, so that it does not count against the time of the first schema.
schemaProblem("{}");

serveTasks<SchemaTasks>({
  compile: schemaProblem,
  check: ({ schema, data }) => dataIssues(schema, JSON.parse(data)),
});
