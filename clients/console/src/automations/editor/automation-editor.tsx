import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import type { Automation, AutomationReport, AutomationTrigger, CatchUpPolicy, GithubPostKind, OverlapPolicy } from "#sdk";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { policyText, retentionOf, tenantPolicyText } from "../../../../shared/retention.ts";
import { agentChoicesOf } from "../../../../shared/sandbox-notes.ts";
import { SandboxNote } from "../../composer/sandbox-note.tsx";
import { hasPrices } from "../../gateway/agents.ts";
import { rest } from "../../gateway/rest.ts";
import { ifUnchanged } from "../../gateway/unchanged.ts";
import { AdvanceFields } from "../../landings/advance-fields.tsx";
import { open, route } from "../../page/router.ts";
import { markUnsaved, mayDiscard } from "../../page/unsaved.ts";
import { RetentionDialog } from "../../retention/retention-dialog.tsx";
import { RetentionFields } from "../../retention/retention-fields.tsx";
import { PageFrame } from "../../shell/page-frame.tsx";
import { Button } from "../../ui/button.tsx";
import { ExampleCards } from "../../ui/example-cards.tsx";
import { Failure } from "../../ui/failure.tsx";
import { Choice, entriesOf, FieldRow, TextField } from "../../ui/fields.tsx";
import { Checkbox, Problem, useAction } from "../../ui/form.tsx";
import { requested } from "../../ui/requested.ts";
import { Skeleton } from "../../ui/status.tsx";
import { useAgents, useProjects } from "../../ui/use-lists.ts";
import { useLoaded } from "../../ui/use-loaded.ts";
import { chosenExample, EXAMPLES } from "../examples.ts";
import {
  automationDraft,
  automationPatch,
  type Draft,
  EMPTY,
  enteredGithubField,
  type GithubDraft,
  hasNewSessions,
  newAutomation,
  type PolicyDraft,
  type RunLimitsDraft,
} from "./draft.ts";
import { NextRuns, TriggersField } from "./trigger-fields.tsx";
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

const PERMISSION_CHOICES = { allow: "Allow", reject: "Reject", ask: "Ask me" };

const QUESTION_CHOICES = { dismiss: "Dismiss", ask: "Ask me" };

const GIT_CHOICES = { read: "Fetch only", write: "Fetch and push" };

const GITHUB_POST_CHOICES: Record<GithubPostKind | "", string> = {
  "": "No",
  comment: "As a comment",
  review: "As a review of the pull request",
  pullRequest: "As a pull request with the changes",
};

