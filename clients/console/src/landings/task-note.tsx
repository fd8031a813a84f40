import type { JSX } from "preact";
import type { Session } from "#sdk";
import { visibleText } from "../content/visible-text.tsx";
import { useLanding } from "./landing-state.ts";

/** The prompt of a task that has not reached its agent. It stays after a stop, so that it can be copied. */
export function TaskNote({ session }: { session: Session }): JSX.Element | null {
  const { value: landing } = useLanding(session);
  if (landing?.task === undefined) return null;
  return (
    <section class="task-text" aria-label="Task">
      <p class="soft">
        {landing.state === "stopped" ? "The task was stopped before it started:" : "The agent has not started this task yet:"}
      </p>
      <p dir="auto">{visibleText(landing.task)}</p>
      {landing.changesTests?.[0] && <p class="soft">Tests that may change: {visibleText(landing.changesTests.join(", "))}</p>}
    </section>
  );
}
