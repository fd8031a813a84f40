import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { NewLanding } from "#sdk";
import { agentChoices } from "../shell/features-in-use.ts";
import { Choice, FieldRow, TextField } from "../ui/fields.tsx";
import { LinesField, nonEmptyLines } from "../ui/lines-field.tsx";

/** The choice of no reviewer. No agent can have this type. */
const NOBODY = "(none)";

export type AdvanceOptions = Pick<NewLanding, "reviewer" | "skipReview" | "maxMinutes" | "changesTests">;

interface AdvanceFieldsProps<Options> {
  readonly options: Options;
  readonly onChange: (options: Options) => void;
  /** Whether the tests that may change are chosen elsewhere, as in a plan. */
  readonly hidesTests?: boolean;
}

/** The choices for work that is approved in advance: its reviewer, its minutes, and the tests that it may change. */
export function AdvanceFields<Options extends AdvanceOptions>({ options, onChange, hidesTests }: AdvanceFieldsProps<Options>): JSX.Element {
  const { reviewer = "", skipReview, maxMinutes, changesTests } = options;
  const [firstTests] = useState(changesTests);
  const change = (changes: { [Name in keyof AdvanceOptions]?: AdvanceOptions[Name] | undefined }) =>
    onChange(Object.fromEntries(Object.entries({ ...options, ...changes }).filter(([, value]) => value !== undefined)) as Options);
  const chooseReviewer = (chosen: string) =>
    change({ reviewer: chosen === NOBODY ? undefined : chosen || undefined, skipReview: chosen === NOBODY || undefined });
  return (
    <>
      <FieldRow>
        <Choice
          label="Reviewer"
          value={skipReview ? NOBODY : reviewer}
          choices={[["", "Repository's, or else same agent"], ...agentChoices(reviewer), [NOBODY, "No reviewer"]]}
          onChange={chooseReviewer}
        />
        <TextField
          label="Minutes for each turn"
          value={String(maxMinutes ?? "")}
          onChange={(text) => change({ maxMinutes: text === "" ? undefined : Number(text) })}
          input={{ type: "number", min: 1, max: 1440, required: false, placeholder: "120" }}
        />
      </FieldRow>
      {skipReview && <p class="caution">Neither a person nor an agent reads the code. It lands as unread if the tests pass.</p>}
      {!hidesTests && (
        <LinesField
          label="Existing tests that may change"
          hint="One path or pattern per line. All other tests have to pass as they are."
          name="changesTests"
          rows={1}
          lines={firstTests}
          onInput={({ currentTarget: { value } }) => change({ changesTests: value.trim() === "" ? undefined : nonEmptyLines(value) })}
        />
      )}
    </>
  );
}
