import { useEffect, useRef } from "preact/hooks";
import type { RecordedRun } from "#sdk";
import { client } from "../gateway/client.ts";

/** Time in which the changes of several runs are gathered, in ms. */
const GATHER_MS = 300;
/** Time between two looks for what has no events, in ms: steps that work, and runs that were skipped or missed. */
const STEPS_MS = 2000;
const IDLE_MS = 30_000;

/** Whether a run has not ended. */
export function isOpen(run: RecordedRun | undefined): boolean {
  return run !== undefined && run.endedAt === undefined;
}

/** Loads runs again when they have changed, while the page is visible. @param hasSteps whether steps of an open run are shown */
export function useRunChanges(reload: () => void, hasSteps = false): void {
  const current = useRef(reload);
  current.current = reload;
  useEffect(() => {
    const look = () => {
      if (!document.hidden) current.current();
    };
    let gathering: ReturnType<typeof setTimeout> | undefined;
    const gather = () => {
      gathering ??= setTimeout(() => {
        gathering = undefined;
        look();
      }, GATHER_MS);
    };
    // Events are not sent again after a lost connection.
    const listeners = [client.on("automation_run", gather), client.on("authenticated", gather)];
    const timer = setInterval(look, hasSteps ? STEPS_MS : IDLE_MS);
    document.addEventListener("visibilitychange", look);
    return () => {
      for (const remove of listeners) remove();
      clearTimeout(gathering);
      clearInterval(timer);
      document.removeEventListener("visibilitychange", look);
    };
  }, [hasSteps]);
}
