import { useEffect, useState } from "preact/hooks";
import { useReloads } from "../page/reloading.ts";

/** Result of loading something, or the reason why it failed. Both are null until then. */
export interface Loaded<Value> {
  readonly value: Value | null;
  readonly problem: Error | null;
}

/** A loaded value, with the function that loads it again. */
export interface Reloadable<Value> extends Loaded<Value> {
  readonly reload: () => void;
}

const NOTHING: Loaded<never> = { value: null, problem: null };

/** Loads something when a component appears, and again when one of the values changes that it depends on. See `useRecovery`. */
export function useLoaded<Value>(load: () => Promise<Value>, dependencies: readonly unknown[]): Reloadable<Value> {
  const [state, setState] = useState<Loaded<Value>>(NOTHING);
  const [reloads, reload] = useReloads(state.problem !== null);
  useEffect(() => {
    let isCurrent = true;
    const show = (next: Loaded<Value>) => {
      if (isCurrent) setState(next);
    };
    load().then(
      (value) => show({ value, problem: null }),
      (problem: Error) => show({ value: null, problem }),
    );
    return () => {
      isCurrent = false;
    };
  }, [reloads, ...dependencies]);
  return { ...state, reload };
}
