import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ReceivedFile } from "../../../generated/runtime/operation-types.ts";
import { TaskPool } from "../../core/threads/task-pool.ts";
import { asBuffer, TaskLimitError } from "../../core/threads/task-protocol.ts";
import { invalidSkill } from "./file-rules.ts";
import type { RawFile, SkillFiles } from "./skill-files.ts";

/** Work on skills that runs in threads: parsing YAML takes quadratic time, and checksums take long for large files. */
export interface SkillTasks {
  read: { request: readonly ReceivedFile[] | string; result: SkillFiles };
  pack: { request: { folder: string; files: readonly RawFile[]; target: string }; result: { size: number; hash: string } };
}

const POOL = new TaskPool<SkillTasks>(new URL("./skill.worker.ts", import.meta.url), { timeMs: LIMITS.skillCheckTime, heapMib: 128 });

/**
 * Reads and checks a skill.
 *
 * @param source the files of a form, or the path of a ZIP archive
 * @throws GatewayError INVALID_MESSAGE that names the problem and the remedy; FILE_TOO_LARGE
 */
export async function readSkill(tenantId: string, source: SkillTasks["read"]["request"]): Promise<SkillFiles> {
  try {
    const { header, files } = await POOL.run(tenantId, "read", source);
    return { header, files: files.map(withBuffer) };
  } catch (error) {
    if (!(error instanceof TaskLimitError || error instanceof RangeError)) throw error;
    const problem = error instanceof TaskLimitError ? error.message : "fails because of deep nesting";
    throw invalidSkill(`Reading the skill ${problem}. Shorten the header of its SKILL.md.`);
  }
}

/** Runs `pack` in a thread. */
export function packSkill(
  tenantId: string,
  folder: string,
  files: readonly RawFile[],
  target: string,
): Promise<SkillTasks["pack"]["result"]> {
  return POOL.run(tenantId, "pack", { folder, files, target });
}

/** Restores the class of a file's content, which arrives from another thread as a `Uint8Array`. */
export function withBuffer(file: RawFile): RawFile {
  return { ...file, content: asBuffer(file.content) };
}
