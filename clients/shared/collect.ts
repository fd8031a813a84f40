/** Reads the items of a paginated list, up to a limit. */
export async function collect<Item>(pages: AsyncIterable<Item>, limit: number): Promise<Item[]> {
  const items: Item[] = [];
  for await (const item of pages) if (items.push(item) === limit) break;
  return items;
}
