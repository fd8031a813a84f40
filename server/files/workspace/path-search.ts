import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { LRUCache } from "lru-cache";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { PathMatches } from "../../../generated/gateway/types.ts";
import { OpenFolder } from "../../core/util/open-folder.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";
import { IgnoredFolders } from "./ignored-folders.ts";
import { isWithin, nullIfMissing, withFolder } from "./workspace-path.ts";

/** An index is used this many times as long as it took to build. */
const REUSE_FACTOR = 20;
/** Maximum time for which an index is used, in ms. */
const MAX_REUSE_MS = 10_000;
/** Number of paths below which each search lists them again. */
const FEW_PATHS = 500;
/** Maximum number of indexes that are kept. */
const MAX_KEPT_INDEXES = 8;

/** Distance between the scores of two ranks; larger than any `order`. */
const RANK_STEP = 10_000;
/** Number of paths that are handled without reading the clock. */
const BATCH_PATHS = 256;

/** Number of folders that are read concurrently. */
const CONCURRENT_FOLDERS = 16;

/** Searches lists of paths. Keeps the index of a long list for some seconds, because clients search again with each key. */
export class PathSearch {
  readonly #indexes = new LRUCache<string, Promise<PathIndex>>({ max: MAX_KEPT_INDEXES });

  /** @param key identifies the result of `list` */
  async find(key: string, query: string, list: () => Promise<readonly string[]>): Promise<PathMatches> {
    return (await (this.#indexes.get(key) ?? this.#build(key, list))).find(query);
  }

  #build(key: string, list: () => Promise<readonly string[]>): Promise<PathIndex> {
    const startedAt = performance.now();
    const index = list().then((paths) => PathIndex.of(paths));
    const forget = () => {
      if (this.#indexes.get(key) === index) this.#indexes.delete(key);
    };
    this.#indexes.set(key, index);
    index.then(({ size }) => {
      if (size < FEW_PATHS) forget();
      else setTimeout(forget, Math.min(MAX_REUSE_MS, (performance.now() - startedAt) * REUSE_FACTOR)).unref();
    }, forget);
    return index;
  }
}

interface IndexedPath {
  readonly path: string;
  /** The path as it is compared. */
  readonly key: string;
  /** Index of the last name in `key`. */
  readonly nameAt: number;
  /** Orders entries that match equally well: shallow ones first, then those without a leading dot. */
  readonly order: number;
}

/** Paths of files, and of the folders that contain them, for a search by parts of a path. Lets other work run meanwhile. */
export class PathIndex {
  readonly #entries: readonly IndexedPath[];

  private constructor(entries: readonly IndexedPath[]) {
    this.#entries = entries;
  }

  /** @param paths relative paths; those of folders end with `/`. Only the first `searchedPaths` count, with their folders */
  static async of(paths: readonly string[]): Promise<PathIndex> {
    const entries: IndexedPath[] = [];
    const known = new Set<string>();
    for (const listed of paths) {
      if (known.size > LIMITS.searchedPaths) break;
      for (let path = listed; path !== "" && !known.has(path); path = path.slice(0, nameIndex(path))) {
        if (known.size % BATCH_PATHS === 0) await yieldIfBusy();
        known.add(path);
        const key = fold(path);
        const nameAt = nameIndex(key);
        let depth = 0;
        for (let at = 0; at < nameAt; at = key.indexOf("/", at) + 1) depth++;
        entries.push({ path, key, nameAt, order: 2 * depth + (key[nameAt] === "." ? 1 : 0) });
      }
    }
    return new PathIndex(entries);
  }

  get size(): number {
    return this.#entries.length;
  }

  async find(query: string): Promise<PathMatches> {
    const wanted = fold(query).replace(/^\.?\//, "");
    const best: { readonly score: number; readonly entry: IndexedPath }[] = [];
    let count = 0;
    for (const entry of this.#entries) {
      if (count++ % BATCH_PATHS === 0) await yieldIfBusy();
      const rank = matchRank(entry, wanted);
      if (rank === null) continue;
      const score = rank * RANK_STEP + entry.order;
      let at = best.length;
      for (let other = best[at - 1]; other !== undefined; other = best[--at - 1]) {
        if (other.score < score || (other.score === score && other.entry.key <= entry.key)) break;
      }
      if (at === LIMITS.pathMatches) continue;
      best.splice(at, 0, { score, entry });
      if (best.length > LIMITS.pathMatches) best.pop();
    }
    return { paths: best.map(({ entry }) => entry.path), ...(this.size > LIMITS.searchedPaths && { incomplete: true }) };
  }
}

/** Returns how well an entry matches, 0 for the best; null if it does not. */
function matchRank({ key, nameAt }: IndexedPath, query: string): number | null {
  if (!hasInOrder(key, query, 0)) return null;
  if (key === query) return 0;
  if (key.startsWith(query, nameAt) || (query.includes("/") && key.startsWith(query))) {
    const isWholeName = query !== "" && [undefined, ".", "/"].includes(key[nameAt + query.length]) && !query.includes("/");
    return isWholeName ? 1 : 2;
  }
  if (key.includes(query, nameAt)) return 3;
  if (key.includes(query)) return 4;
  return hasInOrder(key, query, nameAt) ? 5 : 6;
}

function hasInOrder(text: string, characters: string, from: number): boolean {
  let next = from;
  for (let index = 0; index < characters.length; index++) {
    next = text.indexOf(characters.charAt(index), next) + 1;
    if (next === 0) return false;
  }
  return true;
}

function nameIndex(path: string): number {
  return path.length < 2 ? 0 : path.lastIndexOf("/", path.length - 2) + 1;
}

/** Names that were written on macOS may have their accents as separate characters. */
function fold(text: string): string {
  return (/[^ -~]/.test(text) ? text.normalize() : text).toLowerCase();
}

/**
 * Lists the paths in a workspace, shallow ones first, without ignored folders. Paths of folders end with `/`. Reads no metadata, follows no
 * symlinks, and stops once there are more than `searchedPaths`.
 *
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE if the workspace was replaced by a symlink
 */
export async function listPaths(workspace: string): Promise<string[]> {
  const ignored = new IgnoredFolders(workspace, []);
  const paths: string[] = [];
  const folders: string[] = [];
  const addEntries = async (folder: OpenFolder, at: string) => {
    const children = await readdir(folder.location, { withFileTypes: true });
    ignored.noteListing(at, children);
    for (const child of children) {
      if (paths.length > LIMITS.searchedPaths) return;
      const path = at === "" ? child.name : `${at}/${child.name}`;
      if (!child.isDirectory()) paths.push(path);
      else if (!(await ignored.has(path))) {
        paths.push(`${path}/`);
        folders.push(path);
      }
    }
  };
  await withFolder(workspace, "", {}, async (root) => {
    const addFolder = async (path: string) => {
      const folder = await OpenFolder.openUnlessLink(join(root.path, path));
      await folder.use(async () => isWithin(root.path, folder.path) && addEntries(folder, path));
    };
    await addEntries(root, "");
    while (folders.length > 0 && paths.length <= LIMITS.searchedPaths) {
      await Promise.all(folders.splice(0, CONCURRENT_FOLDERS).map((path) => addFolder(path).catch(nullIfMissing)));
    }
  });
  return paths;
}
