import { exampleFolder, readExampleFiles } from "../example-loader.ts";

/** An example of a type. */
export interface Example {
  type: string;
  /** The key in the type's file. It begins with `valid-` or `invalid-`. */
  name: string;
  valid: boolean;
  /** The value as JSON. */
  text: string;
}

/** Every example of the gateway's types. */
export const EXAMPLES: readonly Example[] = examplesOfProtocol("gateway");

/** Reads every example of the types of a protocol. */
export function examplesOfProtocol(protocol: string): readonly Example[] {
  return [...readExampleFiles(exampleFolder(protocol))].flatMap(([type, examples]) =>
    Object.entries(examples).map(([name, value]) => ({ type, name, valid: name.startsWith("valid-"), text: JSON.stringify(value) })),
  );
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
  if (found === undefined) throw new Error(`There is no example ${name} in ${type}.json.`);
  return parsed(found) as Record<string, unknown>;
}
