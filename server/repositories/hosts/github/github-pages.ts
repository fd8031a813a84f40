import type { Call } from "../../../core/request/call.ts";
import { Listing, type ListingContext } from "../../../core/request/listing.ts";
import { decodeCursor, type PageRequest } from "../../../core/request/paging.ts";
import type { ReadPage } from "./github-login.ts";

/** Number of items that GitHub is asked for at once. */
export const PER_PAGE = 100;
/** Pages of GitHub that one request reads at most, in each direction. */
const MAX_PAGES = 5;

/**
 * Reads pages of GitHub until it has enough items that match. The cursor is a page of GitHub and a position in it. GitHub's pages shift
 * when items come and go, so a request continues after the last item that an earlier one has examined.
 *
 * @param request with `movesToTop` if a change makes an item the first of the list
 */
export async function pageOfGithub<Found, Item extends { readonly url?: string; readonly name?: string }>(
  context: ListingContext,
  { membership }: Call,
  { limit, cursor, movesToTop = false }: PageRequest & { readonly movesToTop?: boolean },
  viewOf: (found: Found) => Item,
  isWanted: (item: Item, found: Found) => boolean,
  read: ReadPage<Found>,
) {
  const listing = new Listing(context, membership.tenantId, cursor);
  const [given, index] = listing.position === undefined ? [1, 0] : decodeCursor<[number, number]>(listing.position, ["number", "number"]);
  const known = new Set(await listing.returned());
  const keyOf = ({ url = "", name = "" }: Item) => `${url} ${name}`;
  const pages = new Map<number, readonly Found[]>();
  const pageAt = async (page: number) => {
    const found = pages.get(page) ?? (await read({ page, per_page: PER_PAGE }));
    pages.set(page, found);
    return found;
  };

  let [first, start] = [Math.max(1, given), index];
  for (; known.size > 0; first--) {
    start = (await pageAt(first)).findLastIndex((found) => known.has(keyOf(viewOf(found)))) + 1;
    if (start > 0 || first <= Math.max(1, given - MAX_PAGES)) break;
  }

  const items: Item[] = [];
  const examined = new Set<string>();
  const respond = async (next: readonly number[] | null) =>
    ({ status: 200, body: { items, nextCursor: next && (await listing.cursorAfter(next, [...examined], 0)) } }) as const;
  const looksAtTop = movesToTop && known.size > 0;
  const following = Array.from({ length: MAX_PAGES }, (_, at) => first + at);
  for (const page of new Set([...(looksAtTop ? [1] : []), ...following])) {
    const all = await pageAt(page);
    for (const [position, found] of all.entries().drop(page === first && !looksAtTop ? start : 0)) {
      const item = viewOf(found);
      if (known.has(keyOf(item)) || examined.has(keyOf(item))) continue;
      if (items.length === limit) return respond(page < first ? [first, start] : [page, position]);
      examined.add(keyOf(item));
      if (isWanted(item, found)) items.push(item);
    }
    if (all.length < PER_PAGE) return respond(null);
  }
  return respond([first + MAX_PAGES, 0]);
}

/** Reads a whole list, up to a number of pages. */
export async function allPages<Item>(maxPages: number, read: ReadPage<Item>): Promise<Item[]> {
  const items: Item[] = [];
  for (let page = 1; page <= maxPages && items.length === (page - 1) * PER_PAGE; page++) {
    items.push(...(await read({ page, per_page: PER_PAGE })));
  }
  return items;
}
