import { enableCompileCache } from "node:module";

/*
 * `npm run generate` passes flags to V8, which save a third of the CPU time: a run is too short for most optimizing to pay off, and
 * keeps most of what it allocates.
 */

// Before the imports, to which it applies: it saves stripping the types and compiling the code again.
enableCompileCache();
const { run } = await import("./run.ts");
process.exitCode = await run(process.argv.slice(2));
