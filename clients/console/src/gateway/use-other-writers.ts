import { useEffect, useRef } from "preact/hooks";
import { useInterval, useWindowFocus } from "../page/reloading.ts";
import { client, may } from "./client.ts";
import { useProcesses } from "./use-processes.ts";

/** Time without output after which a command in a terminal counts as finished, in ms. */
const QUIET_MS = 1000;
/** Time between two reloads while a terminal is open or a server runs, in ms. Their programs may print nothing, or to another browser. */
const POLL_MS = 10_000;

/** Reloads after writers that cause no event about files: a terminal or a server of the session, or a program outside of the browser. */
export function useOtherWriters(sessionId: string, isShown: boolean, reload: () => void): void {
  const latest = useRef(reload);
  latest.current = reload;
  useWindowFocus(reload);
  const { processes, ports } = useProcesses(sessionId, isShown && may("session:write"));
  const running = processes?.filter(({ exitCode }) => exitCode === undefined).length ?? 0;
  useInterval(() => running + ports.length > 0 && reload(), POLL_MS);
  // The last changes of a process come with its end.
  useEffect(() => () => void (running > 0 && latest.current()), [running]);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stop = client.on("process.screen", (screen) => {
      if (screen.sessionId !== sessionId) return;
      clearTimeout(timer);
      timer = setTimeout(() => document.hidden || latest.current(), QUIET_MS);
    });
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [sessionId]);
}
