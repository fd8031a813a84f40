import { isRecord } from "../../core/util/is-record.ts";
import type { AgentMemory } from "../runtime/agent-runtime.ts";
import type { MirroredFile } from "./file-mirror.ts";

/** The instance of a session, stored for the next start. */
export interface StoredInstance {
  readonly instanceId: string;
  /** Identifies the agent, its configuration and credentials. */
  readonly fingerprint: string;
  /** See `FileMirror.files`. */
  readonly files: readonly (readonly [path: string, file: MirroredFile])[];
  /** Whether the instance has received a turn whose end did not arrive. */
  readonly isWorking?: boolean;
}

/** Reads the stored instance. Returns null if there is none. */
export async function readStoredInstance(memory: AgentMemory): Promise<StoredInstance | null> {
  try {
    const stored: unknown = JSON.parse((await memory.read()) ?? "null");
    const isStored = isRecord(stored) && typeof stored["instanceId"] === "string" && Array.isArray(stored["files"]);
    return isStored ? (stored as unknown as StoredInstance) : null;
  } catch {
    return null;
  }
}
