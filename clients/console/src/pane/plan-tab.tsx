import type { JSX } from "preact";
import type { SessionView } from "#sdk/view";
import { counted, number, percent } from "../page/format.ts";
import { Plan } from "./plan.tsx";

/** Plan, size of the context and usage of a session. */
export function PlanTab({ view }: { view: SessionView }): JSX.Element {
  const { inputTokens, outputTokens, cost } = view.usage;
  const { context } = view;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus
    <div class="pane-scroller panel" tabIndex={0}>
      {view.plan === null ? <p class="soft">The agent has made no plan.</p> : <Plan entries={view.plan.entries} />}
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
                {cost.amount} {cost.currency}
              </>
            )}
          </p>
        </section>
      )}
    </div>
  );
}
