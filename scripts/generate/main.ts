import { enableCompileCache } from "node:module";

// Before the imports, to which it applies: it saves stripping the types and compiling the code again.
enableCompileCache();
const { run } = await import("./run.ts");
process.exitCode = await run(process.argv.slice(2));
