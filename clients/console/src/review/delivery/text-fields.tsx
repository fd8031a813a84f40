import type { JSX } from "preact";
import type { SessionPullRequest } from "#sdk";
import type { Texts } from "../../../../shared/delivery.ts";
import { Button } from "../../ui/button.tsx";
import { Checkbox, Field } from "../../ui/form.tsx";
import { Dot } from "../../ui/status.tsx";
import type { DraftedTexts } from "./use-texts.ts";

const FIELDS = {
  message: { label: "Commit message", maxLength: 65_536, rows: 3, required: true },
  title: { label: "Title", maxLength: 256, required: true },
  body: { label: "Description", maxLength: 65_536, rows: 10 },
};

/** A text of a delivery. @param preset shown until the person types, in place of the draft */
export function DraftField({ name, texts, preset }: { name: keyof Texts; texts: DraftedTexts; preset?: string | undefined }): JSX.Element {
  const { label, ...limits } = FIELDS[name];
  const attributes = {
    ...limits,
    name,
    class: "input",
    value: texts.own[name] ?? preset ?? texts.draft?.[name] ?? "",
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => texts.keep({ [name]: currentTarget.value }),
  };
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: both branches are controls
    <label class="field">
      {label}
      {name === "title" ? <input {...attributes} autoComplete="off" /> : <textarea {...attributes} />}
    </label>
  );
}

interface ProposalFieldsProps {
  readonly existing: SessionPullRequest | undefined;
  readonly preset: { readonly base?: string | undefined; readonly draft?: boolean };
  readonly texts: DraftedTexts;
}

/** The fields of a pull request. Those of an open one are folded, unless the person has changed them. */
export function ProposalFields({ existing, preset, texts }: ProposalFieldsProps): JSX.Element {
  const fields = (
    <fieldset>
      <DraftField name="title" texts={texts} preset={existing?.title} />
      <DraftField name="body" texts={texts} preset={existing && ""} />
      {existing !== undefined && <p class="soft">An empty description keeps the current one.</p>}
      <div class="delivery-target">
        <Field label="Into" name="base" maxLength={250} defaultValue={preset.base} autoComplete="off" autoCapitalize="none" />
        <Checkbox name="draft" defaultChecked={preset.draft}>
          Not ready for review
        </Checkbox>
      </div>
    </fieldset>
  );
  if (existing === undefined) return fields;
  return (
    <details open={(texts.own.title ?? texts.own.body) !== undefined}>
      <summary>Edit pull request #{existing.number}</summary>
      {fields}
    </details>
  );
}

/** The state of the drafting, with the button that replaces the shown texts by a draft. */
export function DraftNote({ texts, needed }: { texts: DraftedTexts; needed: readonly (keyof Texts)[] }): JSX.Element {
  const { isDrafting, problem, own, retry } = texts;
  const isEdited = needed.some((name) => own[name] !== undefined);
  return (
    <p class="soft delivery-step">
      {isDrafting && <Dot state="working" />}
      <span role="status">{isDrafting ? "Drafting…" : problem && `Not drafted: ${problem}`}</span>
      {!isDrafting && (isEdited || problem !== undefined) && (
        <Button variant="quiet" onClick={retry}>
          {isEdited ? "Replace my texts with a draft" : "Draft again"}
        </Button>
      )}
    </p>
  );
}
