import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { FileChanged } from "../../../../generated/gateway/types.ts";
import { BaselinePack } from "../../../files/workspace/versions/baseline-pack.ts";
import { versionBlobs } from "../../git/checkpoint-files.ts";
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

const CHANGE = { type: "file_changed", sessionId: "original", seq: 1, ts: 1, turnId: "turn", iteration: 1 } as const;

test("a copy has its own content of edits, their baselines, linked files and unreported files", async () => {
  const { session, storage } = await openTestSessions();
  const { layout } = storage;
  const keep = (text: string) => versionBlobs(layout, session.record.id).keepBytes(Buffer.from(text));
  const [edit, baseline, linked, unreported] = await Promise.all([keep("edit"), keep("baseline"), keep("linked"), keep("unreported")]);
  const entry = { ...unreported, offset: null, iteration: 0, deleted: false, stamp: null };
  await new BaselinePack(layout, session.record.id).writeIndex([["b.txt", entry]]);
  const edited: FileChanged = { ...CHANGE, ...edit, path: "a.txt", change: "modified", baseline };
  const files = await ForkedFiles.read(layout, session.record, "copy", { files: [edited], kept: new Set([linked.hash]) });
  await files.copyVersions();
  const contents = [edit, baseline, linked, unreported].map(({ hash }) => readFile(layout.blob("copy", hash), "utf8"));
  expect(await Promise.all(contents)).toEqual(["edit", "baseline", "linked", "unreported"]);
});

test("a copy has the files of a folder that has replaced a file", async () => {
  const { session, storage } = await openTestSessions();
  const { layout } = storage;
  const content = await versionBlobs(layout, session.record.id).keepBytes(Buffer.from("inner"));
  await mkdir(layout.workspace("copy"), { recursive: true });
  await writeFile(join(layout.workspace("copy"), "a"), "from a checkpoint");
  const changes: FileChanged[] = [
    { ...CHANGE, ...content, path: "a/b", change: "created" },
    { ...CHANGE, ...content, path: "a", change: "deleted" },
  ];
  const files = await ForkedFiles.read(layout, session.record, "copy", { files: changes, kept: new Set() });
  await files.write(files.paths);
  expect(await readFile(join(layout.workspace("copy"), "a/b"), "utf8")).toBe("inner");
});
