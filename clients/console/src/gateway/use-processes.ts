import { useEffect, useState } from "preact/hooks";
import type { SessionProcess } from "#sdk";
import { useReloads } from "../page/reloading.ts";
import { client } from "./client.ts";
import { rest } from "./rest.ts";

interface Processes {
  /** Null until they are loaded. */
  readonly processes: readonly SessionProcess[] | null;
  /** The ports on which something listens, in ascending order. */
  readonly ports: readonly number[];
  readonly failure: string | null;
  readonly reload: () => void;
}

/** Follows the processes and ports of a session that is joined. @param isWanted false to load nothing */
export function useProcesses(sessionId: string, isWanted = true): Processes {
  const [state, setState] = useState<Omit<Processes, "reload" | "ports">>({ processes: null, failure: null });
  const [ports, setPorts] = useState<readonly number[]>([]);
  const [attempt, reload] = useReloads(state.failure !== null);
  useEffect(() => {
    if (!isWanted) return;
    let [isOutdated, arePortsOutdated] = [false, false];
    rest.sessionProcesses.list({ sessionId }).then(
      ({ body }) => {
        if (!isOutdated) setState({ processes: body.items, failure: null });
        if (!arePortsOutdated) setPorts(body.ports ?? []);
      },
      ({ message }: Error) => isOutdated || setState((before) => ({ ...before, failure: message })),
    );
    const stops = [
      client.on("session_synced", (event) => event.sessionId === sessionId && reload()),
      client.on("processes.updated", (event) => {
        if (event.sessionId !== sessionId) return;
        isOutdated = true;
        setState({ processes: event.processes, failure: null });
      }),
      client.on("ports.updated", (event) => {
        if (event.sessionId !== sessionId) return;
        arePortsOutdated = true;
        setPorts(event.ports);
      }),
    ];
    return () => {
      [isOutdated, arePortsOutdated] = [true, true];
      for (const stop of stops) stop();
    };
  }, [sessionId, attempt, isWanted]);
  return { ...state, ports, reload };
}
