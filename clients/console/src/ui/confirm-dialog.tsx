import type { ComponentChildren, JSX } from "preact";
import { Dialog } from "./dialog.tsx";
import { Problem, useAction } from "./form.tsx";

interface ConfirmDialogProps {
  readonly title: string;
  /** Text of the button that confirms. */
  readonly action: string;
  /** Text of the button that closes the dialog. */
  readonly cancel: string;
  readonly isDangerous?: boolean;
  /** Called when the person confirms. The dialog closes when it is done, and shows a rejection. */
  readonly onConfirm: () => Promise<void>;
  readonly onClose: () => void;
  /** Effects of the action. */
  readonly children: ComponentChildren;
}

/** Asks before an action that is hard to undo. */
export function ConfirmDialog(properties: ConfirmDialogProps): JSX.Element {
  const { title, action, cancel, isDangerous = false, onConfirm, onClose, children } = properties;
  const { run, isBusy, problem } = useAction();
  return (
    <Dialog title={title} onClose={onClose}>
      {children}
      <Problem message={problem} />
      <div class="dialog-actions">
        <button type="button" class="button" onClick={onClose}>
          {cancel}
        </button>
        <button
          type="button"
          class={`button ${isDangerous ? "danger" : "primary"}`}
          disabled={isBusy}
          onClick={() => run(() => onConfirm().then(onClose))}
        >
          {action}
        </button>
      </div>
    </Dialog>
  );
}
