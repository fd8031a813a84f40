import { readFileSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { dirname, join, relative, resolve } from "node:path";
import type { build, InlineConfig, Plugin } from "vite";
import * as declaredPages from "../../clients/console/src/pages.ts";
import type { StepRunner } from "./cache.ts";
import { RESOURCES, withoutResources, withResources } from "./console-resources.ts";
import { ROOT } from "./files.ts";
import type { Content } from "./output.ts";

const SOURCE = join(ROOT, "clients/console");
const BANNER = "Generated from clients/console/index.html by `npm run generate`. Do not edit.";
/** Licences of the code that bundled libraries contain. */
const NOTICES = ["mermaid", "@mermaid-js/core"].map((name) => `node_modules/${name}/THIRD_PARTY_NOTICES`);

/** Files outside of the console that affect how it is built. */
const BUILD_FILES = [
  "scripts/generate/console.ts",
  "scripts/generate/console-resources.ts",
  "tsconfig.json",
  "package.json",
  "clients/typescript/package.json",
];

/** Pages with everything that they load. */
const PAGES: InlineConfig = { configFile: join(SOURCE, "vite.config.ts") };
/** The service worker is a single file, as it runs without a page. Its path sets the pages that it serves. */
const SERVICE_WORKER: InlineConfig = {
  configFile: false,
  // It needs the addresses in the table of pages, but not the components that the table loads.
  plugins: [{ name: "no-components", enforce: "pre", load: (id) => (id.endsWith(".tsx") ? "export {};" : null) }],
  build: {
    rolldownOptions: {
      input: join(SOURCE, "src/service-worker.ts"),
      // Only the unused loaders of pages read it.
      transform: { define: { "import.meta": "{}" } },
      output: { entryFileNames: "[name].js", format: "iife" },
    },
  },
};

type Output = Extract<Awaited<ReturnType<typeof build>>, { output: unknown }>["output"];

/**
 * Builds the web console. Returns the contents of its files by path relative to the repository.
 *
 * @param generated files of this run, such as those of the SDK. They take precedence over those on disk, which may be older.
 */
export async function emitConsole(
  generated: ReadonlyMap<string, string>,
  runStep: StepRunner,
): Promise<[path: string, content: Content][]> {
  // Vite takes the kind of build from this variable, and people set it for other purposes.
  process.env["NODE_ENV"] = "production";
  const built = await runStep({
    name: "console",
    code: [...BUILD_FILES, "clients/console"],
    overlay: generated,
    async run(dependOn) {
      const plugins = [fromMemory(generated), withoutResources, reportingModules(dependOn)];
      return [...(await bundled(PAGES, plugins)), ...(await bundled(SERVICE_WORKER, plugins))];
    },
  });
  const files = [...withResources(built, generated), ...(await publicFiles())].sort(([one], [other]) => (one < other ? -1 : 1));
  return [
    ...files.map(([path, content]): [string, Content] => [
      `generated/console/${path}`,
      typeof content === "string" ? `${labelled(path, content).trimEnd()}\n` : content,
    ]),
    ["generated/gateway/console-paths.ts", consolePaths()],
  ];
}

/** Returns the module with the paths at which the gateway serves the console. */
function consolePaths(): string {
  const paths = Object.values(declaredPages).flatMap(({ paths }) => paths.map((path) => `/${path.replace(/\/.*/, "/*")}`));
  return `// Generated from clients/console/src/pages.ts by \`npm run generate\`. Do not edit.

/** Paths of the console's pages, besides \`/\`. The page itself reads the path. */
export const CONSOLE_PATHS: readonly string[] = ${JSON.stringify([...new Set(paths)].filter((path) => path !== "/").sort(), null, 2)};
`;
}

/** Returns the files of a bundle. */
async function bundled(config: InlineConfig, plugins: Plugin[]): Promise<[path: string, content: Content][]> {
  const vite = await import("vite");
  const result = await vite.build({
    ...config,
    logLevel: "warn",
    build: { ...config.build, write: false },
    plugins: [...(config.plugins ?? []), ...plugins],
  });
  const { output } = (Array.isArray(result) ? result[0] : result) as { output: Output };
  return output.map((file) => {
    if (file.type === "chunk") return [file.fileName, file.code];
    return [file.fileName, file.fileName.endsWith(".woff2") ? file.source : Buffer.from(file.source).toString()];
  });
}

/** Replaces generated files of the repository by newer contents. */
function fromMemory(files: ReadonlyMap<string, string>): Plugin {
  return {
    name: "generated-files",
    enforce: "pre",
    resolveId: {
      filter: { id: /^\..*\.ts$/ },
      handler(source, importer = "") {
        const id = resolve(dirname(importer), source);
        return files.has(pathOf(id)) ? id : null;
      },
    },
    load: { filter: { id: /generated/ }, handler: (id) => files.get(pathOf(id)) ?? null },
  };
}

/** Reports the modules of the repository that a build has read. */
function reportingModules(report: (path: string) => void): Plugin {
  return {
    name: "report-modules",
    buildEnd() {
      const paths = [...this.getModuleIds()].filter((id) => !id.includes("\0")).map((id) => pathOf(id.replace(/\?.*/, "")));
      for (const path of paths) if (path !== RESOURCES && !/node_modules\/(?!@diminuendo\/)/.test(path)) report(path);
    },
  };
}

function pathOf(id: string): string {
  return relative(ROOT, id).replaceAll("\\", "/");
}

async function publicFiles(): Promise<[string, string][]> {
  const folder = join(SOURCE, "public/assets");
  const names = await readdir(folder);
  return Promise.all(names.map(async (name): Promise<[string, string]> => [`assets/${name}`, await readFile(join(folder, name), "utf8")]));
}

function read(path: string): string {
  return readFileSync(join(ROOT, path), "utf8");
}

/** Adds the first line of generated files, and the notices that Vite's list of licences lacks. */
function labelled(path: string, content: string): string {
  if (path === "licenses.txt") return [`# ${BANNER}`, content, ...NOTICES.map(read)].join("\n\n").replaceAll("\r", "");
  if (path.endsWith(".js")) return `// ${BANNER}\n${content}`;
  if (path.endsWith(".css")) return `/* ${BANNER} */\n${content}`;
  return path.endsWith(".html") ? content.replace("<!doctype html>\n", `<!doctype html>\n<!-- ${BANNER} -->\n`) : content;
}