/** Creates an automation, or changes one. */
export function AutomationEditorPage(): JSX.Element {
  const { value: page } = route;
  const automationId = "automationId" in page ? page.automationId : null;
  const {
    value: found,
    problem,
    reload,
  } = useLoaded(async () => (automationId === null ? null : (await rest.automations.read({ automationId })).body), [automationId]);
  if (automationId === null) return <Editor automation={null} />;
  if (found !== null) return <Editor key={found.id} automation={found} />;
  return (
    <PageFrame title="Edit" back={{ page: "automation", automationId }}>
      {problem === null ? <Skeleton lines={8} /> : <Failure message={problem} onRetry={reload} />}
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
  const [isPreviewing, setPreviewing] = useState(false);
  const agents = useAgents().value ?? [];
  const projects = useProjects().value ?? [];
  const form = useRef<HTMLFormElement>(null);
  const change = (changes: Partial<Draft>) => {
    markUnsaved(form.current);
    setDraft((before) => ({ ...before, ...changes }));
  };
  const back = automation === null ? ({ page: "automations" } as const) : ({ page: "automation", automationId: automation.id } as const);
  const placeholders = ["time", ...new Set(draft.triggers.flatMap(({ type }) => PLACEHOLDERS[type]))];
  const save = async () => {
    const { id } = await requested(async () => {
      if (automation === null) return (await rest.automations.create({ body: newAutomation(draft) })).body;
      const [automationId, body] = [automation.id, automationPatch(draft, automation)];
      const condition = await ifUnchanged(automation, rest.automations.read({ automationId }), body);
      return (await rest.automations.update({ automationId, body, ...condition })).body;
    });
    chosenExample.value = null;
    open({ page: "automation", automationId: id }, true);
  };
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const retention = policyText(newAutomation(draft).retention ?? {});
    if (automation !== null && retention !== "" && retention !== policyText(automation.retention ?? {})) setPreviewing(true);
    else run(save);
  };
  return (
    <PageFrame title={automation === null ? "New automation" : `Edit ${automation.name}`} back={back}>
      {automation === null && (
        <section>
          <h2>Begin with an example</h2>
          <ExampleCards
            label="Begin with an example"
            examples={EXAMPLES}
            onChoose={(example) => mayDiscard() && setDraft(automationDraft(example.automation))}
          />
        </section>
      )}
      <form ref={form} class="editor" onSubmit={submit}>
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
        <SandboxNote
          choices={agentChoicesOf(
            { ...draft, steps: draft.isWorkflow ? draft.steps : undefined },
            projects.find(({ id }) => id === draft.projectId),
          )}
          approves={draft.policy.permissions === "allow"}
        />
        <GithubFields draft={draft.github} onChange={(github) => change({ github })} />
        <Choice
          label="Send me the answer"
          value={draft.report}
          choices={entriesOf(REPORT_CHOICES)}
          onChange={(report) => change({ report })}
        />
        {hasNewSessions(draft) && <Retention draft={draft} onChange={change} />}
        <Limits draft={draft} isNew={automation === null} onChange={change} />
        <Problem message={problem} />
        <footer>
          <Button type="submit" variant="primary" disabled={isBusy}>
            {automation === null ? "New automation" : "Save"}
          </Button>
          <Button onClick={() => open(back)}>Cancel</Button>
        </footer>
      </form>
      {isPreviewing && automation !== null && (
        <RetentionDialog policy={draft.retention} automationId={automation.id} onSave={save} onClose={() => setPreviewing(false)} />
      )}
    </PageFrame>
  );
}

function Retention({ draft, onChange }: Omit<LimitsProps, "isNew">): JSX.Element {
  const ofTenant = useLoaded(async () => retentionOf((await rest.tenantSettings.read()).body.settings), []).value;
  return (
    <section>
      <h2>How long should its sessions stay?</h2>
      <p class="soft">This skips sessions that a person has continued or renamed. {tenantPolicyText(ofTenant ?? {})}</p>
      <RetentionFields policy={draft.retention} onChange={(retention) => onChange({ retention })} />
    </section>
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
        {(hasPrices() || maxCost) && (
          <TextField
            label="Highest cost of a run in credits (optional)"
            value={maxCost}
            onChange={(cost) => onChange({ maxCost: cost })}
            input={{ inputMode: "decimal", required: false }}
          />
        )}
      </FieldRow>
      <RunLimitFields limits={draft.limits} onChange={(limits) => onChange({ limits })} />
    </details>
  );
}

/** The limits that stop an automation when nobody watches it. */
function RunLimitFields({ limits, onChange }: { limits: RunLimitsDraft; onChange: (limits: RunLimitsDraft) => void }): JSX.Element {
  const field = (name: keyof RunLimitsDraft) => ({
    value: limits[name],
    onChange: (value: string) => onChange({ ...limits, [name]: value }),
  });
  return (
    <>
      <FieldRow>
        <TextField label="Most runs per day (optional)" {...field("maxRunsPerDay")} input={{ type: "number", min: 1, required: false }} />
        {(hasPrices() || limits.maxCostPerDay) && (
          <TextField
            label="Highest cost per day in credits (optional)"
            {...field("maxCostPerDay")}
            input={{ inputMode: "decimal", required: false }}
          />
        )}
      </FieldRow>
      <FieldRow>
        <TextField
          label="Pause after this many failed runs in a row"
          {...field("maxFailures")}
          input={{ type: "number", min: 1, required: false, placeholder: String(LIMITS.automationFailures) }}
        />
      </FieldRow>
    </>
  );
}

interface PolicyFieldsProps {
  readonly policy: PolicyDraft;
  /** They decide on the defaults. */
  readonly triggers: readonly AutomationTrigger[];
  readonly onChange: (policy: PolicyDraft) => void;
}

