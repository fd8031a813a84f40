// Plain JavaScript: with the compile cache, the guard then starts without what strips types.
import { enableCompileCache } from "node:module";

enableCompileCache();
await import("./guard-main.ts");
