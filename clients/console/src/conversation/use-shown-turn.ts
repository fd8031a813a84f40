import { useEffect, useState } from "preact/hooks";
import type { SessionView } from "#sdk/view";
import type { OpenSession } from "../gateway/open-session.ts";

/**
 * Loads earlier turns until the one that the address names is there.
 *
 * @returns the ID of its heading once it is; else null
 */
export function useShownTurn(opened: OpenSession, view: SessionView, turnId: string | undefined): string | null {
  const [reached, setReached] = useState<string | null>(null);
  const isLoaded = view.turns.some(({ id }) => id === turnId);
  const canLoad = !opened.isLoadingEarlier.value && opened.earlierProblem.value === null;
  useEffect(() => {
    if (turnId === undefined || reached === turnId) return;
    opened.isFollowed = false;
    if (isLoaded) setReached(turnId);
    else if (canLoad) void opened.loadEarlier();
  }, [turnId, isLoaded, canLoad, view.firstSeq]);
  return reached === turnId ? `turn-${turnId}` : null;
}
