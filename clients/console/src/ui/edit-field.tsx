import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { isSubmitKey } from "../page/keyboard.ts";

interface EditFieldProps {
  readonly label: string;
  readonly text: string;
  readonly maxLength?: number;
  /** Whether the text may have several lines. See `isSubmitKey`. */
  readonly isLong?: boolean;
  /** Called with a changed text, before `onClose`. */
  readonly onSave: (text: string) => void;
  readonly onClose: () => void;
  /** Called with the text as it is, if the field leaves the page while it is open. */
  readonly onRemoved?: (text: string) => void;
}

/** A field that takes the place of a text. Enter and leaving it save the change, Escape discards it. */
export function EditField({ label, text, maxLength, isLong = false, onSave, onClose, onRemoved }: EditFieldProps): JSX.Element {
  const field = useRef<HTMLInputElement & HTMLTextAreaElement>(null);
  // Browsers report that a field loses the focus also when it is removed.
  const isClosed = useRef(false);
  useLayoutEffect(() => {
    const { current } = field;
    // At once, so that no key is lost, nor taken for a shortcut.
    current?.select();
    return () => {
      if (isClosed.current || onRemoved === undefined) return;
      isClosed.current = true;
      onRemoved(current?.value ?? text);
    };
  }, []);
  const close = (isSaved: boolean) => {
    if (isClosed.current) return;
    isClosed.current = true;
    const changed = field.current?.value.trim() ?? "";
    if (isSaved && changed !== "" && changed !== text) onSave(changed);
    onClose();
  };
  const Field = isLong ? "textarea" : "input";
  return (
    <Field
      ref={field}
      class="input"
      dir="auto"
      aria-label={label}
      defaultValue={text}
      maxLength={maxLength}
      onBlur={() => close(true)}
      onKeyDown={(event: KeyboardEvent) => {
        if (event.key !== "Escape" && !(isLong ? isSubmitKey(event) : event.key === "Enter")) return;
        event.preventDefault();
        close(event.key === "Enter");
      }}
    />
  );
}
