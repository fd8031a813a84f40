import type { JSX } from "preact";
import type { SessionView } from "#sdk/view";
import { changeOf } from "#sdk/view";
import { text } from "../texts/en.ts";
import { Icon } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { Plan } from "./plan.tsx";

/** Plan, changed files, size of the context and usage of a session. */
export function Panel({ sessionId, view }: { sessionId: string; view: SessionView }): JSX.Element {
  const files = view.files.filter((file) => changeOf(file) !== null);
  const { inputTokens, outputTokens, cost } = view.usage;
  const { context } = view;
  const isEmpty = view.plan === null && files.length === 0;
  return (
    <aside class="panel" aria-label={text.panel}>
      {view.plan !== null && <Plan entries={view.plan.entries} />}
      {files.length > 0 && (
        <section>
          <header>
            <h2>{text.changedFiles}</h2>
            <span>{files.length}</span>
          </header>
          <ul class="files">
            {files.map((file) => (
              <li key={file.path}>
                <Link to={{ page: "file", sessionId, path: file.path }}>
                  <Icon name="file" />
                  <span class="cut mono">{file.path}</span>
                  <span class="soft">
                    {changeOf(file) === "modified" ? text.version(file.last.iteration) : text.changes[changeOf(file) ?? "modified"]}
                  </span>
                </Link>
              </li>
            ))}
          </ul>
        </section>
      )}
      {isEmpty && <p class="soft">{text.emptyPanel}</p>}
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
    </aside>
  );
}
