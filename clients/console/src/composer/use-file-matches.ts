import { useLayoutEffect, useState } from "preact/hooks";
import type { FindFiles } from "./find-files.ts";

/** Result of a search for files. */
export interface FileMatches {
  readonly query: string | null;
  readonly paths: readonly string[];
  /** Explains missing paths; null if there is nothing to explain. */
  readonly note: string | null;
  readonly hasFailed?: boolean;
}

const NONE: FileMatches = { query: null, paths: [], note: null };
/** Time without a key after which the search begins, in ms. */
const PAUSE_MS = 50;

/** Returns the files for a query. Until they are known, it returns those of the query before. */
export function useFileMatches(find: FindFiles | undefined, query: string | null): FileMatches {
  const [matches, setMatches] = useState(NONE);
  useLayoutEffect(() => {
    if (find === undefined || query === null) return setMatches(NONE);
    const search = new AbortController();
    const timer = setTimeout(async () => {
      const found = await matchesOf(find, query, search.signal);
      if (!search.signal.aborted) setMatches(found);
    }, PAUSE_MS);
    return () => {
      clearTimeout(timer);
      search.abort();
    };
  }, [query]);
  return query === null ? NONE : matches;
}

async function matchesOf(find: FindFiles, query: string, signal: AbortSignal): Promise<FileMatches> {
  try {
    const found = await find(query, signal);
    if (found === null) return { ...NONE, query };
    // A folder that was chosen lists its content.
    const paths = found.paths.filter((path) => path !== query || !path.endsWith("/"));
    return {
      query,
      paths,
      note: found.incomplete ? "There are too many files to search all of them." : paths.length === 0 ? "No file matches." : null,
    };
  } catch (error) {
    return { query, paths: [], note: `Files cannot be searched. ${(error as Error).message}`, hasFailed: true };
  }
}
