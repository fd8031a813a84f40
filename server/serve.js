import { enableCompileCache, flushCompileCache } from "node:module";
import { applyMemorySettings } from "./core/config/memory.js";

applyMemorySettings(process);
// Compiled code is kept from one start to the next; everything imported from here on profits.
enableCompileCache();
const { useBundle } = await import("../packages/bundle/bundle.js");
const { start } = await import(useBundle(new URL("./dist/", import.meta.url), "start") ?? "./app/start.ts");
await start();
// Node.js saves compiled code only at exit, so the start after a crash would be the slowest.
flushCompileCache();
