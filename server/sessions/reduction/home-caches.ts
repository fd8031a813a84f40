import { readdir, rename } from "node:fs/promises";
import { join } from "node:path";
import { removeTreeInside } from "../../files/workspace/workspace.ts";
import { withEntry } from "../../files/workspace/workspace-path.ts";
import { nullIfUnreadable } from "./rebuildable.ts";

const MAVEN = ".m2/repository";
/** Folders that their tools fill again by themselves. Others in `.cache`, such as the browsers of Playwright, need a command. */
const CACHES = [
  ..."ccache composer go-build golangci-lint gopls node-gyp pip pre-commit sccache typescript uv"
    .split(" ")
    .map((name) => `.cache/${name}`),
  ...[".cache/npm/_cacache", ".npm/_cacache", ".gradle/caches", ".gradle/wrapper/dists", ".m2/wrapper", MAVEN],
];
const TRASH = ".diminuendo-trash";

/** Returns the caches that the home of a session has. */
export async function homeCaches(home: string): Promise<string[]> {
  const isCache = (path: string) =>
    withEntry(home, path, { follows: "none" }, async ({ location, facts }) => {
      if (!facts?.isDirectory()) return false;
      // No registry has what `mvn install` has put there.
      const entries = path === MAVEN ? await readdir(location, { recursive: true, withFileTypes: true }) : [];
      return !entries.some(({ name }) => name === "maven-metadata-local.xml");
    }).catch(nullIfUnreadable);
  const names = (await readdir(home).catch(nullIfUnreadable)) ?? [];
  const found: string[] = [];
  for (const path of [TRASH, ...CACHES]) if (names.includes(path.split("/")[0] ?? "") && (await isCache(path))) found.push(path);
  return found;
}

/** Leaves no part of a cache in its place, also if the gateway is killed. */
export async function removeHomeCaches(home: string, signal: AbortSignal): Promise<void> {
  for (const path of await homeCaches(home)) {
    signal.throwIfAborted();
    await withEntry(home, path, { follows: "none" }, ({ location }) => rename(location, join(home, TRASH))).catch(nullIfUnreadable);
    await removeTreeInside(home, TRASH);
  }
}
