import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Automation } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { open } from "../page/router.ts";
import { PageFrame } from "../shell/page-frame.tsx";
import { automationsText as text } from "../texts/automations.ts";
import { text as general } from "../texts/en.ts";
import { containsWords } from "../ui/contains-words.ts";
import { ExampleCards } from "../ui/example-cards.tsx";
import { Failure } from "../ui/failure.tsx";
import { Link } from "../ui/link.tsx";
import { Skeleton } from "../ui/status.tsx";
import { all, PAGE, useListed } from "../ui/use-lists.ts";
import { chosenExample, EXAMPLES, type Example } from "./examples.ts";
import { RunNowButton } from "./run-now-button.tsx";
import { RunState } from "./run-state.tsx";
import { soon } from "./soon.ts";
import { triggerWords } from "./trigger-words.ts";
import { useRunChanges } from "./use-run-changes.ts";

/** All automations of the tenant. */
export function AutomationsPage(): JSX.Element {
  return (
    <PageFrame
      title={general.automations}
      back={{ page: "home" }}
      actions={
        may("automation:write") && (
          <button type="button" class="button primary" onClick={() => begin(null)}>
            {text.create}
          </button>
        )
      }
    >
      {identity.value !== null && (may("automation:read") ? <AutomationList /> : <p class="soft">{text.onlyMembers}</p>)}
    </PageFrame>
  );
}

/** Number of automations from which on they can be searched. */
const SEARCHED_FROM = 10;

function AutomationList(): JSX.Element {
  const { value, problem, reload } = useListed(() => all(rest.automations.list({ limit: PAGE })));
  const [search, setSearch] = useState("");
  useRunChanges(reload);
  const automations = value ?? [];
  const isLong = automations.length >= SEARCHED_FROM;
  const found = isLong ? automations.filter(({ name }) => containsWords(name, search)) : automations;
  if (problem !== null) return <Failure message={problem.message} onRetry={reload} />;
  if (value === null) return <Skeleton lines={6} />;
  if (value.length === 0) return <EmptyState />;
  return (
    <section>
      <p class="soft">{text.why}</p>
      {isLong && (
        <input
          type="search"
          class="input list-search"
          aria-label={text.find}
          placeholder={text.find}
          value={search}
          onInput={({ currentTarget }) => setSearch(currentTarget.value)}
        />
      )}
      <ul class="card rows">
        {found.map((automation) => (
          <AutomationRow key={automation.id} automation={automation} onStarted={reload} />
        ))}
        {found.length === 0 && <li class="soft padded">{general.nothingFound}</li>}
      </ul>
    </section>
  );
}

/** Shown in place of an empty list. */
function EmptyState(): JSX.Element {
  if (!may("automation:write")) return <p class="soft">{text.noneYet}</p>;
  return (
    <section>
      <h2>{text.why}</h2>
      <p class="soft">{text.none}</p>
      <ExampleCards label={text.examples} examples={EXAMPLES} onChoose={begin} />
    </section>
  );
}

function begin(example: Example | null): void {
  chosenExample.value = example;
  open({ page: "automationEdit" });
}

function AutomationRow({ automation, onStarted }: { automation: Automation; onStarted: () => void }): JSX.Element {
  const { id: automationId, name, triggers, state, lastRun, nextRunAt } = automation;
  return (
    <li class="setting automation-row">
      <div>
        <Link to={{ page: "automation", automationId }}>
          <strong dir="auto">{name}</strong>
        </Link>
        <p class="soft">{triggers.length === 0 ? text.onRequest : triggers.map(triggerWords).join(" · ")}</p>
        <p class="run-line">
          {lastRun !== undefined && <RunState run={lastRun} isLink />}
          {state === "paused" && <span class="soft">{text.paused}</span>}
          {state === "active" && nextRunAt !== undefined && <span class="soft">{text.next(soon(nextRunAt))}</span>}
        </p>
      </div>
      <RunNowButton automation={automation} onStarted={onStarted} isSmall />
    </li>
  );
}
