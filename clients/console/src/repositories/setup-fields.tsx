import type { JSX } from "preact";
import type { RepositorySetup } from "#sdk";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { SETUP_LABELS } from "../../../shared/repository-setup.ts";
import { Field } from "../ui/form.tsx";
import { LinesField, nonEmptyLines } from "../ui/lines-field.tsx";

/** The fields of a form for the set-up of a repository. */
export function SetupFields({ settings, isFolder }: { settings: RepositorySetup; isFolder: boolean }): JSX.Element {
  const { testPaths, testTimeLimitMs } = settings;
  const field = (name: Exclude<keyof RepositorySetup, "testTimeLimitMs">, hint: string) => (
    <LinesField label={SETUP_LABELS[name]} hint={hint} name={name} lines={[settings[name] ?? []].flat()} />
  );
  return (
    <>
      {field("setupCommand", "Runs in each new clone before its first turn.")}
      {isFolder && field("copyFiles", "Ignored files, one pattern per line, as in .gitignore. Agents can read them.")}
      {field("runCommand", "Starts the application for a preview.")}
      {field("testCommand", "The gateway runs this command to test landings, the findings of reviews, and the attempts of comparisons.")}
      {field(
        "fixCommand",
        "Updates lock files, formats code and runs generators. A landing tries it before it asks the agent for a repair.",
      )}
      <Field
        label={SETUP_LABELS.branchPattern}
        hint="For new sessions, with {user}, {slug} and {id}."
        name="branchPattern"
        placeholder="diminuendo/{slug}-{id}"
        required={false}
        spellcheck={false}
        autocapitalize="off"
        defaultValue={settings.branchPattern ?? ""}
      />
      <details class="more-options" open={testPaths !== undefined || testTimeLimitMs !== undefined}>
        <summary>More options</summary>
        {field("testPaths", "One pattern per line, as in .gitignore. Without any, common layouts are recognized.")}
        <Field
          label="Time limit of a test run in seconds"
          name="testSeconds"
          type="number"
          min={1}
          max={LIMITS.testTimeLimit / 1000}
          step="any"
          required={false}
          defaultValue={testTimeLimitMs === undefined ? "" : String(testTimeLimitMs / 1000)}
        />
      </details>
    </>
  );
}

/** Returns the settings in a form with `SetupFields`. */
export function setupInForm(form: FormData): RepositorySetup {
  const text = (name: string) =>
    String(form.get(name) ?? "")
      .replaceAll("\r\n", "\n")
      .trim();
  const texts = ["setupCommand", "runCommand", "testCommand", "fixCommand", "branchPattern"].filter(text).map((name) => [name, text(name)]);
  return {
    ...Object.fromEntries(texts),
    copyFiles: nonEmptyLines(text("copyFiles")),
    testPaths: nonEmptyLines(text("testPaths")),
    ...(text("testSeconds") !== "" && { testTimeLimitMs: Math.round(Number(text("testSeconds")) * 1000) }),
  };
}
