import { constants } from "node:fs";
import { appendFile, copyFile, mkdir, writeFile } from "node:fs/promises";
import { basename } from "node:path";
import type { TranscriptStore } from "../../agents/runtime/agent-runtime.ts";
import type { Layout } from "../../core/storage/layout.ts";
import { namesIn, nullIfAbsent, readIfExists } from "../../core/util/missing-files.ts";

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
