import type { Sandbox } from "../../../agents/process/sandbox.ts";
import { copyObjects } from "../../../sessions/git/copy-objects.ts";
import { Git, NO_HOOKS } from "../../../sessions/git/git.ts";
import { folderGit } from "../origins/folder-git.ts";

/** A repository that is being cloned, in which no agent has worked yet. */
export interface CloneTarget {
  readonly sandbox: Pick<Sandbox, "start">;
  /** Absolute path of its working files. */
  readonly root: string;
  /** The user's folder that it comes from; null if it comes from a server. */
  readonly folder: string | null;
  /** URL of its server; null if it comes from a folder, or if the server is not available. */
  readonly url: string | null;
  /** Variables by which git finds the proxy. */
  readonly environment: Readonly<Record<string, string>>;
  /** Port of the proxy; undefined if there is none. */
  readonly proxyPort: number | undefined;
  readonly signal: AbortSignal;
}

/** In the form of `GIT_CONFIG_PARAMETERS`, because the variables of the proxy use `GIT_CONFIG_COUNT`. */
const CLONE_GIT_SETTINGS = [...NO_HOOKS, ["gc.auto", "0"], ["maintenance.auto", "false"], ["checkout.workers", "2"]]
  .map(([key, value]) => `'${key}=${value}'`)
  .join(" ");

/** Returns git for a repository that is being cloned. It runs no hooks, and never finds a repository above it. */
export function gitIn({ sandbox, root, environment }: CloneTarget): Git {
  return new Git(sandbox, root, {
    ...environment,
    GIT_CONFIG_PARAMETERS: CLONE_GIT_SETTINGS,
    GIT_DIR: `${root}/.git`,
    GIT_WORK_TREE: root,
  });
}

/** Copies objects from a user's folder, to which the sandbox has no access. @param revisions arguments of `git rev-list` */
export async function copyFromFolder(folder: string, place: CloneTarget, revisions: readonly string[]): Promise<void> {
  const [to, { signal }] = [gitIn(place), place];
  const receive = (pack: AsyncIterable<Uint8Array>) => to.bytes(["index-pack", "--stdin"], { input: pack, signal });
  await copyObjects({ from: folderGit(folder), to, revisions, receive, signal });
}

/** Whether git reaches a URL through the proxy. The gateway follows no other URL that a repository names. */
export async function isProxied(place: CloneTarget, url: string): Promise<boolean> {
  const used = await gitIn(place).text(["ls-remote", "--get-url", "--", url], { signal: place.signal });
  const origin = `http://127.0.0.1:${place.proxyPort}/`;
  return place.proxyPort !== undefined && used.startsWith(origin);
}
