import { useEffect, useState } from "preact/hooks";
import type { SearchPage } from "#sdk";
import { useReloads } from "../page/reloading.ts";
import type { SearchRequest } from "./filters.ts";

/** Time without a key after which the gateway is asked, in ms. */
const PAUSE_MS = 120;
/** Time after which a response of an incomplete index is renewed, in ms. */
const AGAIN_MS = 1000;

export interface Search {
  /** The latest response, which stays while the next one is awaited; null if there is none. */
  readonly page: SearchPage | null;
  readonly problem: string | null;
  /** Whether the response is that of an earlier request. */
  readonly isOutdated: boolean;
  readonly retry: () => void;
  /** Adds the next page to the response. */
  readonly loadMore: () => Promise<void>;
}

type Answer = Pick<Search, "page" | "problem"> & { readonly key: string };

/** Searches as a person types. @param request null for no search */
export function useSearch(request: SearchRequest | null): Search {
  const key = JSON.stringify(request);
  const [answer, setAnswer] = useState<Answer>({ key: "null", page: null, problem: null });
  const [attempts, retry] = useReloads(answer.problem !== null);
  useEffect(() => {
    if (request === null) return setAnswer({ key, page: null, problem: null });
    let isCurrent = true;
    const ask = async () => {
      const next = await find(request).then(
        (page) => ({ page, problem: null }),
        (error: Error) => ({ page: null, problem: error.message }),
      );
      if (!isCurrent) return;
      setAnswer({ key, ...next });
      if (next.page?.complete === false) timer = setTimeout(ask, AGAIN_MS);
    };
    let timer = setTimeout(ask, PAUSE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [key, attempts]);
  const loadMore = async () => {
    const { page } = answer;
    if (request === null || answer.key !== key || page?.nextCursor == null) return;
    const { items, nextCursor } = await find({ ...request, cursor: page.nextCursor });
    setAnswer((now) => (now === answer ? { ...now, page: { ...page, items: [...page.items, ...items], nextCursor } } : now));
  };
  return { ...answer, isOutdated: answer.key !== key, retry, loadMore };
}

async function find(request: SearchRequest): Promise<SearchPage> {
  const { rest } = await import("../gateway/rest.ts");
  return (await rest.search.find({ ...request, relax: true })).body;
}
