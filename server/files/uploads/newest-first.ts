import { decodeCursor, encodeCursor } from "../../core/request/cursor.ts";
import { paginate } from "../../core/request/paging.ts";

/**
 * Returns a page of rows in the descending order of their numbers.
 *
 * @param read returns at most `limit` rows with numbers below `before`
 */
export async function newestFirst<Row extends { readonly number: number }>(
  { limit, cursor }: { readonly limit: number; readonly cursor?: string },
  read: (before: number, limit: number) => Promise<Row[]>,
): Promise<{ rows: Row[]; nextCursor: string | null }> {
  const [before = Number.MAX_SAFE_INTEGER] = cursor === undefined ? [] : decodeCursor<[number]>(cursor, ["number"]);
  const { items, nextCursor } = paginate(await read(before, limit + 1), limit, ({ number }) => encodeCursor([number]));
  return { rows: items, nextCursor };
}
