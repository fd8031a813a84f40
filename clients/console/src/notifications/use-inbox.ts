import { useState } from "preact/hooks";
import type { InboxEntry } from "#sdk";
import { changes } from "../gateway/inbox.ts";
import { rest } from "../gateway/rest.ts";
import { useLoaded } from "../ui/use-loaded.ts";

const PAGE_SIZE = 50;

interface Inbox {
  /** Null until they are loaded. */
  readonly items: readonly InboxEntry[] | null;
  readonly problem: Error | null;
  readonly hasMore: boolean;
  readonly loadMore: () => void;
  readonly reload: () => void;
}

/** Loads the newest notifications, again whenever the inbox changes. */
export function useInbox(archived: boolean): Inbox {
  const [count, setCount] = useState(PAGE_SIZE);
  const [tries, setTries] = useState(0);
  const { value, problem } = useLoaded(async () => {
    const items: InboxEntry[] = [];
    let cursor: string | undefined;
    do {
      const { body } = await rest.inbox.list({ archived, limit: PAGE_SIZE, ...(cursor === undefined ? {} : { cursor }) });
      items.push(...body.items);
      cursor = body.nextCursor ?? undefined;
    } while (cursor !== undefined && items.length < count);
    return { archived, items, hasMore: cursor !== undefined };
  }, [archived, count, tries, changes.value]);
  const shown = value?.archived === archived ? value : null;
  return {
    items: shown?.items ?? null,
    problem,
    hasMore: shown?.hasMore ?? false,
    loadMore: () => setCount(count + PAGE_SIZE),
    reload: () => setTries(tries + 1),
  };
}
