import { execFileSync } from "node:child_process";
import { mkdir, opendir, readFile, rm, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join, normalize, relative } from "node:path";
import { fileURLToPath } from "node:url";
import openapiTypes, { astToString } from "openapi-typescript";

/*
 * Builds the package in `dist`, then removes files that an older version of the sources has left there. They are removed last,
 * because programs in the checkout may be importing the package.
 */

const FOLDER = fileURLToPath(new URL("./", import.meta.url));
const ROOT = new URL("../../", import.meta.url);
const DIST = join(FOLDER, "dist");
/** Marks a path in the output of `tsc --listEmittedFiles`. */
const EMITTED = "TSFILE: ";

// The package's own TypeScript is the older one that `openapi-typescript` needs.
const compiler = join(dirname(createRequire(ROOT).resolve("typescript/package.json")), "bin/tsc");
const output = execFileSync(process.execPath, [compiler, "-p", join(FOLDER, "tsconfig.build.json"), "--listEmittedFiles"], {
  encoding: "utf8",
  stdio: ["ignore", "pipe", "inherit"],
});
const emitted = new Set(output.split(/\r?\n/).flatMap((line) => (line.startsWith(EMITTED) ? normalize(line.slice(EMITTED.length)) : [])));

// Without the option, fields of requests that have a default would be required.
const types = await openapiTypes(new URL("generated/openapi/gateway.json", ROOT), { defaultNonNullable: false });
await emit("openapi.d.ts", astToString(types));
await emit("openapi.js", "export {};\n");

// Node.js can `require` the modules, but TypeScript with `"module": "node16"` allows that only for declarations in a CommonJS package.
for (const path of [...emitted].filter((path) => path.endsWith(".d.ts"))) {
  await emit(join("commonjs", relative(DIST, path)), await readFile(path, "utf8"));
}
await emit("commonjs/package.json", '{ "type": "commonjs" }\n');

// A recursive `readdir` would enter symlinks, and delete files outside of the folder.
for (const entry of await Array.fromAsync(await opendir(DIST, { recursive: true }))) {
  const path = join(entry.parentPath, entry.name);
  if (entry.isFile() && !emitted.has(path)) await rm(path);
}

async function emit(name: string, content: string): Promise<void> {
  const path = join(DIST, name);
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, content);
  emitted.add(path);
}
