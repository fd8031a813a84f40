import type { PathMatches } from "../../../generated/gateway/types.ts";
import { BoundedMap } from "../../core/util/bounded-map.ts";
import { PathIndex } from "./path-index.ts";

/** An index is used this many times as long as it took to build. */
const REUSE_FACTOR = 20;
/** Maximum time for which an index is used, in ms. */
const MAX_REUSE_MS = 10_000;
/** Number of paths below which each search lists them again. */
const FEW_PATHS = 500;
/** Maximum number of indexes that are kept. */
const MAX_KEPT_INDEXES = 8;

/** Searches lists of paths. Keeps the index of a long list for some seconds, because clients search again with each key. */
export class PathSearch {
  readonly #indexes = new BoundedMap<string, Promise<PathIndex>>(MAX_KEPT_INDEXES);

  /** @param key identifies the result of `list` */
  async find(key: string, query: string, list: () => Promise<readonly string[]>): Promise<PathMatches> {
    return (await (this.#indexes.use(key) ?? this.#build(key, list))).find(query);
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
