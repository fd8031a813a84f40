import type { JSX } from "preact";
import type { AutomationTrigger } from "#sdk";
import { Choice, entriesOf, FieldRow, TextField } from "../ui/fields.tsx";
import type { PolicyDraft } from "./policy-draft.ts";

const PERMISSION_CHOICES = { allow: "Allow", reject: "Reject", ask: "Ask me" };

const QUESTION_CHOICES = { dismiss: "Dismiss", ask: "Ask me" };

const GIT_CHOICES = { read: "Fetch only", write: "Fetch and push" };

interface PolicyFieldsProps {
  readonly policy: PolicyDraft;
  /** They decide on the defaults. */
  readonly triggers: readonly AutomationTrigger[];
  readonly onChange: (policy: PolicyDraft) => void;
}

/** What the agents of an automation may do. */
export function PolicyFields({ policy, triggers, onChange }: PolicyFieldsProps): JSX.Element {
  const isExposed = triggers.some(({ type }) => type === "webhook" || type === "event");
  return (
    <section>
      <h2>What may the agent do?</h2>
      {isExposed && <p class="soft">Calls and events carry text of strangers, so the defaults are read-only.</p>}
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
        hint="Such as github.com, *.npmjs.org, or none. Needs a sandbox."
        value={policy.hosts}
        onChange={(hosts) => onChange({ ...policy, hosts })}
        input={{ required: false, autocapitalize: "off", spellcheck: false }}
      />
    </section>
  );
}

function withDefault<Value extends string>(names: Readonly<Record<Value, string>>, usual: NoInfer<Value>): [Value | "", string][] {
  return [["", `Default (${names[usual]})`], ...entriesOf(names)];
}
