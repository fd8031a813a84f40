import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { ActiveHours, AutomationTrigger, EventTrigger, IntervalTrigger, WebhookCondition, WebhookTrigger } from "#sdk";
import { rest } from "../../gateway/rest.ts";
import { useSettled } from "../../page/reloading.ts";
import { Button } from "../../ui/button.tsx";
import { Choice, FieldRow, TextField } from "../../ui/fields.tsx";
import { Checkbox } from "../../ui/form.tsx";
import { Icon } from "../../ui/icon.tsx";
import { requested } from "../../ui/requested.ts";
import { useLoaded } from "../../ui/use-loaded.ts";
import { PlannedTimes } from "../planned-times.tsx";
import { WEEKDAYS } from "../simple-schedule.ts";
import { OWN_ZONE, SCHEME_NAMES, triggerWords } from "../trigger-words.ts";
import { DaysField, ScheduleFields, TimeField, ZoneChoice } from "./schedule-fields.tsx";

const TRIGGER_KINDS = { schedule: "At a time", interval: "At an interval", event: "At an event", webhook: "When a service calls" };

const UNITS = [
  ["60", "minutes"],
  ["3600", "hours"],
  ["86400", "days"],
  ["1", "seconds"],
] as const;

const KINDS = ["schedule", "interval", "event", "webhook"] as const;

/** Triggers to begin with. */
const NEW: Readonly<Record<AutomationTrigger["type"], AutomationTrigger>> = {
  schedule: { type: "schedule", cron: "0 9 * * MON-FRI", timeZone: OWN_ZONE },
  interval: { type: "interval", seconds: 3600 },
  event: { type: "event", types: ["turn.failed"] },
  webhook: { type: "webhook", scheme: "none" },
};
const HOURS: ActiveHours = { from: "08:00", to: "18:00", timeZone: OWN_ZONE };

/** Delay after the last change before the times are loaded, in ms. */
const NEXT_RUNS_DELAY_MS = 250;

interface TriggersFieldProps {
  readonly triggers: readonly AutomationTrigger[];
  readonly onChange: (triggers: readonly AutomationTrigger[]) => void;
  readonly webhookSecret: string;
  readonly onSecret: (secret: string) => void;
  /** Whether the automation has a webhook with a secret already. */
  readonly hasSecret: boolean;
}

/** Everything that starts the runs of an automation. */
export function TriggersField({ triggers, onChange, webhookSecret, onSecret, hasSecret }: TriggersFieldProps): JSX.Element {
  const replace = (index: number, trigger: AutomationTrigger) => onChange(triggers.with(index, trigger));
  const possible = KINDS.filter((kind) => kind !== "webhook" || !triggers.some(({ type }) => type === "webhook"));
  return (
    <>
      {triggers.map((trigger, index) => (
        <fieldset key={`${trigger.type}${index}`} class="card trigger">
          <legend class="unseen">{triggerWords(trigger)}</legend>
          <div class="part-header">
            <strong>{TRIGGER_KINDS[trigger.type]}</strong>
            <Button
              variant="icon"
              aria-label={`Remove: ${triggerWords(trigger)}`}
              onClick={() => onChange(triggers.filter((_, other) => other !== index))}
            >
              <Icon name="close" />
            </Button>
          </div>
          {trigger.type === "schedule" && <ScheduleFields trigger={trigger} onChange={(next) => replace(index, next)} />}
          {trigger.type === "interval" && <IntervalFields trigger={trigger} onChange={(next) => replace(index, next)} />}
          {trigger.type === "event" && <EventFields trigger={trigger} onChange={(next) => replace(index, next)} />}
          {trigger.type === "webhook" && (
            <WebhookFields
              trigger={trigger}
              secret={webhookSecret}
              hasSecret={hasSecret}
              onSecret={onSecret}
              onChange={(next) => replace(index, next)}
            />
          )}
        </fieldset>
      ))}
      <p class="list-actions">
        {possible.map((kind) => (
          <Button size="small" key={kind} onClick={() => onChange([...triggers, NEW[kind]])}>
            <Icon name="plus" size={14} />
            {TRIGGER_KINDS[kind]}
          </Button>
        ))}
      </p>
    </>
  );
}

