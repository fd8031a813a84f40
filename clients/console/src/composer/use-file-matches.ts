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

const NO_FILE_MATCHES: FileMatches = { query: null, paths: [], note: null };
/** Time without a key after which the search begins, in ms. */
const FILE_SEARCH_DELAY_MS = 50;

/** Returns the files for a query. Until they are known, it returns those of the query before. */
export function useFileMatches(find: FindFiles | undefined, query: string | null): FileMatches {
  const [matches, setMatches] = useState(NO_FILE_MATCHES);
  useLayoutEffect(() => {
    if (find === undefined || query === null) return setMatches(NO_FILE_MATCHES);
    const search = new AbortController();
    const timer = setTimeout(async () => {
      const found = await findFileMatches(find, query, search.signal);
      if (!search.signal.aborted) setMatches(found);
    }, FILE_SEARCH_DELAY_MS);
    return () => {
      clearTimeout(timer);
      search.abort();
    };
  }, [query]);
  return query === null ? NO_FILE_MATCHES : matches;
}

async function findFileMatches(find: FindFiles, query: string, signal: AbortSignal): Promise<FileMatches> {
  try {
    const found = await find(query, signal);
    if (found === null) return { ...NO_FILE_MATCHES, query };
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
