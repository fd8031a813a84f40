import type { JSX } from "preact";
import type { Session } from "#sdk";
import { text } from "../texts/en.ts";
import { useLoaded } from "../ui/use-loaded.ts";

interface RepositoryLineProps {
  readonly sessionId: string;
  readonly repository: NonNullable<Session["repository"]>;
  /** Whether a turn is running, which may change the branch. */
  readonly isWorking: boolean;
}

/** The repository of a session with its branch, or the progress of cloning it. */
export function RepositoryLine({ sessionId, repository, isWorking }: RepositoryLineProps): JSX.Element {
  const { owner, name, ref, state, progress = 0, message } = repository;
  const place = `${owner}/${name}`;
  const { value } = useLoaded(async () => {
    if (state !== "ready") return null;
    const { rest } = await import("../gateway/rest.ts");
    return (await rest.checkouts.read({ sessionId })).body.branch ?? null;
  }, [sessionId, state, isWorking]);
  if (state === "cloning") return <span class="soft cut">{text.cloning(place, progress)}</span>;
  if (state === "failed") {
    return (
      <span class="bad cut" title={message}>
        {text.cloneFailed(place)} {message}
      </span>
    );
  }
  return (
    <span class="soft cut">
      {place} · {value ?? ref}
    </span>
  );
}
