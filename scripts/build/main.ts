import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { PACKAGE_PAGES } from "../../packages/docs-page/manual-files.ts";
import { bundleConcordance } from "./bundle.ts";
import { compile, copyInto, nameCompiledFiles } from "./compile.ts";

/*
 * Compiles the gateway, Concordance, their commands and the conformance suite to `dist`. Packages contain JavaScript because
 * Node.js runs no TypeScript below `node_modules`. A checkout runs its sources and never reads `dist`.
 */

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const DIST = join(ROOT, "dist");
/** Also used by the checkout, unless its sources have changed. */
const BUNDLE = join(ROOT, "concordance/dist");

await rm(DIST, { recursive: true, force: true });
await bundleConcordance(BUNDLE);
await Promise.all([
  compile("scripts/build/tsconfig.build.json"),
  copyInto(DIST, "generated"),
  copyInto(DIST, "server", (path) => !path.endsWith("/testing") && path !== "server/test"),
  copyInto(DIST, "concordance", (path) => !path.startsWith("concordance/simulation")),
  copyInto(DIST, "conformance/traces"),
  copyInto(DIST, "spec/examples", (path) => !path.endsWith(".json") || path.endsWith("/valid-full.json")),
]);
// The gateway serves these as Markdown, too.
for (const path of ["docs", "generated/reference", ...Object.values(PACKAGE_PAGES)]) {
  await cp(join(ROOT, path), join(DIST, path), { recursive: true });
}
await nameCompiledFiles(DIST);
const { name, version, type, imports } = JSON.parse(await readFile(join(ROOT, "package.json"), "utf8"));
const compiled = Object.fromEntries(Object.entries<string>(imports).map(([specifier, path]) => [specifier, path.replace(/\.ts$/, ".js")]));
// A package has no sources that could change.
await writeFile(join(DIST, "concordance/dist/sources.json"), '{"sources":[],"times":""}\n');
await writeFile(join(DIST, "package.json"), `${JSON.stringify({ name, version, type, imports: compiled }, null, 2)}\n`);