/** What the agents of an automation may do. */
function PolicyFields({ policy, triggers, onChange }: PolicyFieldsProps): JSX.Element {
  const isExposed = triggers.some(({ type }) => type === "webhook" || type === "event");
  const { land } = policy;
  const { stopBeforeMerge: _stop, allowNoChecks: _allow, bots: _bots, ...limits } = land ?? {};
  return (
    <section>
      <h2>What may the agent do?</h2>
      {isExposed && <p class="soft">Calls and events can contain text from strangers, so the agent is read-only by default.</p>}
      <FieldRow>
        <Choice
          label="If it asks for permission"
          value={policy.permissions}
          choices={withDefault(PERMISSION_CHOICES, isExposed ? "reject" : "ask")}
          onChange={(permissions) => onChange({ ...policy, permissions })}
        />
        <Choice
          label="If it has a question"
          value={policy.questions}
          choices={withDefault(QUESTION_CHOICES, isExposed ? "dismiss" : "ask")}
          onChange={(questions) => onChange({ ...policy, questions })}
        />
        <Choice
          label="Git"
          value={policy.git}
          choices={withDefault(GIT_CHOICES, isExposed ? "read" : "write")}
          onChange={(git) => onChange({ ...policy, git })}
        />
      </FieldRow>
      <TextField
        label="Only these hosts (optional)"
        hint="For example github.com, *.npmjs.org, or none. This limit needs a sandbox."
        value={policy.hosts}
        onChange={(hosts) => onChange({ ...policy, hosts })}
        input={{ required: false, autocapitalize: "off", spellcheck: false }}
      />
      <Choice
        label="Land its work"
        value={land?.way ?? ""}
        choices={entriesOf({ "": "No", folder: "Into the folder", remote: "At the git server", pull_request: "By pull request" })}
        onChange={(way) => onChange({ ...policy, land: way === "" ? undefined : { ...limits, way } })}
      />
      {land && (
        <p class="soft">No person reads the work. It lands once the tests pass{!land.skipReview && " and its reviewer finds nothing"}.</p>
      )}
      {land && <AdvanceFields options={land} onChange={(changed) => onChange({ ...policy, land: changed })} />}
      {land?.way === "pull_request" && (
        <Checkbox
          checked={land.stopBeforeMerge === true}
          onChange={(stopBeforeMerge) => onChange({ ...policy, land: { ...land, stopBeforeMerge } })}
        >
          Stop before the merge
        </Checkbox>
      )}
      {isExposed && land && !land.stopBeforeMerge && (
        <p class="soft">Whoever writes the text of a call or an event can get code into your branch.</p>
      )}
    </section>
  );
}

function withDefault<Value extends string>(names: Readonly<Record<Value, string>>, usual: NoInfer<Value>): [Value | "", string][] {
  return [["", `Default (${names[usual]})`], ...entriesOf(names)];
}

/** Fields for the results at GitHub. */
function GithubFields({ draft, onChange }: { draft: GithubDraft; onChange: (draft: GithubDraft) => void }): JSX.Element {
  const field = (name: "labels" | "repository" | "number", label: string, hint: string, input: JSX.IntrinsicElements["input"] = {}) => (
    <TextField
      label={label}
      hint={hint}
      value={draft[name]}
      onChange={(value) => onChange({ ...draft, [name]: value })}
      input={{ required: false, ...input }}
    />
  );
  const hasThread = draft.post !== "pullRequest";
  return (
    <>
      <FieldRow>
        <Choice
          label="Post the answer at GitHub"
          value={draft.post}
          choices={entriesOf(GITHUB_POST_CHOICES)}
          onChange={(post) => onChange({ ...draft, post })}
        />
        {hasThread && field("labels", "Labels that the agent may add (optional)", "Separated by commas, such as bug, question")}
      </FieldRow>
      {hasThread && enteredGithubField(draft).github !== undefined && (
        <FieldRow>
          {field("repository", "Only in this repository (optional)", "Such as acme/website")}
          {field("number", "Issue or pull request (optional)", "Its number. By default the one that GitHub reports", {
            type: "number",
            min: 1,
          })}
        </FieldRow>
      )}
    </>
  );
}
