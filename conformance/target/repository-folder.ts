import { execFile } from "node:child_process";
import { mkdir, mkdtemp, realpath, writeFile } from "node:fs/promises";
import { devNull } from "node:os";
import { promisify } from "node:util";
import { LACKS } from "./running/offer.ts";
import { MissingPrerequisite, type TargetServers } from "./target.ts";

/** Creates a repository that the gateway permits, and returns its path. It is removed with the target. @throws MissingPrerequisite */
export async function createFolder({ servers }: { servers: TargetServers }): Promise<string> {
  const root = servers.names["repositoryRoot"];
  if (root === undefined) throw new MissingPrerequisite(LACKS.ownServer);
  const path = await realpath(await mkdtemp(`${root}/`));
  await createRepository(path);
  return path;
}

/** Commits a file and a test that it passes. @throws MissingPrerequisite */
async function createRepository(cwd: string): Promise<void> {
  await mkdir(`${cwd}/tests`);
  await writeFile(`${cwd}/value`, "one");
  await writeFile(`${cwd}/tests/value.sh`, "grep -q one value");
  const env = { PATH: process.env["PATH"], GIT_CONFIG_SYSTEM: devNull };
  const identity = ["-c", "user.name=Conformance", "-c", "user.email=conformance@example.com"];
  for (const command of [["init"], ["add", "."], ["commit", "-m", "Add a value"]]) {
    await promisify(execFile)("git", [...identity, ...command], { cwd, env }).catch((error: NodeJS.ErrnoException) => {
      throw error.code === "ENOENT" ? new MissingPrerequisite("The program git.") : error;
    });
  }
}
