import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Automation } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { open } from "../page/router.ts";
import { PageFrame } from "../shell/page-frame.tsx";
import { Button } from "../ui/button.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { ExampleCards } from "../ui/example-cards.tsx";
import { Failure } from "../ui/failure.tsx";
import { Link } from "../ui/link.tsx";
import { Skeleton } from "../ui/status.tsx";
import { PAGE, useListed } from "../ui/use-lists.ts";
import { chosenExample, EXAMPLES, type Example } from "./examples.ts";
import { RunNowButton } from "./run-now-button.tsx";
import { RunState } from "./run-state.tsx";
import { triggerWords } from "./trigger-words.ts";
import { useRunChanges } from "./use-run-changes.ts";

const DESCRIPTION = "Work that agents do by themselves: at a time, at an event, or when another service calls.";

const MINUTE_MS = 60_000;

/** All automations of the tenant. */
export function AutomationsPage(): JSX.Element {
  return (
    <PageFrame
      title="Automations"
      back={{ page: "home" }}
      actions={
        may("automation:write") && (
          <Button variant="primary" onClick={() => begin(null)}>
            New automation
          </Button>
        )
      }
    >
      {identity.value !== null &&
        (may("automation:read") ? <AutomationList /> : <p class="soft">You may not see the automations of this tenant.</p>)}
    </PageFrame>
  );
}

/** Number of automations from which on they can be searched. */
const SEARCHED_FROM = 10;

function AutomationList(): JSX.Element {
  const { value, problem, reload } = useListed(() => Array.fromAsync(rest.automations.list({ limit: PAGE })));
  const [search, setSearch] = useState("");
  useRunChanges(reload);
  const automations = value ?? [];
  const isLong = automations.length >= SEARCHED_FROM;
  const found = isLong ? automations.filter(({ name }) => containsWords(name, search)) : automations;
  if (problem !== null) return <Failure message={problem} onRetry={reload} />;
  if (value === null) return <Skeleton lines={6} />;
  if (value.length === 0) return <EmptyState />;
  return (
    <section>
      <p class="soft">{DESCRIPTION}</p>
      {isLong && (
        <input
          type="search"
          class="input list-search"
          aria-label="Find an automation"
          placeholder="Find an automation"
          value={search}
          onInput={({ currentTarget }) => setSearch(currentTarget.value)}
        />
      )}
      <ul class="card rows">
        {found.map((automation) => (
          <AutomationRow key={automation.id} automation={automation} onStarted={reload} />
        ))}
        {found.length === 0 && <li class="soft padded">Nothing found</li>}
      </ul>
    </section>
  );
}

/** Shown in place of an empty list. */
function EmptyState(): JSX.Element {
  if (!may("automation:write")) return <p class="soft">There are no automations yet.</p>;
  return (
    <section>
      <h2>{DESCRIPTION}</h2>
      <p class="soft">Choose an example to begin with, or start from nothing. You can change everything before it runs.</p>
      <ExampleCards label="Begin with an example" examples={EXAMPLES} onChoose={begin} />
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
        <p class="soft">{triggers.length === 0 ? "Runs on request" : triggers.map(triggerWords).join(" · ")}</p>
        <p class="run-line">
          {lastRun !== undefined && <RunState run={lastRun} isLink />}
          {state === "paused" && <span class="soft">Paused</span>}
          {state === "active" && nextRunAt !== undefined && <span class="soft">Next run {formatUpcoming(nextRunAt)}</span>}
        </p>
      </div>
      <RunNowButton automation={automation} onStarted={onStarted} isSmall />
    </li>
  );
}

const upcomingDateFormat = new Intl.DateTimeFormat("en", {
  weekday: "short",
  day: "numeric",
  month: "short",
  hour: "2-digit",
  minute: "2-digit",
  hourCycle: "h23",
});

/** Formats a time that is to come: as a duration if it is within a day, otherwise as a date. @param now Unix milliseconds */
function formatUpcoming(time: string, now = Date.now()): string {
  const minutes = Math.round((Date.parse(time) - now) / MINUTE_MS);
  if (minutes < 1) return "now";
  if (minutes < 60) return `in ${minutes} min`;
  if (minutes < 24 * 60) return `in ${Math.floor(minutes / 60)} h${minutes % 60 === 0 ? "" : ` ${minutes % 60} min`}`;
  return `on ${upcomingDateFormat.format(Date.parse(time))}`;
}
