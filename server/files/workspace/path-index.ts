import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { PathMatches } from "../../../generated/gateway/types.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";

interface IndexedPath {
  readonly path: string;
  /** The path as it is compared. */
  readonly key: string;
  /** Index of the last name in `key`. */
  readonly nameAt: number;
  /** Orders entries that match equally well: shallow ones first, then those without a leading dot. */
  readonly order: number;
}

/** Distance between the scores of two ranks; larger than any `order`. */
const RANK_STEP = 10_000;
/** Number of paths that are handled without reading the clock. */
const BATCH_PATHS = 256;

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
