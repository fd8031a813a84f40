import { randomUUID } from "node:crypto";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { openInside, resolveInside } from "../../../files/workspace/workspace-path.ts";
import { gitFailure, runGit } from "../../../sessions/git/run-git.ts";

/** Prefix of the line by which `git push --porcelain` reports a branch that has the commit already. */
const UP_TO_DATE = "=\t";

export interface PushOptions {
  readonly workspace: string;
  /** Folder for temporary files. */
  readonly temporary: string;
  readonly url: string;
  /** Variables by which git finds the proxy. */
  readonly environment: Readonly<Record<string, string>>;
  readonly commit: string;
  /** Name of the branch at GitHub. */
  readonly branch: string;
  /** Whether only a branch that does not exist yet may be written. */
  readonly onlyNew: boolean;
  readonly signal: AbortSignal;
}

/**
 * Pushes a commit of a workspace. Only the objects of its repository are used: its configuration and hooks could run programs in the gateway.
 *
 * @returns false if `onlyNew` is set and GitHub has not created the branch
 * @throws GatewayError INVALID_STATE
 */
export async function push({ workspace, temporary, url, environment, commit, branch, onlyNew, signal }: PushOptions): Promise<boolean> {
  const objects = await resolveInside(workspace, ".git/objects");
  const borrowed = await openInside(workspace, ".git/objects/info/alternates");
  await borrowed?.close();
  // Objects elsewhere could be those of another session.
  if (objects === null || borrowed !== null) throw new GatewayError("INVALID_STATE", "The repository of the workspace is incomplete.");
  const folder = join(temporary, `push-${randomUUID()}`);
  try {
    await mkdir(folder, { recursive: true });
    await runGit(["init", "--quiet", "--bare", "--template=", folder], { cwd: temporary, environment, signal });
    await mkdir(join(folder, "objects", "info"), { recursive: true });
    await writeFile(join(folder, "objects", "info", "alternates"), `${objects}\n`);
    const ref = `refs/heads/${branch}`;
    // A lease without a value holds only while the branch does not exist, so nobody can create it between a check and the push.
    const lease = onlyNew ? [`--force-with-lease=${ref}:`] : [];
    const { exitCode, lines } = await runGit(["push", "--porcelain", ...lease, "--", url, `${commit}:${ref}`], {
      cwd: folder,
      environment,
      signal,
    });
    if (onlyNew) return exitCode === 0 && !lines.some((line) => line.startsWith(UP_TO_DATE));
    if (exitCode === 0) return true;
    const isBehind = lines.some((line) => /non-fast-forward|fetch first/.test(line));
    const advice = `The branch ${branch} has other commits at GitHub. Ask the agent to merge them.`;
    throw new GatewayError("INVALID_STATE", isBehind ? advice : gitFailure("The branch cannot be pushed.", lines));
  } finally {
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
