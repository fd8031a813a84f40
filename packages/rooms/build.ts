import { execFileSync } from "node:child_process";
import { rm } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";

/*
 * Compiles the package to `dist`, with the part of `packages/event-log/` that it uses.
 */

const compiler = join(dirname(createRequire(import.meta.url).resolve("typescript/package.json")), "bin/tsc");
await rm(join(import.meta.dirname, "dist"), { recursive: true, force: true });
execFileSync(process.execPath, [compiler, "-p", join(import.meta.dirname, "tsconfig.build.json")], { stdio: "inherit" });
