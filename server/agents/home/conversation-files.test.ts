import { mkdir, readdir, symlink } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { copyConversations } from "./conversation-files.ts";
import { folderWith } from "./testing/folder-with.ts";

test("a fork receives conversations, but nothing that a link leads to", async () => {
  const [from, to] = await Promise.all([folderWith({ ".codex/sessions/a/one": "", ".codex/auth.json": "key" }), folderWith()]);
  await mkdir(join(from, ".claude"));
  await symlink("../.codex", join(from, ".claude/projects"));
  await symlink("../auth.json", join(from, ".codex/sessions/link"));
  await copyConversations(from, to);
  expect((await readdir(to, { recursive: true })).sort()).toEqual([
    ".codex",
    ".codex/sessions",
    ".codex/sessions/a",
    ".codex/sessions/a/one",
  ]);
});
