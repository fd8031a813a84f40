import type { ComponentChildren, JSX } from "preact";
import { may } from "../gateway/client.ts";
import { roomsText as text } from "../texts/rooms.ts";
import { Choice, FieldRow, TextField } from "../ui/fields.tsx";
import { Icon } from "../ui/icon.tsx";
import { useAgents } from "../ui/use-lists.ts";
import { type AgentDraft, type EventDraft, NEW_EVENT } from "./draft.ts";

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
      title={text.events}
      why={text.eventsWhy}
      nameOf={text.event}
      add={text.addEvent}
      added={added}
      parts={events}
      onChange={onChange}
    >
      {({ name, history, description, schema }, change) => (
        <>
          <FieldRow>
            <TextField label={text.eventName} value={name} onChange={(next) => change({ name: next })} input={NAME} />
            <TextField
              label={text.history}
              value={history}
              onChange={(next) => change({ history: next })}
              input={{ type: "number", min: 0, max: 100_000, required: false, placeholder: text.notStored }}
            />
          </FieldRow>
          <TextField
            label={text.description}
            value={description}
            onChange={(next) => change({ description: next })}
            input={{ maxLength: 2000, required: false, dir: "auto" }}
          />
          <label class="field">
            {text.schema}
            <textarea
              class="input room-schema"
              value={schema}
              placeholder={text.schemaExample}
              spellcheck={false}
              onInput={({ currentTarget }) => change({ schema: currentTarget.value })}
            />
          </label>
        </>
      )}
    </Parts>
  );
}

interface AgentsFieldProps {
  readonly agents: readonly AgentDraft[];
  /** Name of the event that a new agent listens to and answers with. */
  readonly firstEvent: string | undefined;
  readonly isPrivate: boolean;
  readonly onChange: (agents: AgentDraft[]) => void;
}

/** The agents that take part in a room. */
export function AgentsField({ agents, firstEvent = "*", isPrivate, onChange }: AgentsFieldProps): JSX.Element {
  const catalogue = useAgents().value ?? [];
  const choices = catalogue.map(({ agentType, title }) => [agentType, title] as const);
  const [agentType] = choices.find(([type]) => !agents.some((agent) => agent.agentType === type)) ?? [];
  const event = firstEvent === "*" ? "message" : firstEvent;
  const mayAdd = !isPrivate && agentType !== undefined && agents.length < MAX_AGENTS && may("session:create");
  const added = mayAdd ? { agentType, events: event, answerEvent: event, instructions: "" } : null;
  return (
    <Parts
      title={text.agents}
      why={isPrivate ? text.noAgents : text.agentsWhy}
      nameOf={text.agent}
      add={text.addAgent}
      added={added}
      parts={agents}
      onChange={onChange}
    >
      {(agent, change) => (
        <>
          <FieldRow>
            <Choice label={text.agentType} value={agent.agentType} choices={choices} onChange={(next) => change({ agentType: next })} />
            <TextField
              label={text.agentEvents}
              value={agent.events}
              onChange={(events) => change({ events })}
              input={{ title: text.namesHint }}
            />
            <TextField
              label={text.answerEvent}
              value={agent.answerEvent}
              onChange={(answerEvent) => change({ answerEvent })}
              input={NAME}
            />
          </FieldRow>
          <label class="field">
            {text.instructions}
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
  readonly nameOf: (position: number) => string;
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
function Parts<Part>({ title, why, nameOf, add, added, parts, onChange, children }: PartsProps<Part>): JSX.Element {
  return (
    <section>
      <h2>{title}</h2>
      <p class="soft">{why}</p>
      {parts.map((part, index) => {
        const name = nameOf(index + 1);
        return (
          <fieldset key={name} class="card" aria-label={name}>
            <div class="part-header">
              <strong>{name}</strong>
              <button type="button" class="icon-button" aria-label={text.remove(name)} onClick={() => onChange(parts.toSpliced(index, 1))}>
                <Icon name="close" />
              </button>
            </div>
            {children(part, (changes) => onChange(parts.with(index, { ...part, ...changes })))}
          </fieldset>
        );
      })}
      {added !== null && (
        <button type="button" class="button room-add" onClick={() => onChange([...parts, added])}>
          <Icon name="plus" /> {add}
        </button>
      )}
    </section>
  );
}
