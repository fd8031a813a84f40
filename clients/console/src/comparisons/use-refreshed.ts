import { useEffect, useState } from "preact/hooks";
import { GatewayError } from "#sdk";
import { connection } from "../gateway/client.ts";
import type { Loaded } from "../ui/use-loaded.ts";

/** Pause between two requests while something runs, in ms. */
const ACTIVE_REFRESH_MS = 1000;

/** Keeps a value up to date while the page is visible. After a temporary failure it returns the last value with the problem. */
export function useRefreshed<Value>(
  load: () => Promise<Value>,
  isActive: (value: Value) => boolean,
): Loaded<Value> & { readonly reload: () => void } {
  const [state, setState] = useState<Loaded<Value>>({ value: null, problem: null });
  const [reloads, setReloads] = useState(0);
  const reload = () => setReloads((count) => count + 1);
  const isConnected = connection.value === "open";
  useEffect(() => {
    let isCurrent = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const show = (next: Loaded<Value>) => {
      if (!isCurrent) return;
      setState(next);
      if (next.value !== null && isActive(next.value)) timer = setTimeout(reload, ACTIVE_REFRESH_MS);
    };
    if (isConnected && !document.hidden) {
      load().then(
        (value) => show({ value, problem: null }),
        (problem: Error) => show({ value: problem instanceof GatewayError && !problem.retryable ? null : state.value, problem }),
      );
    }
    document.addEventListener("visibilitychange", reload);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
      document.removeEventListener("visibilitychange", reload);
    };
  }, [reloads, isConnected]);
  return { ...state, reload };
}
