import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { PullRequestFeedback, PullRequestThread, Session } from "#sdk";
import { rest } from "../../gateway/rest.ts";
import { useRecovery } from "../../page/reloading.ts";

/** The feedback that was last loaded, which the conversation, the review and its diffs share. */
interface Loaded {
  readonly sessionId: string;
  /** Version that was last requested. */
  readonly version: string;
  readonly value: PullRequestFeedback | null;
  readonly problem: string | null;
}

const loaded = signal<Loaded | null>(null);

/** Loads the feedback of a session's open pull request whenever it changes. */
export function useFeedback({ id: sessionId, pullRequest }: Session): Pick<Loaded, "value" | "problem"> & { readonly reload: () => void } {
  const version = pullRequest?.state === "open" ? pullRequest.feedback?.version : undefined;
  useEffect(() => {
    const known = loaded.peek();
    if (version === undefined) loaded.value = null;
    else if (known?.sessionId !== sessionId || known.version !== version) void load(sessionId, version);
  }, [sessionId, version]);
  const { value = null, problem = null } = (version !== undefined && loaded.value?.sessionId === sessionId && loaded.value) || {};
  const reload = () => void load(sessionId, version ?? "");
  useRecovery(problem !== null, reload);
  // The checks of a replaced commit go at once, also while the new feedback loads.
  const isFailed = ({ name }: { name: string }) => pullRequest?.checks.some((check) => check.name === name && check.state === "failed");
  return {
    value: value && { ...value, checks: value.checks.filter(isFailed) },
    problem,
    reload,
  };
}

/** Returns the unresolved threads whose lines have not changed, as far as `useFeedback` has loaded them. */
export function openThreads(sessionId: string): PullRequestThread[] {
  const threads = loaded.value?.sessionId === sessionId ? (loaded.value.value?.threads ?? []) : [];
  return threads.filter(({ status, outdated }) => status !== "resolved" && !outdated);
}

async function load(sessionId: string, version: string): Promise<void> {
  const known = loaded.peek();
  const loading: Loaded = { sessionId, version, value: known?.sessionId === sessionId ? known.value : null, problem: null };
  loaded.value = loading;
  const result = await rest.sessionPullRequests.feedback({ sessionId }).then(
    ({ body }) => ({ value: body }),
    (error: Error) => ({ problem: error.message }),
  );
  if (loaded.peek() === loading) loaded.value = { ...loading, ...result };
}
