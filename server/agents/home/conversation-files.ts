import { readdir } from "node:fs/promises";
import { posix } from "node:path";
import { writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { nullIfOutside, openInside, withFolder } from "../../files/workspace/workspace-path.ts";
import { KNOWN_HOMES } from "../known-agents.ts";

/** Limits of the copy for a fork. Beyond them, the fork receives the conversation as text. */
const MAX_ENTRIES = 2_000;
const MAX_BYTES = 256 * 1024 ** 2;

/**
 * Copies the conversations of known agents from a session's home to that of its fork, where the agent can then fork them. Skips symlinks.
 *
 * @throws Error if they exceed the limits
 */
export async function copyConversations(from: string, to: string): Promise<void> {
  const left = { entries: MAX_ENTRIES, bytes: MAX_BYTES };
  const folders = KNOWN_HOMES.flatMap(({ conversations }) => conversations ?? []);
  for (const folder of folders) {
    // A symlink could lead to other files of the home, such as a personal key.
    const entries = await withFolder(from, folder, {}, async ({ location }, real) =>
      real === folder ? readdir(location, { withFileTypes: true }) : null,
    ).catch(nullIfOutside);
    for (const entry of entries ?? []) {
      if (--left.entries < 0) throw tooLarge();
      const path = posix.join(folder, entry.name);
      if (entry.isDirectory()) folders.push(path);
      else left.bytes -= await copyFile(from, to, path, left.bytes);
    }
  }
}

/** Returns the number of bytes. */
async function copyFile(from: string, to: string, path: string, maxBytes: number): Promise<number> {
  const file = await openInside(from, path, { follows: "none" }).catch(nullIfOutside);
  if (file === null) return 0;
  try {
    if (file.size > maxBytes) throw tooLarge();
    await writeWorkspaceFile(to, path, await file.read(maxBytes), 0o600);
    return file.size;
  } finally {
    await file.close();
  }
}

function tooLarge(): Error {
  return new Error(`The agent's conversations exceed ${MAX_ENTRIES} files or ${MAX_BYTES} bytes.`);
}
