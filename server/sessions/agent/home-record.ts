import { readFile, writeFile } from "node:fs/promises";
import type { Layout } from "../../core/storage/layout.ts";
import { parsedRecord } from "../../core/util/parsed-json.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";

/** State of a private home. It is stored beside the home, where the session's programs cannot change it. */
export interface HomeRecord {
  /** Identifies the situation for which the links in the home were made. */
  readonly links: string;
  /** Paths of the settings and sign-ins that were copied into it, and of the links to the user's set-up. */
  readonly settings: readonly string[];
  /** Whether the agent has stored conversations of the session in the gateway's home, or in a folder that its entry names. */
  readonly hasOutsideCopies: boolean;
}

/** Returns null if the session has no private home. */
export async function readHomeRecord(layout: Layout, sessionId: string): Promise<HomeRecord | null> {
  const text = await readFile(layout.homeRecord(sessionId), "utf8").catch(nullIfMissing);
  return parsedRecord(text ?? "") as HomeRecord | null;
}

/** Does not wait for the disk: without a record, the next start prepares the home again. */
export function writeHomeRecord(layout: Layout, sessionId: string, record: HomeRecord): Promise<void> {
  return writeFile(layout.homeRecord(sessionId), JSON.stringify(record));
}
