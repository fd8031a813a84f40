import type { ComponentChildren, JSX } from "preact";
import { Button } from "./button.tsx";
import { Dialog } from "./dialog.tsx";
import { Problem, useAction } from "./form.tsx";

interface ConfirmDialogProps {
  readonly title: string;
  /** Text of the button that confirms. */
  readonly action: string;
  /** Text of the button that closes the dialog. Default: "Cancel". */
  readonly cancel?: string;
  readonly isDangerous?: boolean;
  /** Whether the person cannot confirm yet. */
  readonly isDisabled?: boolean;
  readonly class?: string;
  /** Called when the person confirms. The dialog closes when it is done, and shows a rejection. */
  readonly onConfirm: () => Promise<void>;
  readonly onClose: () => void;
  /** Effects of the action. */
  readonly children: ComponentChildren;
}

/** Asks before an action that is hard to undo. */
export function ConfirmDialog(properties: ConfirmDialogProps): JSX.Element {
  const { title, action, cancel = "Cancel", isDangerous, isDisabled, class: className = "", onConfirm, onClose, children } = properties;
  const { run, isBusy, problem } = useAction();
  return (
    <Dialog title={title} class={className} onClose={onClose}>
      {children}
      <Problem message={problem} />
      <div class="dialog-actions">
        <Button onClick={onClose}>{cancel}</Button>
        <Button
          variant={isDangerous ? "danger" : "primary"}
          disabled={isBusy || isDisabled}
          onClick={() => run(() => onConfirm().then(onClose))}
        >
          {action}
        </Button>
      </div>
    </Dialog>
  );
}
