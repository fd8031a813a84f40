import type { JSX } from "preact";
import type { Repository } from "#sdk";
import { usePolling } from "../page/reloading.ts";

/** Time between two reads of the progress, in ms. No event reports it. */
const MIRRORING_POLL_MS = 1000;

/** The progress of mirroring a repository, or the reason why it has failed. */
export function MirrorState({ repository: { state, progress = 0, message } }: { repository: Repository }): JSX.Element | null {
  if (state === "ready") return null;
  if (state === "mirroring") return <p class="working">Reading its history: {progress} %</p>;
  return (
    <>
      <p class="bad">{message ?? "The repository cannot be read."}</p>
      <p class="soft">A new task tries again.</p>
    </>
  );
}

/** Calls `reload` after each new list for as long as one of its repositories is being mirrored. */
export function useMirroring(repositories: readonly Repository[] | null, reload: () => void): void {
  usePolling(
    { value: repositories, reload },
    repositories?.some(({ state }) => state === "mirroring"),
    MIRRORING_POLL_MS,
  );
}
