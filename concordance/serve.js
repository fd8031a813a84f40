// Runs a node with the flags set by `main.ts`. Written in JavaScript so that a process with a warm compile cache does not load
// the TypeScript type stripper, which takes tens of megabytes and much of the startup time.
import { enableCompileCache, flushCompileCache } from "node:module";
import { useBundle } from "../packages/bundle/bundle.js";

// Cache compiled code between starts. Applies to all modules imported after this call.
enableCompileCache();
const { serve } = await import(useBundle(new URL("./dist/", import.meta.url), "process") ?? "./process.ts");
// Node.js saves it at exit, which a killed process never reaches.
flushCompileCache();
await serve(process.argv.slice(2));
