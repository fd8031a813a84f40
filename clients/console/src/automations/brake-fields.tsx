import type { JSX } from "preact";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { FieldRow, TextField } from "../ui/fields.tsx";
import type { RunLimitsDraft } from "./brakes-draft.ts";

/** The limits that stop an automation when nobody watches it. */
export function RunLimitFields({ brakes, onChange }: { brakes: RunLimitsDraft; onChange: (brakes: RunLimitsDraft) => void }): JSX.Element {
  const field = (name: keyof RunLimitsDraft) => ({
    value: brakes[name],
    onChange: (value: string) => onChange({ ...brakes, [name]: value }),
  });
  return (
    <>
      <FieldRow>
        <TextField label="Most runs per day (optional)" {...field("maxRunsPerDay")} input={{ type: "number", min: 1, required: false }} />
        <TextField
          label="Highest cost per day in credits (optional)"
          {...field("maxCostPerDay")}
          input={{ inputMode: "decimal", required: false }}
        />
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
