import type { JSX } from "preact";
import type { GithubPostKind } from "#sdk";
import { Choice, entriesOf, FieldRow, TextField } from "../ui/fields.tsx";
import { enteredGithubField, type GithubDraft } from "./github-draft.ts";

const GITHUB_POST_CHOICES: Record<GithubPostKind | "", string> = {
  "": "No",
  comment: "As a comment",
  review: "As a review of the pull request",
  pullRequest: "As a pull request with the changes",
};

/** Fields for the results at GitHub. */
export function GithubFields({ draft, onChange }: { draft: GithubDraft; onChange: (draft: GithubDraft) => void }): JSX.Element {
  const field = (name: "labels" | "repository" | "number", label: string, hint: string, input: JSX.IntrinsicElements["input"] = {}) => (
    <TextField
      label={label}
      hint={hint}
      value={draft[name]}
      onChange={(value) => onChange({ ...draft, [name]: value })}
      input={{ required: false, ...input }}
    />
  );
  const hasThread = draft.post !== "pullRequest";
  return (
    <>
      <FieldRow>
        <Choice
          label="Post the answer at GitHub"
          value={draft.post}
          choices={entriesOf(GITHUB_POST_CHOICES)}
          onChange={(post) => onChange({ ...draft, post })}
        />
        {hasThread && field("labels", "Labels that the agent may add (optional)", "Separated by commas, such as bug, question")}
      </FieldRow>
      {hasThread && enteredGithubField(draft).github !== undefined && (
        <FieldRow>
          {field("repository", "Only in this repository (optional)", "Such as acme/website")}
          {field("number", "Issue or pull request (optional)", "Its number. By default the one that GitHub reports", {
            type: "number",
            min: 1,
          })}
        </FieldRow>
      )}
    </>
  );
}
