import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const run = promisify(execFile);
const CHECKOUT = fileURLToPath(new URL("../..", import.meta.url));
const PACKAGES = ["clients/typescript", "clients/concordance"];
const COMMANDS = [
  ["clients/cli/diminuendo.js"],
  ["clients/cli/diminuendo.js", "chat"],
  ["clients/cli/diminuendo.js", "acp"],
  ["concordance/main.ts"],
  ["conformance/diminuendo-conformance.js"],
];

/** Lists the names that programs, scripts and operators use, apart from the wire protocol, which `npm run spec:diff` checks. */
export async function readSurface(): Promise<string[]> {
  const found = await Promise.all([...PACKAGES.map(exportsOf), ...COMMANDS.map(flagsOf), variables(), metrics()]);
  return [...new Set(found.flat())].sort();
}

/** Returns the exports of a package, and the members of its classes. */
async function exportsOf(folder: string): Promise<string[]> {
  const index = new URL(`../../${folder}/src/index.ts`, import.meta.url);
  const lists = [...(await readFile(index, "utf8")).matchAll(/export (?:type )?\{([^}]*)\}/g)].flatMap(([, list = ""]) => list.split(","));
  const types = lists
    .map(
      (item) =>
        item
          .trim()
          .replace(/^type /, "")
          .split(" as ")
          .at(-1) ?? "",
    )
    .filter((name) => name !== "");
  const values = Object.entries((await import(index.href)) as Record<string, unknown>);
  const members = values.flatMap(([name, value]) =>
    typeof value === "function" ? membersOf(value).map((member) => `${name}.${member}`) : [],
  );
  return [...types, ...values.map(([name]) => name), ...members].map((name) => `${folder} exports ${name}`);
}

/** Returns the public members of a class, including inherited ones. */
function membersOf({ prototype }: { prototype?: object }): string[] {
  if (prototype === undefined || prototype === Object.prototype || prototype === Error.prototype) return [];
  const inherited = membersOf({ prototype: Object.getPrototypeOf(prototype) as object });
  return [...Object.getOwnPropertyNames(prototype).filter((name) => name !== "constructor"), ...inherited];
}

async function flagsOf(command: readonly string[]): Promise<string[]> {
  const { stdout } = await run(process.execPath, [...command, "--help"], { cwd: CHECKOUT });
  const words = stdout.matchAll(/(?<![\w-])--[a-z][a-z-]*|\b[A-Z]+_[A-Z_]+\b|^ {2}[a-z]+(?= )/gm);
  return [...words].map(([word]) => `${command.join(" ")} knows ${word.trim()}`);
}

/** Returns the environment variables that the gateway reads. */
async function variables(): Promise<string[]> {
  const { readConfig } = await import("../../server/core/config/environment.ts");
  const names = new Set<string>();
  const env = new Proxy<Record<string, string>>({}, { get: (_, name) => void names.add(String(name)) });
  readConfig(env);
  return [...names].map((name) => `the gateway reads ${name}`);
}

async function metrics(): Promise<string[]> {
  const { Metrics } = await import("../../server/core/observability/metrics.ts");
  const text = await new Metrics().text();
  return [...text.matchAll(/^# TYPE (diminuendo_\S+ \S+)$/gm)].map(([, metric]) => `/metrics tells ${metric}`);
}
