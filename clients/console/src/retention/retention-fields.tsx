import type { JSX } from "preact";
import type { RetentionPolicy } from "#sdk";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { FieldRow, TextField } from "../ui/fields.tsx";

interface RetentionFieldsProps {
  readonly policy: RetentionPolicy;
  readonly onChange: (policy: RetentionPolicy) => void;
}

/** The days of a retention policy. */
export function RetentionFields({ policy, onChange }: RetentionFieldsProps): JSX.Element {
  const field = (name: keyof RetentionPolicy, label: string) => {
    const { [name]: days, ...others } = policy;
    return (
      <TextField
        label={label}
        value={String(days ?? "")}
        onChange={(text) => onChange(text === "" ? others : { ...others, [name]: Number(text) })}
        input={{ type: "number", min: 1, max: LIMITS.retentionDays, required: false, placeholder: "Never" }}
      />
    );
  };
  return (
    <FieldRow>
      {field("archiveAfterDays", "Archive after days without use")}
      {field("deleteAfterDays", "Delete after days without use")}
    </FieldRow>
  );
}
