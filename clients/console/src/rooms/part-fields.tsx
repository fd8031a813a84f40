import type { ComponentChildren, JSX } from "preact";
import { SandboxNote } from "../composer/sandbox-note.tsx";
import { hasPrices } from "../gateway/agents.ts";
import { may } from "../gateway/client.ts";
import { Button } from "../ui/button.tsx";
import { Choice, FieldRow, TextField } from "../ui/fields.tsx";
import { Checkbox } from "../ui/form.tsx";
import { Icon } from "../ui/icon.tsx";
import { useAgents } from "../ui/use-lists.ts";
import { type AgentDraft, type EventDraft, NEW_EVENT } from "./draft.ts";

/** Hint of the fields that take a list of names. */
export const NAMES_HINT = "Names with commas between them; * for all.";

const MAX_EVENTS = 50;
const MAX_AGENTS = 5;
const NAME = { maxLength: 64, autocapitalize: "none", spellcheck: false } as const;

/** The events that a room accepts. */
export function EventsField({
  events,
  onChange,
}: {
  events: readonly EventDraft[];
  onChange: (events: EventDraft[]) => void;
}): JSX.Element {
  const added = events.length < MAX_EVENTS ? NEW_EVENT : null;
  return (
    <Parts
      title="Events"
      why="The room accepts only these events. The name * stands for all other names."
      noun="Event"
      add="Add an event"
      added={added}
      parts={events}
      onChange={onChange}
    >
      {({ name, history, description, schema, backendOnly, droppable }, change) => (
        <>
          <FieldRow>
            <TextField label="Event name" value={name} onChange={(next) => change({ name: next })} input={NAME} />
            <TextField
              label="Number to store"
              value={history}
              onChange={(next) => change({ history: next })}
              input={{ type: "number", min: 0, max: 100_000, required: false, placeholder: "None" }}
            />
          </FieldRow>
          <TextField
            label="Description"
            value={description}
            onChange={(next) => change({ description: next })}
            input={{ maxLength: 2000, required: false, dir: "auto" }}
          />
          <label class="field">
            JSON Schema of the data
            <textarea
              class="input room-schema"
              value={schema}
              placeholder={'{ "type": "object", "required": ["text"] }'}
              spellcheck={false}
              onInput={({ currentTarget }) => change({ schema: currentTarget.value })}
            />
          </label>
          <Checkbox checked={backendOnly} onChange={() => change({ backendOnly: !backendOnly })}>
            Backend only: sent by agents and by those who manage the room
          </Checkbox>
          <Checkbox checked={droppable} onChange={() => change({ droppable: !droppable })}>
            Droppable: slow clients skip it, and it cannot be stored
          </Checkbox>
        </>
      )}
    </Parts>
  );
}

interface AgentsFieldProps {
  readonly agents: readonly AgentDraft[];
  /** Name of the event that a new agent listens to and answers with. */
  readonly firstEvent: string | undefined;
  readonly onChange: (agents: AgentDraft[]) => void;
}

/** The agents that take part in a room. */
export function AgentsField({ agents, firstEvent = "*", onChange }: AgentsFieldProps): JSX.Element {
  const catalogue = useAgents().value ?? [];
  const choices = catalogue.map(({ agentType, title }) => [agentType, title] as const);
  const [agentType] = choices.find(([type]) => !agents.some((agent) => agent.agentType === type)) ?? [];
  const event = firstEvent === "*" ? "message" : firstEvent;
  const mayAdd = agentType !== undefined && agents.length < MAX_AGENTS && may("session:create");
  const added = mayAdd ? { agentType, events: event, answerEvent: event, instructions: "", visitorTurns: "", visitorCost: "" } : null;
  return (
    <Parts
      title="Agents"
      why="Agents answer events. They work with the permissions and at the cost of the person who has changed them last."
      noun="Agent"
      add="Add an agent"
      added={added}
      parts={agents}
      onChange={onChange}
    >
      {(agent, change) => (
        <>
          <FieldRow>
            <Choice label="Agent" value={agent.agentType} choices={choices} onChange={(next) => change({ agentType: next })} />
            <TextField label="Listens to" value={agent.events} onChange={(events) => change({ events })} input={{ title: NAMES_HINT }} />
            <TextField label="Answers with" value={agent.answerEvent} onChange={(answerEvent) => change({ answerEvent })} input={NAME} />
          </FieldRow>
          <FieldRow>
            <TextField
              label="Daily turns for visitors"
              value={agent.visitorTurns}
              onChange={(visitorTurns) => change({ visitorTurns })}
              input={{ type: "number", min: 0, max: 100_000, required: false, placeholder: "None" }}
            />
            {(hasPrices() || agent.visitorCost) && (
              <TextField
                label="Daily credits for visitors"
                value={agent.visitorCost}
                onChange={(visitorCost) => change({ visitorCost })}
                input={{ inputMode: "decimal", required: false, disabled: Number(agent.visitorTurns) === 0, placeholder: "No limit" }}
              />
            )}
          </FieldRow>
          <SandboxNote choices={[agent]} />
          <label class="field">
            Instructions
            <textarea
              class="input"
              dir="auto"
              maxLength={10_000}
              value={agent.instructions}
              onInput={({ currentTarget }) => change({ instructions: currentTarget.value })}
            />
          </label>
        </>
      )}
    </Parts>
  );
}

interface PartsProps<Part> {
  readonly title: string;
  readonly why: string;
  /** Name of a part, before its position. */
  readonly noun: string;
  /** Text of the button that adds a part. */
  readonly add: string;
  /** The part that it adds; null if there can be no more. */
  readonly added: Part | null;
  readonly parts: readonly Part[];
  readonly onChange: (parts: Part[]) => void;
  /** Draws the fields of a part. */
  readonly children: (part: Part, change: (changes: Partial<Part>) => void) => ComponentChildren;
}

/** A list of cards that can be added and removed. */
function Parts<Part>({ title, why, noun, add, added, parts, onChange, children }: PartsProps<Part>): JSX.Element {
  return (
    <section>
      <h2>{title}</h2>
      <p class="soft">{why}</p>
      {parts.map((part, index) => {
        const name = `${noun} ${index + 1}`;
        return (
          <fieldset key={name} class="card" aria-label={name}>
            <div class="part-header">
              <strong>{name}</strong>
              <Button variant="icon" aria-label={`Remove ${name}`} onClick={() => onChange(parts.toSpliced(index, 1))}>
                <Icon name="close" />
              </Button>
            </div>
            {children(part, (changes) => onChange(parts.with(index, { ...part, ...changes })))}
          </fieldset>
        );
      })}
      {added !== null && (
        <Button class="room-add" onClick={() => onChange([...parts, added])}>
          <Icon name="plus" /> {add}
        </Button>
      )}
    </section>
  );
}
