import type { ComponentChildren, InputHTMLAttributes, JSX } from "preact";
import { useId, useState } from "preact/hooks";
import { markSaved, noteInput } from "../page/unsaved.ts";
import { Button } from "./button.tsx";
import { rejectionText } from "./rejection-text.ts";

interface FormProps {
  /** Text of the button. */
  readonly action: string;
  /** Called with the values by the names of the fields, and with all of them if several have one name. A rejection is shown. */
  readonly onSubmit: (values: Readonly<Record<string, string>>, data: FormData) => Promise<void>;
  readonly isDisabled?: boolean;
  readonly children?: ComponentChildren;
}

/** A form with one button. It cannot be sent twice at once. */
export function Form({ action, onSubmit, isDisabled, children }: FormProps): JSX.Element {
  const { run, isBusy, problem } = useAction();
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    const data = new FormData(form);
    run(async () => {
      await onSubmit(valuesOf(data), data);
      markSaved(form);
    });
  };
  return (
    <form onSubmit={submit} onInput={noteInput}>
      {children}
      <Problem message={problem} />
      <Button type="submit" variant="primary" size="wide" disabled={isBusy || isDisabled}>
        {action}
      </Button>
    </form>
  );
}

/** Returns the values of a form by the names of its fields. */
export function valuesOf(data: FormData): Record<string, string> {
  return Object.fromEntries([...data].map(([name, value]) => [name, String(value)]));
}

/** A labelled text field. */
export function Field({ label, hint, ...attributes }: { label: string; hint?: ComponentChildren } & InputHTMLAttributes): JSX.Element {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <input id={id} class="input" required aria-describedby={hint === undefined ? undefined : `${id}-hint`} {...attributes} />
      {hint !== undefined && (
        <span id={`${id}-hint`} class="soft hint">
          {hint}
        </span>
      )}
    </div>
  );
}

/** The reason for a failure, if there is one. @param class further classes */
export function Problem({ message, class: className = "" }: { message: Error | string | null; class?: string }): JSX.Element | null {
  if (message === null) return null;
  return (
    <p ref={reveal} class={`bad ${className}`} role="alert">
      {typeof message === "string" ? message : message.message}
    </p>
  );
}

/** Message of the last failed action, until it is shown. */
let unseenProblem: string | null = null;

/** Scrolls to a problem in a dialog, or to that of an action. Other problems must not move the page. */
function reveal(element: HTMLElement | null): void {
  if (element === null || (element.textContent !== unseenProblem && !element.closest("dialog"))) return;
  unseenProblem = null;
  element.scrollIntoView({ block: "nearest" });
}

interface Action {
  readonly run: (action: () => Promise<unknown>) => void;
  readonly isBusy: boolean;
  readonly problem: string | null;
}

/** Runs one action at a time, and keeps the message of its error. */
export function useAction(): Action {
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const run = (action: () => Promise<unknown>) => {
    setBusy(true);
    setProblem(null);
    action()
      .catch((error: unknown) => {
        unseenProblem = rejectionText(error);
        setProblem(unseenProblem);
      })
      .finally(() => setBusy(false));
  };
  return { run, isBusy, problem };
}

interface CheckboxProps extends Pick<InputHTMLAttributes, "name" | "value" | "checked" | "defaultChecked" | "disabled" | "children"> {
  readonly onChange?: (isChecked: boolean) => void;
}

/** A checkbox, labelled by its children. */
export function Checkbox({ children, onChange, ...attributes }: CheckboxProps): JSX.Element {
  return (
    <label class="check">
      <input type="checkbox" {...attributes} onChange={({ currentTarget }) => onChange?.(currentTarget.checked)} />
      {children}
    </label>
  );
}