function IntervalFields({ trigger, onChange }: { trigger: IntervalTrigger; onChange: (trigger: IntervalTrigger) => void }): JSX.Element {
  const { seconds, activeHours } = trigger;
  const largest = ["86400", "3600", "60"].find((each) => seconds % Number(each) === 0) ?? "1";
  // A person who types 60 minutes keeps the unit.
  const [unit, setUnit] = useState(largest);
  const count = seconds / Number(unit);
  const set = (nextCount: number, nextUnit: string) =>
    onChange({ ...trigger, seconds: Math.max(1, Math.round(nextCount) || 1) * Number(nextUnit) });
  const setHours = (changes: Partial<ActiveHours>) => onChange({ ...trigger, activeHours: { ...HOURS, ...activeHours, ...changes } });
  const setDays = ({ days: _all, ...hours }: ActiveHours, days: NonNullable<ActiveHours["days"]>) => {
    if (days.length > 0) onChange({ ...trigger, activeHours: days.length === WEEKDAYS.length ? hours : { ...hours, days } });
  };
  return (
    <>
      <FieldRow>
        <TextField
          label="Every"
          value={String(count)}
          onChange={(value) => value !== "" && set(Number(value), unit)}
          input={{ type: "number", min: 1 }}
        />
        <Choice
          label="Unit"
          value={unit}
          choices={UNITS}
          onChange={(next) => {
            setUnit(next);
            set(count, next);
          }}
        />
      </FieldRow>
      <Checkbox
        checked={activeHours !== undefined}
        onChange={(isChecked) => (isChecked ? setHours({}) : onChange({ type: "interval", seconds }))}
      >
        Only in some hours of the day
      </Checkbox>
      {activeHours !== undefined && (
        <>
          <FieldRow>
            <TimeField label="From" value={activeHours.from} onChange={(from) => setHours({ from })} />
            <TimeField label="To" value={activeHours.to} onChange={(to) => setHours({ to })} />
            <ZoneChoice value={activeHours.timeZone} onChange={(timeZone) => setHours({ timeZone })} />
          </FieldRow>
          <DaysField days={activeHours.days ?? WEEKDAYS} onChange={(days) => setDays(activeHours, [...days])} />
        </>
      )}
    </>
  );
}

function EventFields({ trigger, onChange }: { trigger: EventTrigger; onChange: (trigger: EventTrigger) => void }): JSX.Element {
  // The text with its spaces and commas, while the person types.
  const [typed, setTyped] = useState(trigger.types.join(", "));
  const change = (value: string) => {
    setTyped(value);
    onChange({ ...trigger, types: value.split(/[\s,]+/).filter((type) => type !== "") });
  };
  return (
    <TextField
      label="Events"
      value={typed}
      hint="Prefixes of journal entry types, separated by commas, such as turn.failed"
      onChange={change}
      input={{ autocapitalize: "off", spellcheck: false }}
    />
  );
}

interface WebhookFieldsProps {
  readonly trigger: WebhookTrigger;
  readonly onChange: (trigger: WebhookTrigger) => void;
  readonly secret: string;
  readonly onSecret: (secret: string) => void;
  readonly hasSecret: boolean;
}

