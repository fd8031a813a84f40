import type { ProtocolDocument } from "@diminuendo/typespec-protocol/model";
import { cached, uncached } from "./cache.ts";
import { ROOT } from "./files.ts";
import { generate } from "./generate.ts";
import { emitLists } from "./lists.ts";
import { differences, removeStrays, strayDifferences, writeFiles } from "./output.ts";
import { describeFailure } from "./spec-error.ts";

type Files = ReadonlyMap<string, string>;

/** Runs `npm run generate`. Returns the exit code. */
export async function run(args: readonly string[]): Promise<number> {
  const unknown = args.find((argument) => argument !== "--check");
  if (unknown !== undefined) {
    console.error(`Unknown argument ${unknown}. The only option is --check.`);
    return 64;
  }
  try {
    return args.length > 0 ? await check() : await write();
  } catch (error) {
    console.error(await describeFailure(ROOT, error));
    return 1;
  }
}

async function write(): Promise<number> {
  // The lists come first, because the compiler reads one of them.
  const lists = writeFiles(ROOT, emitLists(ROOT));
  const files = await generate(cached(ROOT));
  const changed = lists + writeFiles(ROOT, files) + removeStrays(ROOT, files) + writeFiles(ROOT, await manualOf(files));
  console.log(`${files.size} files generated, ${changed} changed.`);
  return 0;
}

async function check(): Promise<number> {
  const files = await generate(uncached);
  let found = [...differences(ROOT, emitLists(ROOT)), ...differences(ROOT, files), ...strayDifferences(ROOT, files)];
  if (found.length === 0) found = differences(ROOT, await manualOf(files));
  if (found.length === 0) console.log(`${files.size} generated files match the spec.`);
  else console.error(`${found.join("\n")}\n\nThe generated files do not match the spec. Run: npm run generate`);
  return found.length === 0 ? 0 : 1;
}

/** Returns the generated pages of the manual. They come from code that may import generated files, so those have to be current first. */
async function manualOf(generated: Files): Promise<Files> {
  const { emitManual } = await import("./manual.ts");
  return emitManual(JSON.parse(generated.get("generated/protocol.json") ?? "") as ProtocolDocument);
}
