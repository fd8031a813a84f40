import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Automation, AutomationReport, CatchUpPolicy, OverlapPolicy } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { open, route } from "../page/router.ts";
import { PageFrame } from "../shell/page-frame.tsx";
import { Button } from "../ui/button.tsx";
import { ExampleCards } from "../ui/example-cards.tsx";
import { Failure } from "../ui/failure.tsx";
import { Choice, entriesOf, FieldRow, TextField } from "../ui/fields.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { Skeleton } from "../ui/status.tsx";
import { useAgents, useProjects } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { RunLimitFields } from "./brake-fields.tsx";
import { automationDraft, automationPatch, type Draft, EMPTY, newAutomation } from "./draft.ts";
import { chosenExample, EXAMPLES } from "./examples.ts";
import { GithubFields } from "./github-fields.tsx";
import { NextRuns } from "./next-runs.tsx";
import { PolicyFields } from "./policy-fields.tsx";
import { TriggersField } from "./trigger-fields.tsx";
import { WorkFields } from "./work-fields.tsx";

const REPORT_CHOICES: Record<AutomationReport, string> = {
  never: "Never",
  findings: "Only if there is something to report",
  always: "After every run",
};

const OVERLAP_CHOICES: Record<OverlapPolicy, string> = {
  skip: "Skip the new one",
  queue: "Start the new one afterwards",
  allow: "Run both at once",
};

const CATCH_UP_CHOICES: Record<CatchUpPolicy, string> = {
  one: "Make up for the last run",
  all: "Make up for up to ten runs",
  none: "Leave it out",
};

/** Creates an automation, or changes one. */
export function AutomationEditorPage(): JSX.Element {
  const { value: page } = route;
  const automationId = "automationId" in page ? page.automationId : null;
  const [attempts, setAttempts] = useState(0);
  const { value: found, problem } = useLoaded(
    async () => (automationId === null ? null : (await rest.automations.read({ automationId })).body),
    [automationId, attempts],
  );
  if (automationId === null) return <Editor automation={null} />;
  if (found !== null) return <Editor key={found.id} automation={found} />;
  return (
    <PageFrame title="Edit" back={{ page: "automation", automationId }}>
      {problem === null ? <Skeleton lines={8} /> : <Failure message={problem.message} onRetry={() => setAttempts(attempts + 1)} />}
    </PageFrame>
  );
}

/** Placeholders of prompts, by the kind of trigger that fills them. */
const PLACEHOLDERS = { event: ["event.type", "event.subject"], webhook: ["body"], schedule: [], interval: [] } as const;

/** @param automation the one that is changed; null for a new one */
function Editor({ automation }: { automation: Automation | null }): JSX.Element {
  const [draft, setDraft] = useState(() => {
    const begun = automation ?? chosenExample.value?.automation;
    return begun === undefined ? EMPTY : automationDraft(begun);
  });
  const { run, isBusy, problem } = useAction();
  const agents = useAgents().value ?? [];
  const projects = useProjects().value ?? [];
  const change = (changes: Partial<Draft>) => setDraft((before) => ({ ...before, ...changes }));
  const back = automation === null ? ({ page: "automations" } as const) : ({ page: "automation", automationId: automation.id } as const);
  const placeholders = ["time", ...new Set(draft.triggers.flatMap(({ type }) => PLACEHOLDERS[type]))];
  const save = async () => {
    const { id } = await requested(async () =>
      automation === null
        ? (await rest.automations.create({ body: newAutomation(draft) })).body
        : (await rest.automations.update({ automationId: automation.id, body: automationPatch(draft, automation) })).body,
    );
    chosenExample.value = null;
    open({ page: "automation", automationId: id }, true);
  };
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    run(save);
  };
  return (
    <PageFrame title={automation === null ? "New automation" : `Edit ${automation.name}`} back={back}>
      {automation === null && (
        <section>
          <h2>Begin with an example</h2>
          <ExampleCards
            label="Begin with an example"
            examples={EXAMPLES}
            onChoose={(example) => setDraft(automationDraft(example.automation))}
          />
        </section>
      )}
      <form class="editor" onSubmit={submit}>
        <TextField
          label="Name"
          value={draft.name}
          onChange={(name) => change({ name })}
          input={{ maxLength: 200, placeholder: "Nightly review", dir: "auto" }}
        />
        <WorkFields draft={draft} placeholders={placeholders} agents={agents} projects={projects} onChange={change} />
        <section>
          <h2>When should it run?</h2>
          <TriggersField
            triggers={draft.triggers}
            onChange={(triggers) => change({ triggers })}
            webhookSecret={draft.webhookSecret}
            onSecret={(webhookSecret) => change({ webhookSecret })}
            hasSecret={automation?.triggers.some((trigger) => trigger.type === "webhook" && trigger.scheme !== "none") ?? false}
          />
          <NextRuns triggers={draft.triggers} />
        </section>
        <PolicyFields policy={draft.policy} triggers={draft.triggers} onChange={(policy) => change({ policy })} />
        <GithubFields draft={draft.github} onChange={(github) => change({ github })} />
        <Choice
          label="Send me the answer"
          value={draft.report}
          choices={entriesOf(REPORT_CHOICES)}
          onChange={(report) => change({ report })}
        />
        <Limits draft={draft} isNew={automation === null} onChange={change} />
        <Problem message={problem} />
        <footer>
          <Button type="submit" variant="primary" disabled={isBusy}>
            {automation === null ? "New automation" : "Save"}
          </Button>
          <Button onClick={() => open(back)}>Cancel</Button>
        </footer>
      </form>
    </PageFrame>
  );
}

interface LimitsProps {
  draft: Draft;
  isNew: boolean;
  onChange: (changes: Partial<Draft>) => void;
}

function Limits({ draft, isNew, onChange }: LimitsProps): JSX.Element {
  const { overlap, catchUp, timeoutMinutes, maxCost } = draft;
  const overlaps = [...(isNew ? [["", "Queue with events or webhooks, else skip"] as const] : []), ...entriesOf(OVERLAP_CHOICES)];
  return (
    <details>
      <summary>Limits and exceptions</summary>
      <FieldRow>
        <Choice label="If the last run has not ended" value={overlap} choices={overlaps} onChange={(next) => onChange({ overlap: next })} />
        <Choice
          label="If the gateway was not running in time"
          value={catchUp}
          choices={entriesOf(CATCH_UP_CHOICES)}
          onChange={(next) => onChange({ catchUp: next })}
        />
      </FieldRow>
      <FieldRow>
        <TextField
          label="Longest run in minutes"
          value={String(timeoutMinutes)}
          onChange={(minutes) => onChange({ timeoutMinutes: Number(minutes) })}
          input={{ type: "number", min: 1, max: 1440 }}
        />
        <TextField
          label="Highest cost of a run in credits (optional)"
          value={maxCost}
          onChange={(cost) => onChange({ maxCost: cost })}
          input={{ inputMode: "decimal", required: false }}
        />
      </FieldRow>
      <RunLimitFields brakes={draft.brakes} onChange={(brakes) => onChange({ brakes })} />
    </details>
  );
}
