import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { literal } from "../../../spec/protocol/src/emit/source-code.ts";
import { sourceFile } from "./source-file.ts";

/** Emits the types of the journal's entries. */
export function emitEntryTypes({ $defs }: ProtocolModel, withoutContent: readonly string[]): string {
  const types = Object.keys($defs["JournalData"]?.properties ?? {});
  const list = (names: readonly string[]) => `[\n${names.map((name) => `  ${literal(name)},\n`).join("")}]`;
  return sourceFile(
    "spec/gateway/journal/entries.tsp",
    'import type { JournalData } from "./types.ts";',
    `/** Types of the entries of a journal. */
export const ENTRY_TYPES: readonly (keyof JournalData)[] = ${list(types)};`,
    `/** Types of the entries that auditors see of a private session. */
export const WITHOUT_CONTENT: readonly (keyof JournalData)[] = ${list(withoutContent)};`,
  );
}
