import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { NewAgent } from "#sdk";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { parseLabels } from "../../../shared/worker-labels.ts";
import { loadAgents } from "../gateway/agents.ts";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { ifUnchanged } from "../gateway/unchanged.ts";
import { prefer } from "../page/preferences.ts";
import { open, route } from "../page/router.ts";
import { markSaved, noteInput } from "../page/unsaved.ts";
import { Button } from "../ui/button.tsx";
import { Field, Problem, useAction } from "../ui/form.tsx";
import { Link } from "../ui/link.tsx";
import { requested } from "../ui/requested.ts";
import { Dot } from "../ui/status.tsx";
import { WorkerLabelsField } from "../ui/worker-labels-field.tsx";
import { PriceFields, readPrice } from "../usage/price-fields.tsx";
import { storedDefinition } from "./definitions.ts";

const FIELD_NAMES = {
  apiKey: "The key",
  key: "The key",
  url: "The URL",
  workerLabels: "The worker labels",
  model: "The model",
  title: "The name",
  command: "The program",
  pricing: "The price",
};

/** The gateway's remedies name the fields of an agent's entry. These are the words of the form for them. */
const FORM_WORDS = [
  ["the key that `apiKey` names", "the key"],
  ["set `apiKey`", "paste one"],
  ["`model`, `api` and `url`", "the model and the URL"],
  ["its `url`", "its URL"],
  ["`url`", "the URL"],
] as const;

export const PLAIN_INPUT = { autoComplete: "off", autoCapitalize: "none", spellcheck: false } as const;

/** The agent that a form stores. */
export interface Target {
  readonly agentType: string;
  /** Absent for a new agent. */
  readonly stored?: NewAgent;
}

interface AgentFormProps {
  readonly target: Target;
  readonly heading: string;
  /** Returns the agent that the fields describe. @throws Error with a message for the person */
  readonly definitionOf: (data: FormData) => NewAgent;
  /** A step that the button takes before the agent can be stored. */
  readonly before?: { readonly action: string; readonly busy: string; readonly run: () => Promise<void> } | undefined;
  /** Another way on, shown once that step has failed. */
  readonly alternative?: ComponentChildren;
  /** Whether a new key replaces a stored one. That of a stored agent always does. */
  readonly replacesKey?: boolean;
  readonly children: ComponentChildren;
}

/** Stores an agent and tests it. If it works, a new agent is chosen for the next task. */
export function AgentForm({ target, heading, definitionOf, before, alternative, replacesKey, children }: AgentFormProps): JSX.Element {
  const { agentType, stored } = target;
  const form = useRef<HTMLFormElement>(null);
  /** The stored agent on which the fields are based. */
  const base = useRef(stored);
  const first = useAction();
  const last = useAction();
  const [failure, setFailure] = useState<string | null>(null);
  useEffect(() => {
    if (stored === undefined) form.current?.querySelector("input")?.focus();
  }, []);
  const saveAndTest = async (data: FormData) => {
    const page = route.value;
    setFailure(null);
    const pricing = readPrice(data, agentType);
    const { workerLabels: _stored, ...definition } = definitionOf(data);
    const workerLabels = parseLabels(String(data.get("workerLabels") ?? ""));
    const body = { ...definition, ...(workerLabels.length > 0 && { workerLabels }), ...(pricing === undefined ? {} : { pricing }) };
    const { current: shown } = base;
    const reading = async () => {
      const { body: agent, etag } = await rest.agents.read({ agentType });
      return { body: storedDefinition(agent), etag };
    };
    // A new agent must not replace one that somebody else has added meanwhile.
    const condition = shown === undefined ? { ifNoneMatch: "*" } : await ifUnchanged(shown, reading(), { ...shown, ...body });
    // A working key stays until the new one has passed.
    const test = (replacesKey || stored !== undefined) && (body.key ?? body.keys) !== undefined;
    const written = await requested(() => rest.agents.write({ agentType, body: { ...body, test }, ...condition }), FIELD_NAMES);
    base.current = storedDefinition(written.body);
    markSaved(form.current);
    await loadAgents();
    const { ready, message = "" } = test ? { ready: true } : (await rest.agents.check({ agentType })).body;
    if (!ready) return setFailure(message);
    if (stored === undefined) prefer({ agent: agentType });
    // The person may have left during the test.
    if (route.value === page) open({ page: stored === undefined ? "home" : "agents" });
  };
  const { isBusy, problem, run } = before === undefined ? last : first;
  useEffect(() => {
    if (isBusy || failure !== null || problem !== null) form.current?.querySelector("footer")?.scrollIntoView({ block: "nearest" });
  }, [isBusy, failure, problem]);
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const data = new FormData(event.currentTarget as HTMLFormElement);
    if (!isBusy) run(before?.run ?? (() => saveAndTest(data)));
  };
  return (
    <div class="setup narrow">
      <header>
        <h2 dir="auto">{stored?.title ?? heading}</h2>
      </header>
      <form ref={form} class="setup-form" onSubmit={submit} onInput={noteInput}>
        {children}
        {stored === undefined && before === undefined && may("billing:write") && (
          <details>
            <summary>Price in credits (optional)</summary>
            <p class="soft">Budgets cover only agents with a price. You can change it later under Settings, Usage.</p>
            <div class="field-row">
              <PriceFields agentType={agentType} />
            </div>
          </details>
        )}
        {before === undefined && <WorkerLabelsField labels={stored?.workerLabels} />}
        <Problem message={problem && inFormWords(problem)} />
        {failure !== null && (
          <div class="test-failure" role="alert">
            <p>
              <strong class="bad">The test failed.</strong> {inFormWords(failure)}
            </p>
            <p>
              The agent is saved. Correct the fields and test again, or <Link to={{ page: "agents" }}>go to the list of agents</Link>.
            </p>
          </div>
        )}
        <footer>
          <p class="soft" role="status">
            {isBusy && <Dot state="working" />}
            {isBusy
              ? (before?.busy ?? "Testing… This can take half a minute.")
              : before === undefined && "The test sends one short prompt."}
          </p>
          {before !== undefined && problem !== null && alternative}
          <Button type="submit" variant="primary" disabled={isBusy}>
            {before?.action ?? (stored === undefined ? "Test and start" : "Save and test")}
          </Button>
        </footer>
      </form>
    </div>
  );
}

interface KeyFieldProps {
  readonly label: string;
  readonly hint: string;
  readonly isRequired: boolean;
  /** Page on which the person creates a key. */
  readonly keyPage?: string | undefined;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/** A field for a key. Its characters are not shown, and white space that was copied with it is dropped. */
export function KeyField({ label, hint, isRequired, keyPage, value, onChange }: KeyFieldProps): JSX.Element {
  const link = keyPage !== undefined && (
    <a href={keyPage} target="_blank" rel="noreferrer">
      Get a key
    </a>
  );
  return (
    <Field
      label={label}
      hint={
        <>
          {hint} {link}
        </>
      }
      class="input mono secret"
      required={isRequired}
      maxLength={SCALARS.AgentValue.maxLength}
      value={value}
      onInput={({ currentTarget }) => onChange(currentTarget.value.trim())}
      {...PLAIN_INPUT}
    />
  );
}

function inFormWords(message: string): string {
  return FORM_WORDS.reduce((worded, [field, words]) => worded.replace(field, words), message);
}
