const { enableCompileCache, flushCompileCache } = process.getBuiltinModule("node:module");

// Compiled code is kept from one start to the next; everything imported from here on profits.
enableCompileCache();
const { useBundle } = await import("../packages/bundle/bundle.js");
const { start } = await import(useBundle(new URL("./dist/", import.meta.url), "start") ?? "./app/start.ts");
await start();
// Node.js saves it at exit, which a killed process never reaches.
flushCompileCache();
