import type { ComponentChildren, JSX } from "preact";
import { CopyButton } from "../content/code-block.tsx";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";

interface OneTimeTextProps {
  readonly label: string;
  readonly content: string;
  /** Text of the button that copies it. */
  readonly copy: string;
}

/** A secret that the gateway does not show again. */
export function OneTimeText({ label, content, copy }: OneTimeTextProps): JSX.Element {
  return (
    <div class="one-time">
      <input class="input mono" aria-label={label} readOnly value={content} onFocus={({ currentTarget }) => currentTarget.select()} />
      <CopyButton content={content} label={copy} variant="primary" />
      <p class="soft">Copy it now. It is not shown again.</p>
    </div>
  );
}

interface OneTimeDialogProps {
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

/** A dialog around a `OneTimeText`. A click beside it does not close it. */
export function OneTimeDialog({ title, onClose, children }: OneTimeDialogProps): JSX.Element {
  return (
    <Dialog title={title} isForm onClose={onClose}>
      {children}
      <div class="dialog-actions">
        <Button onClick={onClose}>Done</Button>
      </div>
    </Dialog>
  );
}
