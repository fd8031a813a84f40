import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { WebhookCondition, WebhookTrigger } from "#sdk";
import { Button } from "../ui/button.tsx";
import { FieldRow, TextField } from "../ui/fields.tsx";
import { Icon } from "../ui/icon.tsx";

interface ConditionFieldsProps {
  readonly trigger: WebhookTrigger;
  readonly onChange: (trigger: WebhookTrigger) => void;
}

/** Conditions that the calls of a service have to meet. */
export function ConditionFields({ trigger, onChange }: ConditionFieldsProps): JSX.Element {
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
