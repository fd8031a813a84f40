import { randomUUID } from "node:crypto";
import { readdir } from "node:fs/promises";
import { expect, test } from "vitest";
import { folderWith } from "../../agents/home/testing/folder-with.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeScratchSessions, scratchSessionId } from "./scratch-sessions.ts";

test("the folder of a check is removed once nothing can use it, and that of a session stays", async () => {
  const [check, session] = [scratchSessionId(), randomUUID()];
  const layout = new Layout(await folderWith({ [`sessions/${check}/home/token`]: "", [`sessions/${session}/home/token`]: "" }));
  await removeScratchSessions(layout, Date.now());
  expect(await readdir(layout.sessions)).toHaveLength(2);
  await removeScratchSessions(layout, Date.now() + 86_400_000);
  expect(await readdir(layout.sessions)).toEqual([session]);
});
