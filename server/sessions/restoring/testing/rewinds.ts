import { execFileSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import type { FileChanged, TurnComplete } from "../../../../generated/gateway/types.ts";
import { entriesBelow } from "../../../core/util/files.ts";
import type { Work } from "../../../files/workspace/testing/work.ts";
import { fileSystemTime } from "../../../files/workspace/versions/earlier-state.ts";

/** Runs a turn with a shell command. Returns its ID, and its changes as `path change earlier`. */
export async function run(work: Work, command: string): Promise<{ turnId: string; changes: string[] }> {
  // A file from the tick of the clock in which a turn starts counts as one of that turn.
  const now = Date.now();
  await expect.poll(() => fileSystemTime(work.gateway.dataDir), { interval: 2 }).toBeGreaterThan(now);
  await work.turn(async () => execFileSync("sh", ["-ec", command], { cwd: work.at("") }));
  const events = work.client.eventsOf(work.sessionId);
  const { turnId } = events.findLast(({ type }) => type === "turn_complete") as TurnComplete;
  const changed = events.filter((event): event is FileChanged => event.type === "file_changed" && event.turnId === turnId);
  return { turnId, changes: changed.map(({ path, change, earlier = "" }) => `${path} ${change} ${earlier}`.trim()).sort() };
}

/** Rewinds to the start of a turn. Returns the paths that were left alone. */
export async function rewind(
  { client, sessionId }: Pick<Work, "client" | "sessionId">,
  { turnId }: { turnId: string },
): Promise<readonly string[]> {
  await client.request({ type: "rewind_session", sessionId, turnId }, "ack");
  const { filesLeft = 0, pathsLeft = [] } = await client.next("session_rewound");
  expect(filesLeft).toBe(pathsLeft.length);
  return pathsLeft;
}

/** Returns the regular files of the workspace with their contents. */
export async function filesOf(work: Work): Promise<Record<string, string>> {
  const root = join(work.at(""), ".");
  const entries = await entriesBelow(root);
  const paths = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(
    await Promise.all(paths.map(async (path) => [path.slice(root.length + 1), (await readFile(path, "utf8")).trim()])),
  );
}
