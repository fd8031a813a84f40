/** Keys whose content exists only in the page. */
const unsaved = new Set<string>();

function ask(event: Event): void {
  event.preventDefault();
}

/** Returns what `storeInTab` has stored; null if there is nothing. */
export function readFromTab(key: string): string | null {
  try {
    return sessionStorage.getItem(key);
  } catch {
    return null;
  }
}

/**
 * Stores input for a reload of the tab; an empty text removes it. If the storage is full, the browser asks before the page is left.
 *
 * @param isPartial whether there is more input than the text holds, so that the browser asks in any case
 */
export function storeInTab(key: string, content: string, isPartial = false): void {
  const wasAsking = unsaved.size > 0;
  if (isPartial) unsaved.add(key);
  else unsaved.delete(key);
  try {
    if (content === "") sessionStorage.removeItem(key);
    else sessionStorage.setItem(key, content);
  } catch {
    if (content !== "") unsaved.add(key);
  }
  // A permanent listener would keep the page out of the back/forward cache.
  if (unsaved.size > 0) addEventListener("beforeunload", ask);
  else if (wasAsking) removeEventListener("beforeunload", ask);
}
