// Plain JavaScript: with the compile cache, the host then starts without what strips types.
import { enableCompileCache } from "node:module";

enableCompileCache();
// The environment has keys, and somebody may send a diagnostic report on.
process.report.excludeEnv = true;
await import("./guarded-host-main.ts");
