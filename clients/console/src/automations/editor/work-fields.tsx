import type { JSX } from "preact";
import type { Agent, AutomationSession, Project } from "#sdk";
import { Choice, entriesOf, FieldRow } from "../../ui/fields.tsx";
import { Switch } from "../../ui/switch.tsx";
import { automationDraft, type Draft } from "./draft.ts";
import { SettingsField } from "./settings-field.tsx";
import { AgentChoice, StepsField } from "./steps-field.tsx";
import { TemplateField } from "./template-field.tsx";

const KINDS = { task: "One task", workflow: "Several steps" };

const SESSION_CHOICES: Record<AutomationSession, string> = {
  own: "Continue the same session",
  new: "A new session for each run",
};

interface WorkFieldsProps {
  readonly draft: Draft;
  readonly placeholders: readonly string[];
  readonly agents: readonly Agent[];
  readonly projects: readonly Project[];
  readonly onChange: (changes: Partial<Draft>) => void;
}

/** What agents do in a run, and where. */
export function WorkFields({ draft, placeholders, agents, projects, onChange }: WorkFieldsProps): JSX.Element {
  const { isWorkflow, prompt, steps, agentType, projectId, session } = draft;
  const agent =
    agentType || (projects.find(({ id }) => id === projectId)?.agentType ?? agents.find((each) => each.isDefault)?.agentType ?? "");
  const choose = (kind: "task" | "workflow") => {
    // The task becomes the first step.
    const first = automationDraft({ name: "", steps: [{ type: "agent", name: "work", prompt }] }).steps;
    onChange({ isWorkflow: kind === "workflow", steps: steps.length === 0 ? first : steps });
  };
  return (
    <section>
      <Switch
        label="Kind of work"
        value={isWorkflow ? "workflow" : "task"}
        choices={(["task", "workflow"] as const).map((value) => ({ value, name: KINDS[value] }))}
        onChange={choose}
      />
      {isWorkflow ? (
        <StepsField
          steps={steps}
          usualAgent={agent}
          agents={agents}
          placeholders={placeholders}
          onChange={(next) => onChange({ steps: next })}
        />
      ) : (
        <TemplateField
          label="What should the agent do?"
          value={prompt}
          placeholders={placeholders}
          onChange={(next) => onChange({ prompt: next })}
        />
      )}
      <FieldRow>
        <AgentChoice
          label={isWorkflow ? "Agent of steps without their own" : "Agent"}
          agents={agents}
          value={agentType}
          onChange={(next) => onChange({ agentType: next })}
        />
        {projects.length > 0 && (
          <Choice
            label="Project"
            value={projectId}
            choices={[["", "No project"], ...projects.map(({ id, name }) => [id, name] as const)]}
            onChange={(next) => onChange({ projectId: next })}
          />
        )}
        {!isWorkflow && (
          <Choice
            label="Conversation"
            value={session}
            choices={entriesOf(SESSION_CHOICES)}
            onChange={(next) => onChange({ session: next })}
          />
        )}
      </FieldRow>
      <SettingsField agentType={agent} value={draft.settings} onChange={(settings) => onChange({ settings })} />
    </section>
  );
}
