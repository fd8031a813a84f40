import type { JSX } from "preact";
import type { Repository } from "#sdk";
import { repositoriesText as text } from "../texts/repositories.ts";

/** The progress of mirroring a repository, or the reason why it has failed. */
export function MirrorState({ repository: { state, progress = 0, message } }: { repository: Repository }): JSX.Element | null {
  if (state === "ready") return null;
  if (state === "mirroring") return <p class="working">{text.mirroring(progress)}</p>;
  return (
    <>
      <p class="bad">{message ?? text.mirrorFailed}</p>
      <p class="soft">{text.mirrorRetry}</p>
    </>
  );
}
