import type { JSX } from "preact";
import type { Repository } from "#sdk";
import { repositoriesText as text } from "../texts/repositories.ts";

/** The progress of mirroring a repository, or the reason why it has failed. */
export function MirrorState({ repository: { state, progress = 0, message } }: { repository: Repository }): JSX.Element | null {
  if (state === "ready") return null;
  return state === "failed" ? <p class="bad">{text.mirrorFailed(message)}</p> : <p class="working">{text.mirroring(progress)}</p>;
}