function WebhookFields({ trigger, onChange, secret, onSecret, hasSecret }: WebhookFieldsProps): JSX.Element {
  const { none: _none, ...signing } = SCHEME_NAMES;
  const choices = [["none", "It does not. The address has a secret."], ...Object.entries(signing)] as [WebhookTrigger["scheme"], string][];
  return (
    <>
      <FieldRow>
        <Choice
          label="How does the service sign its calls?"
          value={trigger.scheme}
          choices={choices}
          onChange={(scheme) => onChange({ ...trigger, scheme })}
        />
        {trigger.scheme !== "none" && (
          <TextField
            label="Secret for signatures"
            value={secret}
            {...(hasSecret ? { hint: "Leave it empty to keep the present one" } : {})}
            onChange={onSecret}
            input={{ class: "input secret", autocomplete: "off", required: !hasSecret }}
          />
        )}
      </FieldRow>
      <ConditionFields trigger={trigger} onChange={onChange} />
      <p class="soft hint">You get the address for the service when you have saved.</p>
    </>
  );
}

interface ConditionFieldsProps {
  readonly trigger: WebhookTrigger;
  readonly onChange: (trigger: WebhookTrigger) => void;
}

/** Conditions that the calls of a service have to meet. */
function ConditionFields({ trigger, onChange }: ConditionFieldsProps): JSX.Element {
  const { conditions = [], ...others } = trigger;
  const set = (next: readonly WebhookCondition[]) => onChange(next.length === 0 ? others : { ...others, conditions: [...next] });
  return (
    <>
      {conditions.map((condition, index) => (
        <ConditionRow
          key={index}
          condition={condition}
          onChange={(next) => set(conditions.with(index, next))}
          onRemove={() => set(conditions.filter((_, other) => other !== index))}
        />
      ))}
      <p class="list-actions">
        <Button size="small" onClick={() => set([...conditions, { field: "body.action", values: [""] }])}>
          <Icon name="plus" size={14} />
          Only for some calls
        </Button>
      </p>
    </>
  );
}

interface ConditionRowProps {
  readonly condition: WebhookCondition;
  readonly onChange: (condition: WebhookCondition) => void;
  readonly onRemove: () => void;
}

function ConditionRow({ condition, onChange, onRemove }: ConditionRowProps): JSX.Element {
  const [typed, setTyped] = useState("");
  const change = (value: string) => {
    setTyped(value);
    onChange({ ...condition, values: valuesIn(value) });
  };
  // The text as the person types it, with its spaces and commas, unless this row now shows another condition.
  const isTyped = valuesIn(typed).join() === condition.values.join();
  const plain = { autocapitalize: "off", spellcheck: false } as const;
  return (
    <FieldRow>
      <TextField
        label="If this field"
        value={condition.field}
        hint="Such as body.action"
        onChange={(field) => onChange({ ...condition, field })}
        input={plain}
      />
      <TextField label="is one of" value={isTyped ? typed : condition.values.join(", ")} onChange={change} input={plain} />
      <Button variant="icon" aria-label={`Remove the condition for ${condition.field}`} onClick={onRemove}>
        <Icon name="close" />
      </Button>
    </FieldRow>
  );
}

function valuesIn(text: string): string[] {
  return text.split(",").map((value) => value.trim());
}

/** The times at which triggers would start runs, or the reason why they cannot. They follow each change. */
export function NextRuns({ triggers }: { triggers: readonly AutomationTrigger[] }): JSX.Element | null {
  const timed = triggers.filter(({ type }) => type === "schedule" || type === "interval");
  const wanted = useSettled(JSON.stringify(timed), NEXT_RUNS_DELAY_MS);
  const { value, problem } = useLoaded(async () => {
    const current = JSON.parse(wanted) as AutomationTrigger[];
    return current.length === 0 ? [] : requested(async () => (await rest.automations.preview({ body: { triggers: current } })).body.items);
  }, [wanted]);
  if (timed.length === 0) return null;
  return (
    <div class="next-runs" role="status">
      <h3>Next runs</h3>
      {problem !== null && <p class="bad">{problem.message}</p>}
      {problem === null && value !== null && (value.length === 0 ? <p class="soft">No run is planned.</p> : <PlannedTimes times={value} />)}
    </div>
  );
}
