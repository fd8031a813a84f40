import { useEffect, useState } from "preact/hooks";
import { GatewayError } from "#sdk";
import { collect } from "../../../shared/collect.ts";
import { useReloads } from "../page/reloading.ts";
import type { Listed } from "../ui/use-lists.ts";

/** Pause between two requests for a list, in ms. */
const PAUSE_MS = 1000;
/** Number of failures in a row that are not shown: the gateway that answered last may just have ended. */
const TOLERATED = 2;
const LARGEST_PAGE = 200;

/** The first part of a list that is kept up to date. */
export interface Watched<Item> extends Listed<Item> {
  /** Reason for which the items are out of date; null if they are not. */
  readonly staleness: Error | null;
  /** Shows further items; null if there are none. */
  readonly showMore: (() => void) | null;
}

/**
 * Loads the first items of a list again and again while the page is visible.
 *
 * @param step number of items that are shown at first, and added by `showMore`
 */
export function useWatched<Item>(
  list: (page: { limit: number }) => AsyncIterable<Item>,
  step: number,
  dependencies: readonly unknown[] = [],
): Watched<Item> {
  const [items, setItems] = useState<readonly Item[] | null>(null);
  const [failure, setFailure] = useState<Error | null>(null);
  const [shown, setShown] = useState(step);
  const [reloads, reload] = useReloads(failure !== null);
  useEffect(() => {
    let isCurrent = true;
    let failures = 0;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const load = async () => {
      try {
        const loaded = document.hidden ? null : await collect(list({ limit: Math.min(shown + 1, LARGEST_PAGE) }), shown + 1);
        if (!isCurrent) return;
        failures = 0;
        if (loaded !== null) setItems(loaded);
        setFailure(null);
      } catch (error) {
        if (!isCurrent) return;
        const isFinal = error instanceof GatewayError && !error.retryable;
        if (isFinal || ++failures > TOLERATED) setFailure(error as Error);
        if (isFinal) return;
      }
      timer = setTimeout(load, PAUSE_MS);
    };
    void load();
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [shown, reloads, ...dependencies]);
  return {
    value: items?.slice(0, shown) ?? null,
    problem: items === null ? failure : null,
    staleness: items === null ? null : failure,
    reload,
    showMore: items !== null && items.length > shown ? () => setShown(shown + step) : null,
  };
}
