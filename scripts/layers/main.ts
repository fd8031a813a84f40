import { fileURLToPath } from "node:url";
import { layerViolations } from "./violations.ts";

/* `npm run layers`: fails when a folder imports what lies above it, or when folders or files import each other. */

const violations = layerViolations(fileURLToPath(new URL("../../", import.meta.url)));
for (const violation of violations) console.error(`${violation}\n`);
if (violations.length > 0) {
  console.error(`Layer violations: ${violations.length}. docs/internals/architecture.md describes the layers.`);
  process.exitCode = 1;
}
