import "../styles/branch-name.css";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Session } from "#sdk";
import { keptBranchNote } from "../../../shared/branch-text.ts";
import { freeBranchOf } from "../../../shared/error-details.ts";
import { visibleText } from "../content/visible-text.tsx";
import { mayChange } from "../gateway/may-change.ts";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form, Problem, useAction } from "../ui/form.tsx";

/** The name of a session's branch. A click edits it. */
export function BranchName({ session, name }: { session: Session; name: string }): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  if (session.source === undefined || !mayChange(session)) return <span class="branch-name">{visibleText(name)}</span>;
  return (
    <>
      <Button variant="plain" class="branch-name" title="Rename the branch" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        <span class="unseen">Rename the branch </span>
        {visibleText(name)}
      </Button>
      {isOpen && <RenameDialog session={session} name={name} onClose={() => setOpen(false)} />}
    </>
  );
}

function RenameDialog({ session, name, onClose }: { session: Session; name: string; onClose: () => void }): JSX.Element {
  const [text, setText] = useState(name);
  const [error, setError] = useState<unknown>();
  const wanted = text.trim().replace(/\s+/g, "-");
  const submit = async () => {
    try {
      if (wanted !== name) await rest.sessionBranchNames.rename({ sessionId: session.id, body: { name: wanted } });
      onClose();
    } catch (failure) {
      setError(failure);
      if (freeBranchOf(failure) !== undefined) return;
      const isInvalid = Object(failure).code === "INVALID_MESSAGE";
      throw isInvalid ? new Error("This name is not valid for a branch, or is reserved. Use letters, digits, - and /.") : failure;
    }
  };
  const edit = (value: string) => {
    setText(value);
    setError(undefined);
  };
  return (
    <Dialog title="Rename the branch" class="review-dialog rename-branch" isForm onClose={onClose}>
      <Form action="Rename" onSubmit={submit}>
        <Field
          label="Name"
          hint={keptBranchNote(session, wanted) ?? "What is already pushed keeps its name."}
          value={text}
          spellcheck={false}
          autocapitalize="off"
          autocomplete="off"
          onFocus={({ currentTarget }) => currentTarget.select()}
          onInput={({ currentTarget }) => edit(currentTarget.value)}
        />
        <TakenBranch session={session} error={error} onRenamed={onClose} />
      </Form>
    </Dialog>
  );
}

interface TakenBranchProps {
  readonly session: Session;
  readonly error: unknown;
  readonly onRenamed: () => void;
}

/** Offers a free name if an error reports that the name of a session's branch is taken. */
export function TakenBranch({ session, error, onRenamed }: TakenBranchProps): JSX.Element | null {
  const { run, isBusy, problem } = useAction();
  const name = freeBranchOf(error);
  if (name === undefined) return null;
  const rename = async () => {
    await rest.sessionBranchNames.rename({ sessionId: session.id, body: { name } });
    onRenamed();
  };
  return (
    <>
      <p class="warning taken-branch" role="alert">
        Another branch or a tag has this name.
        <Button size="small" disabled={isBusy} onClick={() => run(rename)}>
          <span class="cut">Use {visibleText(name)}</span>
        </Button>
      </p>
      <Problem message={problem} />
    </>
  );
}
