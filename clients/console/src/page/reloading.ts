import { signal } from "@preact/signals";
import { useEffect, useRef, useState } from "preact/hooks";

/** Counts how often the connection has returned, or a session was joined again, as after a move to another gateway. */
export const recoveries = signal(0);

/** Repeats a failed load once for each recovery, also if the failure arrives after it. */
export function useRecovery(hasFailed: boolean, retry: () => void): void {
  const handled = useRef(recoveries.peek());
  const latest = hasFailed ? recoveries.value : handled.current;
  useEffect(() => {
    if (latest !== handled.current) retry();
    handled.current = latest;
  }, [latest]);
}

/** Returns a dependency for a load, and the function that changes it. After a failure, a recovery changes it too. */
export function useReloads(hasFailed = false): [reloads: number, reload: () => void] {
  const [reloads, setReloads] = useState(0);
  const reload = () => setReloads((count) => count + 1);
  useRecovery(hasFailed, reload);
  return [reloads, reload];
}

/** Reloads a value after a pause, for as long as it shows unfinished work. */
export function usePolling({ value, reload }: { value: unknown; reload: () => void }, isUnfinished: boolean | undefined, ms: number): void {
  useEffect(() => {
    const timer = isUnfinished ? setTimeout(reload, ms) : undefined;
    return () => clearTimeout(timer);
  }, [value, isUnfinished]);
}

/** Reloads at an interval while the page is visible. */
export function useInterval(reload: () => void, ms: number): void {
  const latest = useRef(reload);
  latest.current = reload;
  useEffect(() => {
    const timer = setInterval(() => document.hidden || latest.current(), ms);
    return () => clearInterval(timer);
  }, [ms]);
}

/** Reloads when the person returns to the window, for example from an editor that has changed files. */
export function useWindowFocus(reload: () => void): void {
  useEffect(() => {
    addEventListener("focus", reload);
    return () => removeEventListener("focus", reload);
  }, [reload]);
}

/** Returns a text once it has not changed for some time. */
export function useSettled(text: string, ms: number): string {
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), ms);
    return () => clearTimeout(timer);
  }, [text]);
  return settled;
}
