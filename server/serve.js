import { applyMemorySettings } from "./core/config/memory.js";

applyMemorySettings(process);
// Compiled code is kept from one start to the next; everything imported from here on profits.
process.getBuiltinModule("node:module").enableCompileCache();
const { useBundle } = await import("../packages/bundle/bundle.js");
const { start } = await import(useBundle(new URL("./dist/", import.meta.url), "start") ?? "./app/start.ts");
await start();
const { saveCompiledCode } = await import("../packages/bundle/code-cache.js");
saveCompiledCode();
