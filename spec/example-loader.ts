import { readdirSync, readFileSync } from "node:fs";
import { basename, join, relative } from "node:path";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../", import.meta.url));

/** The examples of one type by name, such as `valid-full` or `invalid-url-has-a-fragment`. */
type NamedExamples = Record<string, unknown>;

/** The examples of a protocol by type name. */
type ExamplesByType = ReadonlyMap<string, NamedExamples>;

/** Returns the folder that holds a file of examples for each type of a protocol. */
export function exampleFolder(protocol: string): string {
  return join(ROOT, "spec/examples", protocol === "gateway" ? "" : protocol);
}

/** Reads the examples in a folder, sorted by type. @throws Error with the file and the line, if a file is not JSON */
export function readExampleFiles(folder: string): ExamplesByType {
  const types = new Map<string, NamedExamples>();
  for (const name of readdirSync(folder).sort()) {
    if (name.endsWith(".json")) types.set(basename(name, ".json"), readJson(join(folder, name)));
    // This type is composed of one model per feature, and each of these models has its own file.
    else if (name === "JournalData") types.set(name, mergeParts(readExampleFiles(join(folder, name))));
  }
  return types;
}

/** Returns the example with a given name for each type that has one. */
export function examplesNamed(types: ExamplesByType, name: string): Map<string, unknown> {
  return new Map([...types].filter(([, examples]) => name in examples).map(([type, examples]) => [type, examples[name]]));
}

function mergeParts(parts: ExamplesByType): NamedExamples {
  const names = new Set([...parts.values()].flatMap(Object.keys));
  return Object.fromEntries([...names].map((name) => [name, Object.assign({}, ...examplesNamed(parts, name).values())]));
}

function readJson(path: string): NamedExamples {
  try {
    return JSON.parse(readFileSync(path, "utf8"));
  } catch (error) {
    const { message } = error as Error;
    const position = /\(line (\d+) column (\d+)\)/.exec(message)?.slice(1) ?? [];
    throw new Error(`${[relative(ROOT, path), ...position].join(":")} - error: ${message}`);
  }
}
