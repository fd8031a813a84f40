import type { JSX } from "preact";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";
import { choose } from "./source-choice.ts";

/** Asks for a pull request, or for a branch that the gateway has not fetched yet. */
export function StartDialog({ onClose }: { onClose: () => void }): JSX.Element {
  const submit = async ({ text = "" }) => {
    const given = text.trim();
    const number = /^[#!]?(\d+)$/.exec(given)?.[1];
    const pullRequest = number === undefined ? /^https?:\/\/.+/.exec(given)?.[0] : Number(number);
    choose({ pullRequest, ref: pullRequest === undefined ? given || undefined : undefined });
    onClose();
  };
  return (
    <Dialog title="Start from" isForm onClose={onClose}>
      <Form action="Choose" onSubmit={submit}>
        <Field
          name="text"
          label="Pull request or branch"
          hint="The number or URL of a pull request, or a branch such as origin/login. It is fetched when the task starts."
          autofocus
        />
      </Form>
    </Dialog>
  );
}
