import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { openTestSessions } from "../../testing/test-sessions.ts";
import { ForkedFiles } from "./forked-files.ts";

test("a copy from before a change has the earlier content, also if files were placed after the change", async () => {
  const { session, agents, storage, accept } = await openTestSessions();
  const { layout } = storage;
  const workspace = layout.workspace(session.record.id);
  await mkdir(workspace, { recursive: true });
  await writeFile(join(workspace, "a.txt"), "original");
  (await accept()).begin();
  const turn = await agents.next();
  await writeFile(join(workspace, "a.txt"), "changed");
  turn.complete();
  while (session.state.active !== null) await new Promise(setImmediate);
  await writeFile(join(workspace, "b.txt"), "placed");
  await session.workspace.filesPlaced("");
  const files = await ForkedFiles.read(layout, session.record, "copy", { files: [], kept: new Set() });
  await files.copyVersions();
  await files.write(files.paths);
  const read = (path: string) => readFile(join(layout.workspace("copy"), path), "utf8");
  expect([await read("a.txt"), await read("b.txt")]).toEqual(["original", "placed"]);
});
