import { execFile } from "node:child_process";
import { existsSync, globSync, readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { basename, join, posix } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import type { Command } from "../../clients/cli/command.ts";
import { COMMANDS } from "../../clients/cli/commands.ts";
import { CHECKOUT } from "./gateway.ts";

const run = promisify(execFile);
const PACKAGES = ["clients/typescript", "clients/concordance", "packages/rooms"];
const PROGRAMS = [
  ["clients/cli/diminuendo.js"],
  ["clients/cli/diminuendo.js", "chat"],
  ["clients/cli/diminuendo.js", "acp"],
  ["concordance/main.ts"],
  ["conformance/diminuendo-conformance.js"],
];

/** Lists the names that programs, scripts and operators use, apart from the wire protocol, which `npm run spec:diff` checks. */
export async function readSurface(): Promise<string[]> {
  const found = await Promise.all([...PACKAGES.map(entriesOf), pythonExports(), ...PROGRAMS.map(flagsOf), variables(), metrics()]);
  return [...new Set([...found, ...COMMANDS.map(usagesOf), goExports(), javaExports()].flat())].sort();
}

/** Returns the entry points of a package, and their exports. */
async function entriesOf(folder: string): Promise<string[]> {
  const { exports } = JSON.parse(await readFile(join(CHECKOUT, folder, "package.json"), "utf8")) as { exports: object };
  const entries = Object.keys(exports).map(async (entry) => {
    const index = pathToFileURL(join(CHECKOUT, folder, "src", entry, "index.ts"));
    // Entries without a source file are generated from the spec.
    const names = existsSync(index) ? await exportsOf(index) : [];
    return [`${folder} has the entry ${entry}`, ...names.map((name) => `${posix.join(folder, entry)} exports ${name}`)];
  });
  return (await Promise.all(entries)).flat();
}

/** Returns the exports of a module, and the members of its classes. */
async function exportsOf(index: URL): Promise<string[]> {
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
  return [...types, ...values.map(([name]) => name), ...members];
}

/** Returns the public members of a class, including inherited ones. */
function membersOf({ prototype }: { prototype?: object }): string[] {
  if (prototype === undefined || prototype === Object.prototype || prototype === Error.prototype) return [];
  const inherited = membersOf({ prototype: Object.getPrototypeOf(prototype) as object });
  return [...Object.getOwnPropertyNames(prototype).filter((name) => name !== "constructor"), ...inherited];
}

async function pythonExports(): Promise<string[]> {
  const source = await readFile(join(CHECKOUT, "clients/python/src/diminuendo/__init__.py"), "utf8");
  const [, list = ""] = /^__all__ = \[(.*?)\]/ms.exec(source) ?? [];
  return [...list.matchAll(/\w+/g)].map(([name]) => `clients/python exports ${name}`);
}

/** Returns the types, functions and methods of the Go SDK, except for the types of the spec. A further parameter breaks callers in Go. */
function goExports(): string[] {
  const declaration = /^(?:func|type|var|const) (?:\(\w+ \*?([A-Z]\w*)[^)]*\) )?([A-Z]\w*)(?:(\(.*?) \{(?: |$))?/gm;
  return globSync(join(CHECKOUT, "clients/go/!(*_test|types_generated).go"))
    .flatMap((file) => [...readFileSync(file, "utf8").matchAll(declaration)])
    .flatMap(([, receiver, name, signature]) => {
      const exported = `clients/go exports ${receiver === undefined ? "" : `${receiver}.`}${name}`;
      return signature === undefined ? [exported] : [exported, exported + signature.replaceAll(/(?<=\(|, )[a-z]\w* /g, "")];
    });
}

/** Returns the hand-written public classes of the Java SDK, and their methods. */
function javaExports(): string[] {
  return globSync(join(CHECKOUT, "clients/java/src/main/java/diminuendo/*.java")).flatMap((file) => {
    const source = readFileSync(file, "utf8");
    if (!/^public /m.test(source)) return [];
    const methods = [...source.matchAll(/^ +public [^(\n=]*?(\w+)\(/gm)].map(([, name]) => `.${name}`);
    return ["", ...methods].map((member) => `clients/java exports ${basename(file, ".java")}${member}`);
  });
}

/** Returns a command of `diminuendo` alone, with each of its options, and with each value that an option lists. */
function usagesOf({ name, options }: Command): string[] {
  const flags = Object.entries(options).flatMap(([flag, { short, choices = [] }]) => [
    `--${flag}`,
    ...(short === undefined ? [] : [`-${short}`]),
    ...choices.map((choice) => `--${flag} ${choice}`),
  ]);
  return [`diminuendo ${name}`, ...flags.map((flag) => `diminuendo ${name} ${flag}`)];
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
