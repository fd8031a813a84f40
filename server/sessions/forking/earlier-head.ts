import { nullIfOutside, openInside } from "../../files/workspace/workspace-path.ts";
import type { Git } from "../git/git.ts";

const REFLOG_BYTES = 16 * 1024 * 1024;
const REFLOG_ENTRY = /^[0-9a-f]{40} ([0-9a-f]{40}) [^\t\n]*> (\d+) [+-]\d{4}/gm;
/** Maximum number of entries that are tried. The store lacks the commits that were discarded. */
const MAX_REFLOG_CANDIDATES = 20;

/**
 * Estimates the commit that a workspace had checked out at a time for which there is no checkpoint. It prefers an older one: later
 * commits then appear as uncommitted changes, whereas a newer one would make the files look as if they reverted it.
 *
 * @param store git on the store of the session
 * @param head a later HEAD, which the store has
 * @param time in Unix milliseconds
 * @returns `head` or one of its ancestors
 */
export async function earlierHead(store: Git, workspace: string, head: string, time: number): Promise<string> {
  const seconds = Math.floor(time / 1000);
  const reflog = await openInside(workspace, ".git/logs/HEAD").catch(nullIfOutside);
  const entries = [...((await reflog?.read(REFLOG_BYTES))?.toString() ?? "").matchAll(REFLOG_ENTRY)];
  const earlier = entries.filter(([, , at], index) => index === 0 || Number(at) < seconds);
  const firstLine = async (...args: string[]) => (await store.run(args)).output.toString().trim();
  let found = "";
  for (const [, commit = ""] of earlier.reverse().slice(0, MAX_REFLOG_CANDIDATES)) found ||= await firstLine("merge-base", commit, head);
  found ||= head;
  // The reflog of a fork or an import begins later.
  return (await firstLine("rev-list", "--max-count=1", "--first-parent", `--min-age=${seconds}`, found)) || found;
}
