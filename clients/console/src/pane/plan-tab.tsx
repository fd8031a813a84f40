import type { JSX } from "preact";
import type { SessionView } from "#sdk/view";
import { paneText as text } from "../texts/pane.ts";
import { Plan } from "./plan.tsx";

/** Plan, size of the context and usage of a session. */
export function PlanTab({ view }: { view: SessionView }): JSX.Element {
  const { inputTokens, outputTokens, cost } = view.usage;
  const { context } = view;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus
    <div class="pane-scroller panel" tabIndex={0}>
      {view.plan === null ? <p class="soft">{text.emptyPlan}</p> : <Plan entries={view.plan.entries} />}
      {context !== undefined && (
        <section>
          <header>
            <h2>{text.contextSize}</h2>
            <span>{text.percent(context.used / context.size)}</span>
          </header>
          <progress class="context-size" value={context.used} max={context.size} aria-hidden="true" />
          <p class="soft">{text.tokensOf(context.used, context.size)}</p>
        </section>
      )}
      {inputTokens + outputTokens > 0 && (
        <section>
          <header>
            <h2>{text.usage}</h2>
          </header>
          <p class="soft">
            {text.tokensInOut(inputTokens, outputTokens)}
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
