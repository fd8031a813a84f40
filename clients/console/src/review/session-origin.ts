import type { SessionSource } from "#sdk";

/** Describes a clone that is not ready. One without progress may still wait for a worker. Pure. */
export function cloningText({ name, progress = 0 }: SessionSource): string {
  return progress === 0 ? `${name} is not cloned yet` : `Cloning ${name}: ${progress} %`;
}

/** Returns the abbreviated hash of a commit. Pure. */
export function shortHash(commit: string): string {
  return commit.slice(0, 7);
}
