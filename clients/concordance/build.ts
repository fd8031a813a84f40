import { execFileSync } from "node:child_process";
import { rm } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

/* Compiles the package to `dist`. */

const FOLDER = fileURLToPath(new URL("./", import.meta.url));
const DIST = join(FOLDER, "dist");

const compiler = join(dirname(createRequire(import.meta.url).resolve("typescript/package.json")), "bin/tsc");
await rm(DIST, { recursive: true, force: true });
execFileSync(process.execPath, [compiler, "-p", join(FOLDER, "tsconfig.build.json")], { stdio: "inherit" });
