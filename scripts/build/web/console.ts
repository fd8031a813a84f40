import { globSync, readdirSync, readFileSync } from "node:fs";
import { basename, join, relative } from "node:path";
import { build, type InlineConfig, type Plugin } from "vite";
import { contentTypeOf } from "../../../server/transports/http/content-type.ts";
import { ASSET_PACK, packAssets } from "../../../server/transports/rest/pages/asset-pack.ts";
import { ROOT } from "../bundles.ts";

const SOURCE = join(ROOT, "clients/console");
/** Licences of the code that bundled libraries contain. */
const NOTICES = ["mermaid", "@mermaid-js/core"].map((name) => `node_modules/${name}/THIRD_PARTY_NOTICES`);
/** Files that affect the console without being one of its modules. */
const OTHER_SOURCES = [
  "clients/console/{chunks,trim-libraries,vite.config}.ts",
  "clients/console/public/assets/*",
  "clients/console/src/**/*.css",
  "scripts/build/web/console.ts",
  "server/transports/{http/content-type,rest/pages/asset-pack}.ts",
  "tsconfig.json",
];

/** Pages with everything that they load. */
const PAGES: InlineConfig = { configFile: join(SOURCE, "vite.config.ts") };
/** The service worker is a single file, as it runs without a page. Its path sets the pages that it serves. */
const SERVICE_WORKER: InlineConfig = {
  configFile: false,
  build: {
    rolldownOptions: {
      input: join(SOURCE, "src/service-worker.ts"),
      output: { entryFileNames: "[name].js", format: "iife" },
    },
  },
};

type Output = Extract<Awaited<ReturnType<typeof build>>, { output: unknown }>["output"];

/** Builds the web console. */
export async function buildConsole(): Promise<{ files: Map<string, string | Uint8Array>; sources: Set<string> }> {
  // Vite takes the kind of build from this variable, and people set it for other purposes.
  process.env["NODE_ENV"] = "production";
  const sources = new Set(globSync(OTHER_SOURCES, { cwd: ROOT }));
  const files = new Map([...(await bundled(PAGES, sources)), ...(await bundled(SERVICE_WORKER, sources))]);
  const assets = join(SOURCE, "public/assets");
  for (const name of readdirSync(assets)) files.set(`assets/${name}`, readFileSync(join(assets, name)));
  files.set(ASSET_PACK, await takeAssets(files));
  const licences = [Buffer.from(files.get("licenses.txt") ?? ""), ...NOTICES.map((path) => readFileSync(join(ROOT, path)))];
  return { files: files.set("licenses.txt", licences.join("\n\n")), sources };
}

/** Removes the folder `assets` from some files, and returns it as a pack. */
async function takeAssets(files: Map<string, string | Uint8Array>): Promise<Buffer> {
  const assets = [];
  for (const [path, content] of files) {
    if (!path.startsWith("assets/")) continue;
    files.delete(path);
    assets.push({ name: basename(path), contentType: await contentTypeOf(path), content });
  }
  return packAssets(assets.sort((one, other) => (one.name < other.name ? -1 : 1)));
}

/** Returns the files of a bundle. @param sources collects the modules of the repository that it contains */
async function bundled(config: InlineConfig, sources: Set<string>): Promise<[path: string, content: string | Uint8Array][]> {
  const collectSources: Plugin = {
    name: "sources",
    buildEnd() {
      for (const id of this.getModuleIds()) {
        if (!id.includes("\0") && !/node_modules\/(?!@diminuendo\/)/.test(id)) sources.add(relative(ROOT, id.replace(/\?.*/, "")));
      }
    },
  };
  const result = await build({
    ...config,
    logLevel: "warn",
    build: { ...config.build, write: false },
    plugins: [...(config.plugins ?? []), collectSources],
  });
  const { output } = (Array.isArray(result) ? result[0] : result) as { output: Output };
  return output.map((file) => [file.fileName, file.type === "chunk" ? file.code : file.source]);
}
