import { globSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { basename, join, matchesGlob, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { bundled } from "../../concordance/startup/bundle.js";

/*
 * Tests start hundreds of gateways, and most of a start is spent on finding and reading modules. This combines them into a
 * few files, which tests use until a source changes. `npm start` and packages never use them.
 */

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
/** The gateway, the processes and threads that it starts, and the agents of tests. */
const PROGRAMS = [
  "server/serve.js",
  "server/sessions/hosting/host-entry.js",
  "server/cluster/guard/guarded-host-entry.js",
  "server/identity/provider/main.ts",
  "server/**/*.worker.ts",
  "concordance/store/state/state.worker.ts",
  "server/agents/acp/testing/test-agent.ts",
  "server/features/tenants/testing/kill-in-purge.ts",
  "conformance/agent/main.ts",
];
/** Clients that tests start often. Each becomes one file, so that they do not split the gateway's files further. */
const CLIENTS = ["clients/cli/main.ts", "clients/cli/chat.ts", "clients/cli/acp/main.ts", "clients/typescript/conformance/driver.ts"];
/** Packages that most starts load. They are bundled with their dependencies; all others are loaded from `node_modules`. */
const BUNDLED =
  /^(@agentclientprotocol|@diminuendo|@?better-auth|fastify|@fastify\/websocket|cockatiel|jose|kysely|pino|prom-client|uuid|ws|yaml|zod)(\/|$)/;
/** Native modules, optional ones that are not installed, and one of which a process may have only one copy. */
const EXTERNAL = /^(better-sqlite3|bufferutil|utf-8-validate|@opentelemetry\/api)$/;
const RELATIVE_URL = /new URL\("(\.[^"]+)", import\.meta\.url\)/g;

/** Bundles the programs, unless the bundle is up to date. @param folder output, from which packages can be found */
export async function bundleForTests(folder: URL): Promise<void> {
  if (bundled("server/serve", folder) !== null) return;
  const [{ rolldown }, { recordSources }] = await Promise.all([import("rolldown"), import("./bundle.ts")]);
  const dir = fileURLToPath(folder);
  await rm(dir, { recursive: true, force: true });
  const programs = globSync(PROGRAMS, { cwd: ROOT });
  const locate = (code: string, id: string) =>
    code.includes("import.meta.url")
      ? withBundledPrograms(code, id, folder).replaceAll("import.meta.url", JSON.stringify(pathToFileURL(id).href))
      : null;
  const write = async (paths: readonly string[]) => {
    const bundle = await rolldown({
      input: Object.fromEntries(paths.map((path) => [nameOf(path), join(ROOT, path)])),
      platform: "node",
      external: isExternal,
      plugins: [{ name: "locations", transform: locate }],
    });
    const names = { entryFileNames: "[name].bundle.js", chunkFileNames: "[name].js" };
    const { output } = await bundle.write({ dir, ...names, codeSplitting: paths.length > 1 });
    await bundle.close();
    return output;
  };
  const output = await write(programs);
  for (const client of CLIENTS) output.push(...(await write([client])));
  await writeFile(join(dir, "package.json"), '{ "type": "module" }\n');
  for (const name of [...programs, ...CLIENTS].map(nameOf)) await writeFile(join(dir, `${name}.js`), entryOf(name));
  await recordSources(dir, output, [fileURLToPath(import.meta.url)]);
}

/** Rewrites a module, so that the processes and threads that it starts are the bundled ones. */
export function withBundledPrograms(code: string, file: string, folder: URL): string {
  return code.replace(RELATIVE_URL, (original, target: string) => {
    const path = relative(ROOT, join(file, "..", target));
    return PROGRAMS.some((pattern) => matchesGlob(path, pattern))
      ? `new URL(${JSON.stringify(new URL(`${nameOf(path)}.js`, folder))})`
      : original;
  });
}

function nameOf(path: string): string {
  return path.replace(/\.[jt]s$/, "");
}

function isExternal(name: string, importer = ""): boolean {
  const isPackage = /^[@a-z]/.test(name);
  return EXTERNAL.test(name) || (isPackage && !importer.includes("/node_modules/") && !BUNDLED.test(name));
}

/** Saves compiled code right after loading, because Node.js saves it at exit and tests kill their processes. */
function entryOf(name: string): string {
  return `import { enableCompileCache, flushCompileCache } from "node:module";
enableCompileCache();
await import("./${basename(name)}.bundle.js");
flushCompileCache();
`;
}
