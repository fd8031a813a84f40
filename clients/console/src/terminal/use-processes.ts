import { useEffect, useState } from "preact/hooks";
import type { SessionProcess } from "#sdk";
import { client } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";

interface Processes {
  /** Null until they are loaded. */
  readonly processes: readonly SessionProcess[] | null;
  readonly failure: string | null;
  readonly reload: () => void;
}

/** Follows the processes of a session that is joined. */
export function useProcesses(sessionId: string): Processes {
  const [state, setState] = useState<Omit<Processes, "reload">>({ processes: null, failure: null });
  const [attempt, setAttempt] = useState(0);
  const reload = () => setAttempt((count) => count + 1);
  useEffect(() => {
    let isOutdated = false;
    rest.sessionProcesses.list({ sessionId }).then(
      ({ body: { items } }) => isOutdated || setState({ processes: items, failure: null }),
      ({ message }: Error) => isOutdated || setState((before) => ({ ...before, failure: message })),
    );
    const stops = [
      client.on("session_synced", (event) => event.sessionId === sessionId && reload()),
      client.on("processes.updated", (event) => {
        if (event.sessionId !== sessionId) return;
        isOutdated = true;
        setState({ processes: event.processes, failure: null });
      }),
    ];
    return () => {
      isOutdated = true;
      for (const stop of stops) stop();
    };
  }, [sessionId, attempt]);
  return { ...state, reload };
}
