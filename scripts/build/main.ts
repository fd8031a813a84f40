import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { PACKAGE_PAGES } from "../../packages/docs-page/manual-files.ts";
import { bundleFiles, updateBundle } from "./bundle.ts";
import { PRODUCTS, ROOT } from "./bundles.ts";
import { compile, copyInto, nameCompiledFiles } from "./compile.ts";
import { updateWebFolder, WEB_FOLDERS } from "./web/update.ts";

/*
 * Compiles the gateway, Concordance, their commands and the conformance suite to `dist`. Packages contain JavaScript because
 * Node.js runs no TypeScript below `node_modules`. A checkout never reads `dist`.
 */

const DIST = join(ROOT, "dist");

await rm(DIST, { recursive: true, force: true });
await Promise.all([...PRODUCTS.map(updateBundle), ...WEB_FOLDERS.map(updateWebFolder)]);
await Promise.all([
  compile("scripts/build/tsconfig.build.json"),
  copyInto(DIST, "generated"),
  copyInto(DIST, "server", (path) => !path.endsWith("/testing") && path !== "server/test" && path !== "server/dist"),
  copyInto(DIST, "concordance", (path) => !path.startsWith("concordance/simulation") && path !== "concordance/dist"),
  copyInto(DIST, "packages/bundle"),
  copyInto(DIST, "conformance/traces"),
  copyInto(DIST, "spec/examples"),
]);
// The gateway serves these as Markdown, too.
for (const path of ["docs", "generated/reference", ...Object.values(PACKAGE_PAGES)]) {
  await cp(join(ROOT, path), join(DIST, path), { recursive: true });
}
for (const bundle of [...PRODUCTS, ...WEB_FOLDERS]) {
  const folder = relative(ROOT, fileURLToPath(bundle.folder));
  for (const file of await bundleFiles(bundle)) await cp(join(ROOT, folder, file), join(DIST, folder, file));
  // A package has no sources that could change.
  await writeFile(join(DIST, folder, "sources.json"), '{"sources":[],"times":""}\n');
}
await nameCompiledFiles(DIST);
const { name, version, type, imports } = JSON.parse(await readFile(join(ROOT, "package.json"), "utf8"));
const compiled = Object.fromEntries(Object.entries<string>(imports).map(([specifier, path]) => [specifier, path.replace(/\.ts$/, ".js")]));
await writeFile(join(DIST, "package.json"), `${JSON.stringify({ name, version, type, imports: compiled }, null, 2)}\n`);
