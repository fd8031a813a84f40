import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { onPath } from "../../test/find-programs.ts";

/** Path of git itself. Its commands are not recorded. */
export const GIT = onPath("git");

/** Recorder of the git commands of a gateway. */
export interface GitLog {
  /** Value of `PATH` for the gateway. */
  readonly PATH: string;
  /** Returns the commands that start while a load runs. */
  commandsOf(load: () => Promise<unknown>): Promise<string[]>;
}

/** Writes a script `git` into a folder, which records each command before it runs it. */
export async function recordGit(folder: string): Promise<GitLog> {
  const log = join(folder, "log");
  await writeFile(join(folder, "git"), `#!/bin/sh\nprintf '%.200s\\0' "$*" >>'${log}'\nexec '${GIT}' "$@"\n`, { mode: 0o755 });
  return {
    PATH: `${folder}:${process.env["PATH"]}`,
    async commandsOf(load) {
      await writeFile(log, "");
      await load();
      return (await readFile(log, "utf8")).split("\0").slice(0, -1);
    },
  };
}
