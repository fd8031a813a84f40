import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { isWithin } from "../../../files/workspace/workspace-path.ts";
import { findProgram } from "../../agent-problems.ts";
import { resolvePath } from "../mounts/resolve-path.ts";

const SCRIPT_PATH = /^\/.*\.([cm]?[jt]s|py|rb|sh)$/;

/**
 * Whether the program of an entry, or its script, is in a place that sandboxes never see, such as a home folder within `DATA_DIR`.
 *
 * @param hidden see `Isolation.hidden`
 */
export async function hasHiddenProgram(entry: AgentConfig, searchPath: string, hidden: readonly string[]): Promise<boolean> {
  if (entry.runtime !== "acp") return false;
  const paths = [await findProgram(entry.command, searchPath), ...(entry.args ?? []).filter((word) => SCRIPT_PATH.test(word))];
  const files = paths.flatMap((path) => (path === null ? [] : (resolvePath(path) ?? [])));
  return files.some(({ real }) => hidden.some((folder) => isWithin(folder, real)));
}
