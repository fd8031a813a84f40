import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { AutomationTrigger } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { requested } from "../ui/requested.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { PlannedTimes } from "./planned-times.tsx";

/** Delay after the last change before the times are loaded, in ms. */
const NEXT_RUNS_DELAY_MS = 250;

/** The times at which triggers would start runs, or the reason why they cannot. They follow each change. */
export function NextRuns({ triggers }: { triggers: readonly AutomationTrigger[] }): JSX.Element | null {
  const timed = triggers.filter(({ type }) => type === "schedule" || type === "interval");
  const wanted = useSettled(JSON.stringify(timed));
  const { value, problem } = useLoaded(async () => {
    const current = JSON.parse(wanted) as AutomationTrigger[];
    return current.length === 0 ? [] : requested(async () => (await rest.automations.preview({ body: { triggers: current } })).body.items);
  }, [wanted]);
  if (timed.length === 0) return null;
  return (
    <div class="next-runs" role="status">
      <h3>Next runs</h3>
      {problem !== null && <p class="bad">{problem.message}</p>}
      {problem === null && value !== null && (value.length === 0 ? <p class="soft">No run is planned.</p> : <PlannedTimes times={value} />)}
    </div>
  );
}

/** Returns a value once it has stopped changing. */
function useSettled(value: string): string {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), NEXT_RUNS_DELAY_MS);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}
