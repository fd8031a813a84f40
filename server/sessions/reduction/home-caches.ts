import { readdir, rename } from "node:fs/promises";
import { join } from "node:path";
import { WORKSPACE_CACHE } from "../../agents/home/package-caches.ts";
import { entriesBelow } from "../../core/util/files.ts";
import { removeTreeInside } from "../../files/workspace/workspace.ts";
import { withEntry } from "../../files/workspace/workspace-path.ts";
import { nullIfUnreadable } from "./rebuildable.ts";

const MAVEN = ".m2/repository";
/** Folders that their tools fill again by themselves. Others in `.cache`, such as the browsers of Playwright, need a command. */
const CACHES = [
  ..."bun ccache composer corepack/v1 go go-build golangci-lint gopls node-gyp npm pip pnpm pre-commit sccache typescript uv yarn"
    .split(" ")
    .map((name) => `.cache/${name}`),
  ...[".cache/yarn-berry/cache", ".cache/yarn-berry/metadata"],
  ...[".cargo/registry", ".cargo/git", ".npm/_cacache", ".gradle/caches", ".gradle/wrapper/dists", ".m2/wrapper", MAVEN],
];
const TRASH = ".diminuendo-trash";

/** Returns the caches that the home of a session has. */
export async function homeCaches(home: string): Promise<string[]> {
  const isCache = (path: string) =>
    withEntry(home, path, { follows: "none" }, async ({ location, facts }) => {
      if (!facts?.isDirectory()) return false;
      // No registry has what `mvn install` has put there.
      const entries = path === MAVEN ? await entriesBelow(location) : [];
      return !entries.some(({ name }) => name === "maven-metadata-local.xml");
    }).catch(nullIfUnreadable);
  const names = (await readdir(home).catch(nullIfUnreadable)) ?? [];
  const found: string[] = [];
  for (const path of [TRASH, ...CACHES]) if (names.includes(path.split("/")[0] ?? "") && (await isCache(path))) found.push(path);
  return found;
}

/** Removes the caches in a clone. Leaves no part of one in its place. */
export async function removeWorkspaceCache(workspace: string): Promise<void> {
  await removeTreeInside(workspace, WORKSPACE_CACHE + TRASH);
  await withEntry(workspace, WORKSPACE_CACHE, { follows: "none" }, ({ location }) => rename(location, location + TRASH)).catch(
    nullIfUnreadable,
  );
  await removeTreeInside(workspace, WORKSPACE_CACHE + TRASH);
}

/** Leaves no part of a cache in its place, also if the gateway is killed. */
export async function removeHomeCaches(home: string, signal: AbortSignal): Promise<void> {
  for (const path of await homeCaches(home)) {
    signal.throwIfAborted();
    await withEntry(home, path, { follows: "none" }, ({ location }) => rename(location, join(home, TRASH))).catch(nullIfUnreadable);
    await removeTreeInside(home, TRASH);
  }
}
