import { isDeepStrictEqual } from "node:util";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { blankComments } from "../../../packages/text-files/json-with-comments.ts";
import { TaskPool } from "../../core/threads/task-pool.ts";
import { hasTooManyValues, parsedLargeRecord } from "../../core/util/json.ts";
import { type Fields, fieldsOf } from "../../core/util/objects.ts";
import type { HomeFile } from "../process/isolation.ts";
import { AgentError } from "../runtime/agent-runtime.ts";
import type { CommentTasks } from "./comments.worker.ts";
import { readHomeFile, writeHomeFile } from "./home-files.ts";
import type { SignInFields } from "./home-plan.ts";

/** Length above which a thread removes the comments. That is slow, and an agent can write the files in its home. */
const MAX_INLINE_SETTINGS_LENGTH = 256 * 1024;
const COMMENT_POOL = new TaskPool<CommentTasks>(new URL("./comments.worker.ts", import.meta.url), { timeMs: 5000, heapMib: 256 });

/**
 * Copies a file of settings into a home. Changes never go back. Returns false if the original does not exist.
 *
 * @param replacements texts to replace. One whose result is there already is skipped, so that no key occurs twice.
 */
export async function copySettings(
  home: string,
  { path, source }: HomeFile,
  replacements: readonly (readonly [from: string, to: string])[] = [],
): Promise<boolean> {
  const text = await readHomeFile(source.folder, source.path);
  if (text === null) return false;
  const replaced = replacements.reduce((copy, [from, to]) => (copy.includes(to) ? copy : copy.replaceAll(from, () => to)), text);
  await writeHomeFile(home, path, replaced);
  return true;
}

/** Sets the fields of a file that belong to a sign-in, and removes those that the session's sign-in lacks. */
export async function copySignInFields(home: string, { path, fields, source }: SignInFields): Promise<void> {
  const before = await recordIn(await readHomeFile(home, path));
  const original = source === undefined ? {} : await recordIn(await readHomeFile(source.folder, source.path));
  const after = fields.reduce((record, field) => withField(record, original, field.split(".")), before);
  if (!isDeepStrictEqual(before, after)) await writeHomeFile(home, path, JSON.stringify(after, null, 2));
}

/** Returns the text of an agent's settings without some fields. See `HomeFacts.signInFields`. */
export async function withoutFields(text: string, fields: readonly string[]): Promise<string> {
  return JSON.stringify(
    fields.reduce((record, field) => withField(record, {}, field.split(".")), await recordIn(text)),
    null,
    2,
  );
}

function withField(record: Fields, original: unknown, [name = "", ...deeper]: readonly string[]): Fields {
  const { [name]: present, ...others } = record;
  const wanted = fieldsOf(original)[name];
  if (deeper.length === 0) return wanted === undefined ? others : { ...others, [name]: wanted };
  const inner = withField(fieldsOf(present), wanted, deeper);
  return present === undefined && Object.keys(inner).length === 0 ? others : { ...others, [name]: inner };
}

async function recordIn(text: string | null): Promise<Fields> {
  return (await parseSettings(text ?? "")) ?? {};
}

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
