import { useEffect, useRef } from "preact/hooks";
import { useWindowFocus } from "../page/reloading.ts";
import { client } from "./client.ts";

/** Time without output after which a command in a terminal counts as finished, in ms. */
const QUIET_MS = 1000;

/** Reloads after writers that cause no event about files: a terminal of the session, or a program outside of the browser. */
export function useOtherWriters(sessionId: string, reload: () => void): void {
  const latest = useRef(reload);
  latest.current = reload;
  useWindowFocus(reload);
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
