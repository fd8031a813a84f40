import { blankComments } from "../../../packages/text-files/json-with-comments.ts";
import { TaskPool } from "../../core/threads/task-pool.ts";
import { parsedRecord } from "../../core/util/parsed-json.ts";
import type { CommentTasks } from "./comments.worker.ts";

/** Length above which a thread removes the comments. That is slow, and an agent can write the files in its home. */
const MAX_INLINE_LENGTH = 256 * 1024;
const POOL = new TaskPool<CommentTasks>(new URL("./comments.worker.ts", import.meta.url), { timeMs: 5000, heapMib: 256 });

/**
 * Parses an agent's settings, which may have comments. Returns null if they are invalid or exceed `bulkJsonValues`.
 *
 * @throws TaskLimitError if removing the comments takes too much time or memory
 */
export async function parseSettings(text: string): Promise<Record<string, unknown> | null> {
  if (text.length <= MAX_INLINE_LENGTH) return parsedRecord(blankComments(text));
  // Such files are rare, so all tenants share one queue.
  return parsedRecord(text) ?? parsedRecord(await POOL.run("", "blankComments", text));
}
