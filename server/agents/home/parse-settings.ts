import { LIMITS } from "../../../generated/gateway/limits.ts";
import { blankComments } from "../../../packages/text-files/json-with-comments.ts";
import { TaskPool } from "../../core/threads/task-pool.ts";
import { hasTooManyValues, parsedLargeRecord } from "../../core/util/parsed-json.ts";
import { AgentError } from "../runtime/agent-runtime.ts";
import type { CommentTasks } from "./comments.worker.ts";

/** Length above which a thread removes the comments. That is slow, and an agent can write the files in its home. */
const MAX_INLINE_SETTINGS_LENGTH = 256 * 1024;
const COMMENT_POOL = new TaskPool<CommentTasks>(new URL("./comments.worker.ts", import.meta.url), { timeMs: 5000, heapMib: 256 });

/**
 * Parses an agent's settings, which may have comments. Returns null if they are invalid.
 *
 * @throws AgentError if they exceed `bulkJsonValues`
 * @throws TaskLimitError if removing the comments takes too much time or memory
 */
export async function parseSettings(text: string): Promise<Record<string, unknown> | null> {
  if (text.length <= MAX_INLINE_SETTINGS_LENGTH) return parsePlainSettings(blankComments(text));
  // Such files are rare, so all tenants share one queue.
  return (await parsedLargeRecord(text)) ?? parsePlainSettings(await COMMENT_POOL.run("", "blankComments", text));
}

async function parsePlainSettings(json: string): Promise<Record<string, unknown> | null> {
  const settings = await parsedLargeRecord(json);
  if (settings !== null || !hasTooManyValues(json)) return settings;
  const message = `A settings file of the agent exceeds the maximum of ${LIMITS.bulkJsonValues} values. Remove entries from it.`;
  throw new AgentError({ code: "AGENT_FAILED", message }, { isSafe: true });
}
