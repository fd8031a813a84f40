import type { Git } from "../../../sessions/git/git.ts";

/** Returns the output of a command; null if it fails. */
export async function textOrNull(git: Git, args: readonly string[], signal?: AbortSignal): Promise<string | null> {
  const { exitCode, output } = await git.run(args, { signal });
  return exitCode === 0 ? output.toString().replace(/\n$/, "") : null;
}

/** Names the first of some paths in a message. Pure. */
export function abbreviatedPaths(paths: readonly string[]): string {
  const shown = paths.slice(0, 3).join(", ");
  return paths.length > 3 ? `${shown} and ${paths.length - 3} more` : shown;
}
