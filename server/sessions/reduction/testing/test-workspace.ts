import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";

/** Script that lists everything outside of `.git` with its type, permissions and content. */
export const FILES = `find . -name .git -prune -o -type f -printf '%p %m ' -exec cksum {} ';' -o -printf '%p %y %m %l\\n' | sort`;

/** Creates the workspace of the session `a`. */
export async function testWorkspace() {
  const layout = new Layout(await temporaryFolder());
  mkdirSync(`${layout.workspace("a")}/.git`, { recursive: true });
  const env = { PATH: process.env["PATH"], HOME: layout.root, GIT_AUTHOR_NAME: "A", GIT_COMMITTER_NAME: "A", EMAIL: "a@example.com" };
  const sh = (script: string) =>
    execFileSync("sh", ["-ec", script], { cwd: layout.workspace("a"), env, encoding: "latin1", stdio: "pipe" });
  return { layout, sh };
}
