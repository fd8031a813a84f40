import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import { readIfExists } from "../../core/util/files.ts";

/** State of the set-up command of a session. */
export interface SetupRecord {
  readonly command: string;
  /** The run that has begun and not ended. */
  readonly processId?: string;
  /** Present once the command has ended by itself: the instructions for the agent, which are empty after a success. */
  readonly report?: string;
}

/** Records the command that is to run before the first turn, unless the session has one. */
export async function planSetup(layout: Layout, sessionId: string, command: string): Promise<void> {
  if ((await readSetup(layout, sessionId)) === null) await writeSetup(layout, sessionId, { command });
}

/** Plans a command again if it has ended, or only if it has failed. Returns whether it has. */
export async function replanSetup(layout: Layout, sessionId: string, when: "ended" | "failed"): Promise<boolean> {
  const record = await readSetup(layout, sessionId);
  if (record?.report === undefined || (when === "failed" && record.report === "")) return false;
  await writeSetup(layout, sessionId, { command: record.command });
  return true;
}

export function writeSetup(layout: Layout, sessionId: string, record: SetupRecord): Promise<void> {
  return replaceFile(layout.setupRecord(sessionId), JSON.stringify(record));
}

/** Returns null if the session has no set-up command. */
export async function readSetup(layout: Layout, sessionId: string): Promise<SetupRecord | null> {
  const text = await readIfExists(layout.setupRecord(sessionId));
  return text === null ? null : (JSON.parse(text) as SetupRecord);
}
