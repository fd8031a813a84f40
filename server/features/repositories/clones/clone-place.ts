import type { Sandbox } from "../../../agents/process/sandbox.ts";
import { Git } from "../../../sessions/git/git.ts";

/** A repository that is being cloned, in which no agent has worked yet. */
export interface ClonePlace {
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

/** Returns git for a repository that is being cloned. It runs no hooks, and never finds a repository above it. */
export function gitIn({ sandbox, root, environment }: ClonePlace): Git {
  const settings = "'core.hooksPath=/dev/null' 'core.fsmonitor=false' 'gc.auto=0' 'maintenance.auto=false' 'checkout.workers=2'";
  return new Git(sandbox, root, { ...environment, GIT_CONFIG_PARAMETERS: settings, GIT_DIR: `${root}/.git`, GIT_WORK_TREE: root });
}

/** Whether git reaches a URL through the proxy. The gateway follows no other URL that a repository names. */
export async function isProxied(place: ClonePlace, url: string): Promise<boolean> {
  const used = await gitIn(place).text(["ls-remote", "--get-url", "--", url], { signal: place.signal });
  const origin = `http://127.0.0.1:${place.proxyPort}/`;
  return place.proxyPort !== undefined && used.startsWith(origin);
}
