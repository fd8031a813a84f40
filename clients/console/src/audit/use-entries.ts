import { useEffect, useState } from "preact/hooks";
import type { AuditEntry } from "#sdk";
import { describeEntry } from "#sdk/view";
import { rest } from "../gateway/rest.ts";
import { announce } from "../page/announce.ts";
import { useReloads } from "../page/reloading.ts";
import type { AuditRequest } from "./filters.ts";

/** Number of entries that are loaded at once. */
const PAGE = 50;

/** Entries of the audit, the newest first. */
export interface Entries {
  /** Null until the first ones are loaded. */
  readonly items: readonly AuditEntry[] | null;
  readonly problem: Error | null;
  readonly isLoading: boolean;
  readonly hasMore: boolean;
  readonly loadMore: () => void;
  readonly reload: () => void;
}

interface State {
  readonly items: readonly AuditEntry[] | null;
  readonly cursor: string | null;
  readonly problem: Error | null;
  readonly isLoading: boolean;
}

const EMPTY: State = { items: null, cursor: null, problem: null, isLoading: true };

/** Loads entries, and adds new ones as they are written. */
export function useEntries(request: AuditRequest): Entries {
  const [state, setState] = useState(EMPTY);
  const [tries, reload] = useReloads(state.problem !== null);
  const key = JSON.stringify(request);
  useEffect(() => {
    const left = new AbortController();
    const { signal } = left;
    let isShown = false;
    const fail = (problem: Error) => {
      // Entries that other filters have found would be misleading.
      if (!signal.aborted) setState((before) => ({ ...(isShown ? before : EMPTY), problem, isLoading: false }));
    };
    // Earlier entries stay on the page until the others are there.
    setState((before) => ({ ...before, problem: null, isLoading: true }));
    const run = async () => {
      // Read first, so that the stream begins before the first entry that the page lacks.
      const [last] = (await rest.audit.list({ limit: 1 }, { signal })).body.items;
      const { items, cursor } = await nextPage(request, null, signal);
      setState({ items, cursor, problem: null, isLoading: false });
      isShown = true;
      // What is added later belongs to no period that has ended.
      if (request.to !== undefined && Date.parse(request.to) <= Date.now()) return;
      const { from, to, ...conditions } = request;
      for await (const entry of rest.followAudit({ ...conditions, after: items[0] ?? last ?? 0 }, { signal })) {
        const { who, action, resource } = describeEntry(entry);
        announce(`New entry: ${who} ${action} ${resource}`);
        setState((before) => ({ ...before, items: [entry, ...(before.items ?? [])] }));
      }
    };
    run().catch(fail);
    return () => left.abort();
  }, [key, tries]);

  const loadMore = () => {
    const { cursor } = state;
    if (cursor === null || state.isLoading) return;
    setState({ ...state, isLoading: true });
    nextPage(request, cursor).then(
      (page) =>
        // The filters may have changed meanwhile.
        setState((before) =>
          before.cursor === cursor
            ? { ...before, items: [...(before.items ?? []), ...page.items], cursor: page.cursor, isLoading: false }
            : before,
        ),
      (problem: Error) => setState((before) => (before.cursor === cursor ? { ...before, problem, isLoading: false } : before)),
    );
  };
  const { items, problem, isLoading, cursor } = state;
  return { items, problem, isLoading, hasMore: cursor !== null, loadMore, reload };
}

/** Loads the next page that has entries. */
async function nextPage(request: AuditRequest, cursor: string | null, signal?: AbortSignal) {
  for (let next = cursor; ;) {
    const input = { ...request, limit: PAGE, ...(next === null ? {} : { cursor: next }) };
    const { items, nextCursor } = (await rest.audit.list(input, signal === undefined ? {} : { signal })).body;
    if (items.length > 0 || nextCursor === null) return { items, cursor: nextCursor };
    next = nextCursor;
  }
}
