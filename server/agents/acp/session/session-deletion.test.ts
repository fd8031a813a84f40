import { mkdir, readdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { NoSandbox } from "../../process/no-sandbox.ts";
import { NO_LAUNCH_SETTINGS } from "../../runtime/agent-runtime.ts";
import { removeProjectFiles, runDeleteCommand } from "./session-deletion.ts";

const SCRIPT = 'case "$*" in "delete known") ;; "delete gone") echo "No such session" >&2; exit 1 ;; *) exit 3 ;; esac';

const FOLDERS = { homeVariable: "AGENT_HOME", parents: ["missing", "projects"], marker: "root", idLength: 3 };
const FILES = {
  "own/root": "/data/one/workspace\n",
  "own/chats/chat-old.jsonl": "",
  "own/chats/chat-new.jsonl": "",
  "own/old-1/plan.md": "",
  "other/root": "/data/one-more/workspace",
  "other/chat-old.jsonl": "",
  "unmarked/chat-old.jsonl": "",
};
const OTHERS = ["other/root", "other/chat-old.jsonl", "unmarked/chat-old.jsonl"];
const WITHOUT_COPIES = ["own/root", "own/chats/chat-new.jsonl", ...OTHERS];

test("the command replaces the entry's subcommand, and fails unless the session is gone", async () => {
  const context = { sandbox: new NoSandbox(), workspace: await temporaryFolder(), signal: new AbortController().signal, environment: {} };
  const remove = (id: string) =>
    runDeleteCommand(
      { runtime: "acp", command: "/bin/sh", args: ["-c", SCRIPT, "agent", "acp", "--port=0"] },
      { replaces: "acp", args: ["delete"], notFoundMessage: "No such session" },
      id,
      { ...context, launchSettings: NO_LAUNCH_SETTINGS },
    );
  await remove("known");
  await remove("gone");
  await expect(remove("locked")).rejects.toThrow("exited with code 3");
});

test.each([
  ["a deletion removes the folder of the workspace", { id: "one", isDeleted: true }, OTHERS],
  ["a rewind removes only the files of the copies", { id: "one", isDeleted: false }, WITHOUT_COPIES],
  [
    "a deletion keeps the other conversations of a user's project",
    { id: "two", isDeleted: true, project: "/data/one/workspace" },
    WITHOUT_COPIES,
  ],
])("%s", async (_, session, kept) => {
  const home = await temporaryFolder();
  const projects = join(home, "projects");
  for (const [path, content] of Object.entries(FILES)) {
    await mkdir(dirname(join(projects, path)), { recursive: true });
    await writeFile(join(projects, path), content);
  }
  await removeProjectFiles(FOLDERS, { HOME: join(home, "unused"), AGENT_HOME: home }, { ids: ["old-1"], session });
  const left = await readdir(projects, { recursive: true });
  expect(Object.keys(FILES).filter((path) => left.includes(path))).toEqual(kept);
});
