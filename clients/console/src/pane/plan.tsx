import type { JSX } from "preact";
import type { PlanEntry } from "#sdk";
import type { SessionView } from "#sdk/view";
import { moneyText } from "../../../shared/cost-text.ts";
import { counted, number, percent } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";

const PROGRESS_NAMES = { pending: "to do", in_progress: "running", completed: "done" };

/** The steps of a plan with their progress. */
export function Plan({ entries }: { entries: readonly PlanEntry[] }): JSX.Element {
  return (
    <section>
      <header>
        <h2>Plan</h2>
        <span>
          {countCompleted(entries)} of {entries.length}
        </span>
      </header>
      <ol class="plan">
        {entries.map(({ content, status }) => (
          <li key={content} class={status}>
            <span class="step" aria-hidden="true">
              {status === "completed" && <Icon name="check" size={12} />}
            </span>
            <span>
              {content}
              <span class="unseen"> ({PROGRESS_NAMES[status]})</span>
            </span>
          </li>
        ))}
      </ol>
    </section>
  );
}

/** The running step in one line, for pages without room for the plan. */
export function PlanStrip({ entries, onOpen }: { entries: readonly PlanEntry[]; onOpen: () => void }): JSX.Element | null {
  const running = entries.find(({ status }) => status === "in_progress");
  if (running === undefined) return null;
  const done = countCompleted(entries);
  return (
    <Button variant="plain" class="plan-strip" onClick={onOpen}>
      <Icon name="plan" />
      <span class="cut">{running.content}</span>
      <span class="push" />
      <span>
        {done} of {entries.length}
      </span>
      <progress value={done} max={entries.length} aria-hidden="true" />
    </Button>
  );
}

function countCompleted(entries: readonly PlanEntry[]): number {
  return entries.filter(({ status }) => status === "completed").length;
}

/** Plan, size of the context and usage of a session. */
export function PlanTab({ view }: { view: SessionView }): JSX.Element {
  const { inputTokens, outputTokens, cost } = view.usage;
  const { context } = view;
  const entries = view.plan?.entries ?? [];
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus
    <div class="pane-scroller panel" tabIndex={0}>
      {entries.length === 0 ? <p class="soft">The agent has made no plan.</p> : <Plan entries={entries} />}
      {context !== undefined && (
        <section>
          <header>
            <h2>Context</h2>
            <span>{percent(context.used / context.size)}</span>
          </header>
          <progress class="context-size" value={context.used} max={context.size} aria-hidden="true" />
          <p class="soft">
            {number(context.used)} of {counted(context.size, "token")}
          </p>
        </section>
      )}
      {inputTokens + outputTokens > 0 && (
        <section>
          <header>
            <h2>Usage</h2>
          </header>
          <p class="soft">
            {counted(inputTokens, "token")} in, {number(outputTokens)} out
            {cost !== null && (
              <>
                <br />
                {moneyText(cost)}
              </>
            )}
          </p>
        </section>
      )}
    </div>
  );
}
