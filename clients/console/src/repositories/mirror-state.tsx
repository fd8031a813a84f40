import type { JSX } from "preact";
import type { Repository } from "#sdk";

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
