import { readInside } from "../../files/workspace/workspace-path.ts";

/** State of the repository in a workspace. */
export interface HeadState {
  /** Null if no branch is checked out. */
  readonly branch: string | null;
  /** Hash of the latest commit; null if there is none. */
  readonly commit: string | null;
}

const HASH = /^[0-9a-f]{40}([0-9a-f]{24})?$/;
const BRANCH = /^ref: refs\/heads\/(.+)$/;
/** Maximum size of the files that are read, in bytes. */
const MAX_BYTES = 16 * 1024 * 1024;

/**
 * Reads what is checked out in a workspace. Reads the files itself, because git would run programs that the configuration of the repository
 * names. Returns null if there is no repository.
 */
export async function readHead(workspace: string): Promise<HeadState | null> {
  const head = await read(workspace, ".git/HEAD");
  if (head === null) return null;
  const branch = BRANCH.exec(head)?.[1] ?? null;
  if (branch === null) return { branch, commit: HASH.test(head) ? head : null };
  const loose = await read(workspace, `.git/refs/heads/${branch}`);
  const packed = loose ?? packedHash((await read(workspace, ".git/packed-refs")) ?? "", `refs/heads/${branch}`);
  return { branch, commit: packed !== null && HASH.test(packed) ? packed : null };
}

function packedHash(text: string, name: string): string | null {
  const line = text.split("\n").find((each) => each.endsWith(` ${name}`));
  return line?.slice(0, line.indexOf(" ")) ?? null;
}

/** Reads a small file of the workspace without white space at its ends; null if there is none. */
async function read(workspace: string, path: string): Promise<string | null> {
  return (await readInside(workspace, path, MAX_BYTES))?.toString().trim() ?? null;
}
