import { join, matchesGlob, relative } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../../", import.meta.url));

/** Modules that are combined into a few files. Paths are relative to the repository. */
export interface Bundle {
  /** Output folder. */
  readonly folder: URL;
  /** Modules for `useBundle`, which finds them by their file names. */
  readonly modules: readonly string[];
  /** Modules that every start loads, in order. Each becomes one file, with all imports that no earlier one has. */
  readonly stages: readonly string[];
  /** Patterns of processes and threads. Those of a group share files; one that is alone loads faster. */
  readonly programs: readonly (readonly string[])[];
  /** A module that awaits all its dynamic imports when it loads. They are bundled like static ones. */
  readonly index?: string;
  /** Packages that are bundled, with their dependencies. All others are loaded from `node_modules`. */
  readonly packages: RegExp;
}

export const GATEWAY: Bundle = {
  folder: new URL("../../server/dist/", import.meta.url),
  modules: ["server/app/start.ts"],
  stages: ["server/app/start.ts", "server/app/process.ts", "server/app/transports.ts"],
  programs: [
    ["server/core/storage/writer.worker.ts"],
    ["server/core/storage/reader.worker.ts"],
    ["server/sessions/hosting/host-entry.js", "server/cluster/guard/guarded-host-entry.js"],
    ["server/identity/provider/main.ts"],
    ["server/app/commands/open/main.ts"],
    ["server/**/*.worker.ts"],
  ],
  packages:
    /^(@agentclientprotocol|@diminuendo|@?better-auth|@fastify\/(helmet|websocket)|@opentelemetry\/api|cockatiel|content-disposition|croner|diff|fastify|ignore|ipaddr\.js|jose|jsonc-parser|kysely|lru-cache|pino|prom-client|range-parser|scim2-parse-filter|strip-json-comments|uuid|ws|yaml|yauzl|yazl|zod)(\/|$)/,
};

export const CONCORDANCE: Bundle = {
  folder: new URL("../../concordance/dist/", import.meta.url),
  modules: ["concordance/process.ts", "concordance/command/run.ts"],
  stages: [],
  programs: [["concordance/store/**/*.worker.ts"]],
  packages: /./,
};

export const COMMAND_LINE: Bundle = {
  folder: new URL("../../clients/cli/dist/", import.meta.url),
  modules: [],
  stages: [],
  programs: [["clients/cli/main.ts", "clients/cli/chat.ts", "clients/cli/acp/main.ts"]],
  index: "clients/cli/commands.ts",
  // Those that every command loads.
  packages: /^(diff|jsonc-parser|strip-json-comments)(\/|$)/,
};

/** Agents, clients and threads that tests start often. */
export const TEST_PROGRAMS: Bundle = {
  folder: new URL("../dist/", import.meta.url),
  modules: [],
  stages: [],
  programs: [
    ["server/agents/acp/testing/test-agent.ts"],
    ["conformance/agent/main.ts"],
    ["server/core/storage/testing/reusable-thread.ts"],
    ["clients/typescript/conformance/driver.ts"],
  ],
  packages: GATEWAY.packages,
};

/** Bundles that checkouts and packages run. */
export const PRODUCTS = [GATEWAY, CONCORDANCE, COMMAND_LINE];

export const BUNDLES = [...PRODUCTS, TEST_PROGRAMS];

const RELATIVE_URL = /new URL\("(\.[^"]{2,})", import\.meta\.url\)/g;

/** Returns the file that starts a program from one of the bundles, or else the absolute path of the source. */
export function fileOf(path: string, bundles: readonly Bundle[]): string {
  const bundle = bundles.find(({ programs }) => programs.flat().some((pattern) => matchesGlob(path, pattern)));
  return bundle === undefined ? join(ROOT, path) : fileURLToPath(new URL(path.replace(/\.ts$/, ".js"), bundle.folder));
}

/** Rewrites the relative URLs of a module, so that it finds its files from `folder`, and starts bundled processes and threads. */
export function relocate(code: string, file: string, folder: string, bundles: readonly Bundle[]): string {
  return code.replace(RELATIVE_URL, (_, target: string) => {
    const path = relative(folder, fileOf(relative(ROOT, join(file, "..", target)), bundles)) || ".";
    return `new URL(${JSON.stringify(`./${path}${target.endsWith("/") ? "/" : ""}`)}, import.meta.url)`;
  });
}
