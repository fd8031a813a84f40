import { readFileSync } from "node:fs";
import { sourceCode } from "../../../spec/protocol/src/emit/source-code.ts";

/** Returns the first line of every generated source file. */
export function banner(source: string): string {
  return `// Generated from ${source} by \`npm run generate\`. Do not edit.\n`;
}

/** Returns the source files of a part of a protocol. The gateway has several folders, other protocols have one each. */
export function specFiles({ name }: { name: string }, ofGateway: string): string {
  return name === "gateway" ? ofGateway : `spec/${name}/*.tsp`;
}

/** Formats a generated source file. */
export function sourceFile(source: string, ...sections: string[]): string {
  return underBanner(source, sourceCode(...sections));
}

/** Adds the banner to code written by the TypeSpec library. */
export function underBanner(source: string, code: string): string {
  return `${banner(source)}\n${code}`;
}

/** Returns a hand-written file with the banner, for a client whose package cannot import it. @param source path from the repository's root */
export function copiedFile(source: string): string {
  return underBanner(source, readFileSync(new URL(`../../../${source}`, import.meta.url), "utf8"));
}
