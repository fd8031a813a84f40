import { LIMITS } from "../../../generated/gateway/limits.ts";

/** Returns the first items of a list that fit into a reply (`listBytes`), but at least one. */
export function limitPageBytes<Item>(items: readonly Item[]): Item[] {
  let bytes = 0;
  const end = items.findIndex((item, index) => {
    bytes += Buffer.byteLength(JSON.stringify(item));
    return bytes > LIMITS.listBytes && index > 0;
  });
  return end === -1 ? [...items] : items.slice(0, end);
}
