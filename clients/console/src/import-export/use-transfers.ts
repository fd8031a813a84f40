import type { Export, Import } from "#sdk";
import { isOpen } from "#sdk/view/transfer-text";
import { usePolling } from "../page/reloading.ts";
import { type Listed, useListed } from "../ui/use-lists.ts";

/** Number of exports, and of imports, that are shown. */
export const SHOWN = 10;
/** Time after which a list with an open job is read again, in ms. */
const REFRESH_MS = 700;

/** Returns the newest exports or imports of the person, and follows those that have not ended. */
export function useTransfers<View extends Export | Import>(load: () => PromiseLike<{ body: { items: readonly View[] } }>): Listed<View> {
  const list = useListed(async () => (await load()).body.items);
  usePolling(list, list.value?.some(isOpen), REFRESH_MS);
  return list;
}
