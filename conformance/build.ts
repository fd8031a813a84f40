import { rm } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { compile, copyInto, nameCompiledFiles } from "../scripts/build/compile.ts";

/*
 * Compiles the suite to `dist`, together with the traces and the spec files that it reads. Packages contain JavaScript because
 * Node.js runs no TypeScript below `node_modules`; a checkout runs the sources.
 */

const DIST = join(fileURLToPath(new URL("./", import.meta.url)), "dist");

await rm(DIST, { recursive: true, force: true });
await Promise.all([
  compile("conformance/tsconfig.build.json"),
  copyInto(DIST, "generated/protocol.json"),
  copyInto(DIST, "conformance/traces"),
  copyInto(DIST, "spec/examples"),
]);
await nameCompiledFiles(DIST);
