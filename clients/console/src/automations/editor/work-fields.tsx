import type { JSX } from "preact";
import type { Agent, AutomationSession, Project } from "#sdk";
import { Choice, entriesOf, FieldRow } from "../../ui/fields.tsx";
import { Switch } from "../../ui/switch.tsx";
import { useRepositories } from "../../ui/use-lists.ts";
import { automationDraft, type Draft } from "./draft.ts";
import { SettingsField } from "./settings-field.tsx";
import { withFittingSettings } from "./step-changes.ts";
import { AgentChoice, StepsField } from "./steps-field.tsx";
import { TemplateField } from "./template-field.tsx";

const KINDS = { task: "One task", workflow: "Several steps", review: "Review" };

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
export function WorkFields({ draft, placeholders, agents, projects, onChange: report }: WorkFieldsProps): JSX.Element {
  const { isWorkflow, prompt, steps, agentType, projectId, session, review } = draft;
  const usualAgent = (of: Draft) =>
    of.agentType || (projects.find(({ id }) => id === of.projectId)?.agentType ?? agents.find((each) => each.isDefault)?.agentType ?? "");
  const agent = usualAgent(draft);
  const onChange = (changes: Partial<Draft>) => report(withFittingSettings(draft, changes, usualAgent));
  const choose = (kind: keyof typeof KINDS) => {
    // The task becomes the first step.
    const first = automationDraft({ name: "", steps: [{ type: "agent", name: "work", prompt }] }).steps;
    const reviewed: Partial<Draft> = kind === "review" ? { review: review ?? { repositoryId: "" }, session: "new" } : { review: null };
    onChange({ isWorkflow: kind === "workflow", steps: steps.length === 0 ? first : steps, ...reviewed });
  };
  return (
    <section>
      <Switch
        label="Kind of work"
        value={isWorkflow ? "workflow" : review === null ? "task" : "review"}
        choices={entriesOf(KINDS).map(([value, name]) => ({ value, name }))}
        onChange={choose}
      />
      {review !== null && (
        <ReviewedRepository value={review.repositoryId} onChange={(repositoryId) => onChange({ review: { repositoryId } })} />
      )}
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
          label={review === null ? "What should the agent do?" : "What is the pull request meant to do?"}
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
        {(projects.length > 0 || projectId !== "") && (
          <Choice
            label="Project"
            value={projectId}
            unknownName="A deleted project"
            choices={[["", "No project"], ...projects.map(({ id, name }) => [id, name] as const)]}
            onChange={(next) => onChange({ projectId: next })}
          />
        )}
        {!isWorkflow && review === null && (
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

function ReviewedRepository({ value, onChange }: { value: string; onChange: (repositoryId: string) => void }): JSX.Element {
  const choices = (useRepositories().value ?? []).map(({ id, name }) => [id, name] as const);
  return (
    <div class="field">
      <Choice
        label="Repository of the pull requests"
        value={value}
        choices={[["", "Choose a repository"], ...choices]}
        unknownName="A removed repository"
        required
        onChange={onChange}
      />
      <span class="soft hint">Each run reviews the pull request of its webhook, and tests the findings. The agent needs a sandbox.</span>
    </div>
  );
}
