import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { GatewayError, type NewPush } from "#sdk";

const STEPS = [
  { field: "skipHooks", label: "Skip the hooks this time" },
  { field: "skipSigning", label: "Continue without a signature" },
] as const;

type SkippedSteps = Pick<NewPush, "skipHooks" | "skipSigning">;

interface SkipChoice {
  /** The fields for the next request. */
  readonly fields: SkippedSteps;
  /** Offers to skip the step that an error names. */
  readonly offer: (error: unknown) => void;
  readonly checkboxes: JSX.Element[];
}

/** Lets a person repeat a request without the hooks or the signature, after these have failed. */
export function useSkippedSteps(): SkipChoice {
  const [fields, setFields] = useState<SkippedSteps>({});
  const offer = (error: unknown) => {
    const paths = error instanceof GatewayError ? error.details.map(({ path }) => path) : [];
    const failed = STEPS.find(({ field }) => paths.includes(`/body/${field}`));
    if (failed !== undefined) setFields({ ...fields, [failed.field]: false });
  };
  const checkboxes = STEPS.filter(({ field }) => field in fields).map(({ field, label }) => (
    <label key={field} class="check">
      <input type="checkbox" checked={fields[field] === true} onChange={() => setFields({ ...fields, [field]: !fields[field] })} /> {label}
    </label>
  ));
  return { fields, offer, checkboxes };
}
