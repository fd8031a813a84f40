import type { JSX } from "preact";
import { CopyButton } from "../content/code-block.tsx";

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
