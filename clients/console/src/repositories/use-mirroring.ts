import { useEffect } from "preact/hooks";
import type { Repository } from "#sdk";

/** Time between two reads of the progress, in ms. No event reports it. */
const MIRRORING_POLL_MS = 1000;

/** Calls `reload` after each new list for as long as one of its repositories is being mirrored. */
export function useMirroring(repositories: readonly Repository[] | null, reload: () => void): void {
  useEffect(() => {
    if (!repositories?.some(({ state }) => state === "mirroring")) return;
    const timer = setTimeout(reload, MIRRORING_POLL_MS);
    return () => clearTimeout(timer);
  }, [repositories]);
}
