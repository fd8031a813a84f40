import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";

const FOLDER = new URL("../examples/", import.meta.url);

/** The folders of `spec/examples` that hold the types of another protocol than the gateway's. */
const OTHER_PROTOCOLS = new Set(["concordance"]);

/** An example of a type. */
export interface Example {
  /** The folder: the name of a type. */
  type: string;
  /** The name of a valid example's file without `.json`, or `invalid-` and a key of `invalid.json`. */
  name: string;
  valid: boolean;
  text: string;
  /** Contents of the files that make up `text`. */
  files: string[];
}

/** Every example of the gateway's types. */
export const EXAMPLES: readonly Example[] = readdirSync(FOLDER)
  .filter((type) => !OTHER_PROTOCOLS.has(type))
  .sort()
  .flatMap((type) => examplesIn(FOLDER, type));

/** Every example of the types of another protocol. */
export function examplesOfProtocol(protocol: string): readonly Example[] {
  const folder = new URL(`${protocol}/`, FOLDER);
  return readdirSync(folder)
    .sort()
    .flatMap((type) => examplesIn(folder, type));
}

/** Reads the examples of a type. Files of the same name in subfolders are parts of one example, as for `JournalData`. */
function examplesIn(parent: URL, type: string): Example[] {
  const folder = new URL(`${type}/`, parent);
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((path) => path.includes("."));
  return [...Map.groupBy(paths.sort(), (path) => basename(path, ".json"))].flatMap(([name, parts]): Example | Example[] => {
    const files = parts.map((path) => readFileSync(new URL(path, folder), "utf8"));
    const text = files.length > 1 ? JSON.stringify(Object.assign({}, ...files.map((file) => JSON.parse(file)))) : files.join("");
    if (name !== "invalid") return { type, name, valid: true, text, files };
    const values = Object.entries(JSON.parse(text));
    return values.map(([key, value]) => ({
      type,
      name: `invalid-${key}`,
      valid: false,
      text: `${JSON.stringify(value, null, 2)}\n`,
      files,
    }));
  });
}

/** The value of an example, a new one at each call: validators fill in defaults. */
export function parsed(example: Example): unknown {
  return JSON.parse(example.text);
}

/** An example of the gateway that is an object, by its name. */
export function exampleObject(type: string, name: string): Record<string, unknown> {
  return objectIn(EXAMPLES, type, name);
}

/** An example that is an object, by its name. */
export function objectIn(examples: readonly Example[], type: string, name: string): Record<string, unknown> {
  const found = examples.find((example) => example.type === type && example.name === name);
  if (found === undefined) throw new Error(`There is no example ${name}.json of ${type}.`);
  return parsed(found) as Record<string, unknown>;
}
