import { type Shape, unknownFields } from "../../../generated/runtime/shape.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import { unknownNameProblem } from "../../../packages/strings/unknown-name.ts";
import { readTextSync, TextFileError } from "../../../packages/text-files/decode-text.ts";
import { parseJsonWithComments } from "../../../packages/text-files/json-with-comments.ts";
import { UsageError } from "../errors.ts";

/**
 * Reads a JSON file as editors save it.
 *
 * @param shape fields that it may have, unless the gateway checks them
 * @throws UsageError
 */
export function readJson(path: string, shape: Shape = {}): unknown {
  const value = parseFile(path);
  // Only editors use it.
  Reflect.deleteProperty(Object(value), "$schema");
  const problems = [...unknownFields(value, shape)].map(
    ({ parents, name, known }) => `${path}: ${[...parents, name].join("/")} ${unknownNameProblem(name, known)}.`,
  );
  if (problems.length > 0) throw new UsageError(problems.join("\n"));
  return value;
}

function parseFile(path: string): unknown {
  try {
    return parseJsonWithComments(readTextSync(path), path, parseExact);
  } catch (error) {
    if (error instanceof TextFileError) throw new UsageError(error.message);
    throw new UsageError(`${path} cannot be read (${(error as NodeJS.ErrnoException).code}).`);
  }
}
