import type { JSX } from "preact";
import type { Agent } from "#sdk";
import { Button } from "../../ui/button.tsx";
import { Choice, FieldRow, TextField } from "../../ui/fields.tsx";
import { Icon } from "../../ui/icon.tsx";
import { freeName, type Start, type StepDraft } from "./draft.ts";
import { SettingsField } from "./settings-field.tsx";
import { moveStep, removeStep, renameStep, stepAgentType } from "./step-changes.ts";
import { TemplateField } from "./template-field.tsx";

const STEP_KINDS = { agent: "An agent works", approval: "A person decides" };

interface StepsFieldProps {
  readonly steps: readonly StepDraft[];
  /** Agent of steps without their own. */
  readonly usualAgent: string;
  readonly agents: readonly Agent[];
  readonly placeholders: readonly string[];
  readonly onChange: (steps: readonly StepDraft[]) => void;
}

/** The steps of a workflow. */
export function StepsField({ steps, usualAgent, agents, placeholders, onChange }: StepsFieldProps): JSX.Element {
  const add = (type: StepDraft["type"]) => {
    const name = freeName(steps, type === "agent" ? "work" : "decide");
    const step = {
      key: crypto.randomUUID(),
      type,
      name,
      start: "after",
      text: "",
      agentType: "",
      continues: "",
      settings: null,
      withinHours: 168,
    } as const;
    onChange([...steps, step]);
  };
  return (
    <>
      <ol class="step-drafts">
        {steps.map((step, index) => (
          <li key={step.key}>
            <StepFields
              step={step}
              agentType={stepAgentType(step, steps.slice(0, index)) || usualAgent}
              earlier={steps.slice(0, index)}
              isLast={index === steps.length - 1}
              agents={agents}
              placeholders={placeholders}
              onChange={(changes) => onChange(steps.with(index, { ...step, ...changes }))}
              onRename={(name) => onChange(renameStep(steps, step.key, name))}
              onMove={(by) => onChange(moveStep(steps, step.key, by))}
              onRemove={() => onChange(removeStep(steps, step.key))}
            />
          </li>
        ))}
      </ol>
      <p class="list-actions">
        <Button size="small" onClick={() => add("agent")}>
          <Icon name="plus" size={14} />
          Add a step
        </Button>
        <Button size="small" onClick={() => add("approval")}>
          <Icon name="plus" size={14} />
          Add a decision
        </Button>
      </p>
    </>
  );
}

interface StepFieldsProps {
  readonly step: StepDraft;
  /** Agent that works in the step. */
  readonly agentType: string;
  /** Steps above this one. */
  readonly earlier: readonly StepDraft[];
  readonly isLast: boolean;
  readonly agents: readonly Agent[];
  readonly placeholders: readonly string[];
  readonly onChange: (changes: Partial<StepDraft>) => void;
  readonly onRename: (name: string) => void;
  readonly onMove: (by: -1 | 1) => void;
  readonly onRemove: () => void;
}

function StepFields(properties: StepFieldsProps): JSX.Element {
  const { step, earlier, isLast, agents, placeholders, onChange, onRename, onMove, onRemove } = properties;
  const { type, name, continues } = step;
  const results = earlier.map((other) => `steps.${other.name}.result`);
  const sessions = earlier
    .filter((other) => other.type === "agent")
    .map((other) => [other.name, `Continue that of ${other.name}`] as const);
  return (
    <fieldset class="card step-draft">
      <legend class="unseen">Step {earlier.length + 1}</legend>
      <div class="part-header">
        <strong>{STEP_KINDS[type]}</strong>
        {earlier.length > 0 && (
          <Button variant="icon" aria-label={`Move ${name} up`} onClick={() => onMove(-1)}>
            <Icon name="up" />
          </Button>
        )}
        {!isLast && (
          <Button variant="icon" aria-label={`Move ${name} down`} onClick={() => onMove(1)}>
            <Icon name="down" />
          </Button>
        )}
        <Button variant="icon" aria-label={`Remove ${name}`} onClick={onRemove}>
          <Icon name="close" />
        </Button>
      </div>
      <TemplateField
        label={type === "agent" ? "What should the agent do?" : "What should the person decide?"}
        value={step.text}
        rows={type === "agent" ? 4 : 2}
        placeholders={[...results, ...placeholders]}
        onChange={(value) => onChange({ text: value })}
      />
      <FieldRow>
        <TextField
          label="Name"
          value={name}
          onChange={onRename}
          input={{ pattern: "[a-z][a-z0-9_]{0,39}", title: "Small letters, digits and _", autocapitalize: "off", spellcheck: false }}
        />
        {earlier.length > 0 && <StartChoice start={step.start} onChange={(start) => onChange({ start })} />}
        {type === "agent" && sessions.length > 0 && (
          <Choice
            label="Session"
            value={continues}
            choices={[["", "A new session"], ...sessions]}
            onChange={(value) => onChange({ continues: value })}
          />
        )}
        {type === "agent" && continues === "" && (
          <AgentChoice agents={agents} value={step.agentType} onChange={(agentType) => onChange({ agentType })} />
        )}
        {type === "approval" && (
          <TextField
            label="Hours to decide"
            value={String(step.withinHours)}
            onChange={(value) => onChange({ withinHours: Number(value) })}
            input={{ type: "number", min: 1, max: 720 }}
          />
        )}
      </FieldRow>
      {type === "agent" && (
        <SettingsField agentType={properties.agentType} value={step.settings} onChange={(settings) => onChange({ settings })} />
      )}
    </fieldset>
  );
}

/** Value of a choice for a start after steps that are named. */
const CUSTOM = "custom";

function StartChoice({ start, onChange }: { start: Start; onChange: (start: Start) => void }): JSX.Element {
  const choices = [
    ["after", "after the steps above"],
    ["with", "together with the step above"],
    ...(typeof start === "string" ? [] : [[CUSTOM, start.length === 0 ? "at once" : `after ${start.join(", ")}`] as const]),
  ] as const;
  return (
    <Choice
      label="Starts"
      value={typeof start === "string" ? start : CUSTOM}
      choices={choices}
      onChange={(value) => value !== CUSTOM && onChange(value)}
    />
  );
}

interface AgentChoiceProps {
  readonly label?: string;
  readonly agents: readonly Agent[];
  /** Empty for the default agent. */
  readonly value: string;
  readonly onChange: (agentType: string) => void;
}

export function AgentChoice({ label = "Agent", agents, value, onChange }: AgentChoiceProps): JSX.Element {
  const choices = agents.map(({ agentType, title }) => [agentType, title] as const);
  return <Choice label={label} value={value} choices={[["", "Default agent"], ...choices]} onChange={onChange} />;
}
