import { constants } from "node:fs";
import { appendFile, copyFile, mkdir, readFile, writeFile } from "node:fs/promises";
import { basename } from "node:path";
import type { AgentMemory, TranscriptStore } from "../../agents/runtime/agent-runtime.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import { namesIn, nullIfAbsent, readIfExists } from "../../core/util/files.ts";
import { parsedRecord } from "../../core/util/json.ts";
import { isRecord } from "../../core/util/objects.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";

/** The session from which another one was forked. */
interface Original {
  readonly sessionId: string;
  /** Memory of its agent at the time of the fork. */
  readonly memory: string;
}

/** Memory of a session's agent, in a file of the session's folder. */
export class MemoryFile implements AgentMemory {
  readonly #layout: Layout;
  readonly #sessionId: string;

  constructor(layout: Layout, sessionId: string) {
    this.#layout = layout;
    this.#sessionId = sessionId;
  }

  read(): Promise<string | null> {
    return readFile(this.#layout.agentMemory(this.#sessionId), "utf8").catch(nullIfMissing);
  }

  write(text: string): Promise<void> {
    return replaceFile(this.#layout.agentMemory(this.#sessionId), text);
  }

  /** Records the original of a new fork. The agent's first write replaces the record, and a rewind removes it. */
  async setOriginal(original: Original): Promise<void> {
    await mkdir(this.#layout.session(this.#sessionId), { recursive: true });
    await this.write(JSON.stringify({ original }));
  }

  async ofOriginal(): Promise<string | null> {
    return (await this.original())?.memory ?? null;
  }

  /** Returns the original of a fork whose agent has not started yet; null if it has changed since the fork. */
  async original(): Promise<Original | null> {
    const original = parsedRecord((await this.read()) ?? "")?.["original"];
    if (!isRecord(original) || typeof original["sessionId"] !== "string") return null;
    const current = await new MemoryFile(this.#layout, original["sessionId"]).read();
    return current !== null && current === original["memory"] ? { sessionId: original["sessionId"], memory: current } : null;
  }
}

/** Stores the transcripts of a session in its folder, which all gateways of a cluster and their agent hosts can reach. */
export function transcriptFiles(layout: Layout, sessionId: string): TranscriptStore {
  return {
    read: (turnId) => readIfExists(layout.transcript(sessionId, turnId)),
    async create(turnId, text) {
      // Not recursive, so that the folder of a deleted session does not reappear.
      await mkdir(layout.transcripts(sessionId)).catch((error: NodeJS.ErrnoException) => {
        if (error.code !== "EEXIST") throw error;
      });
      await writeFile(layout.transcript(sessionId, turnId), text);
    },
    append: (turnId, text) => appendFile(layout.transcript(sessionId, turnId), text),
  };
}

/** Copies the transcripts of turns to another session. Skips turns that have none. */
export async function copyTranscripts(layout: Layout, from: string, to: string, turnIds: readonly string[]): Promise<void> {
  const stored = new Set(await namesIn(layout.transcripts(from)));
  if (stored.size === 0) return;
  await mkdir(layout.transcripts(to), { recursive: true });
  for (const turnId of turnIds) {
    const source = layout.transcript(from, turnId);
    if (stored.has(basename(source))) await copyFile(source, layout.transcript(to, turnId), constants.COPYFILE_FICLONE).catch(nullIfAbsent);
  }
}
