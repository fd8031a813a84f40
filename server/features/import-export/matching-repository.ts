import type { RepositoryFields } from "../repositories/origins/repository-store.ts";
import type { Checkout } from "./archive/session-source.ts";

/**
 * Finds the registered repository in which an agent has worked: the innermost folder around its own, else the one at its remote, else the
 * only one with the name of its folder. Pure.
 */
export function matchingRepository<Repository extends Pick<RepositoryFields, "kind" | "name" | "location">>(
  all: readonly Repository[],
  { folder, remote }: Pick<Checkout, "folder" | "remote">,
): Repository | undefined {
  const path = withSlashes(folder).split("/.claude/worktrees/", 1)[0] ?? "";
  const around = all.filter(({ kind, location }) => kind === "folder" && `${path}/`.startsWith(`${withSlashes(location)}/`));
  const [innermost] = around.sort((a, b) => b.location.length - a.location.length);
  const atRemote = all.find(({ location }) => hostAndPath(location) === hostAndPath(remote));
  // A server other than the remote has another repository, whatever its name.
  const candidates = all.filter(({ kind }) => remote === "" || kind === "folder");
  const named = candidates.filter(({ name, location }) => [name, location].map(lastSegment).includes(lastSegment(path)));
  return innermost ?? atRemote ?? (named.length === 1 ? named[0] : undefined);
}

function withSlashes(path: string): string {
  return path.replaceAll("\\", "/");
}

/** Reduces a URL for HTTPS or SSH to its host and path. */
function hostAndPath(url: string): string {
  return url
    .toLowerCase()
    .replace(/^(\w+:\/\/)?([^@/]*@)?/, "")
    .replace(/:(\d+\/)?/, "/")
    .replace(/(\.git)?\/?$/, "");
}

function lastSegment(location: string): string | undefined {
  return hostAndPath(withSlashes(location)).split("/").at(-1);
}
