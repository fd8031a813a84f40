import type { ComponentChildren, JSX } from "preact";
import { useId, useLayoutEffect, useRef } from "preact/hooks";
import { hasUnsaved, mayDiscard } from "../page/unsaved.ts";
import { Button } from "./button.tsx";
import { Icon } from "./icon.tsx";

interface DialogProps {
  readonly title: string;
  /** Called when the person closes the dialog. Without it, the dialog stays until its component is gone. */
  readonly onClose?: () => void;
  /** Whether it has something that must not be lost by a click beside it. */
  readonly isForm?: boolean;
  readonly class?: string;
  readonly children: ComponentChildren;
}

/** A dialog over the page, for as long as it is drawn. */
export function Dialog({ title, onClose, isForm = false, class: className = "", children }: DialogProps): JSX.Element {
  const element = useRef<HTMLDialogElement>(null);
  const id = useId();
  // At once, so that no key reaches the page behind it.
  useLayoutEffect(() => {
    const { current } = element;
    current?.showModal();
    // The browser has chosen the first button, which closes the dialog. Space would select an unchecked radio button.
    current?.querySelector<HTMLElement>(":is(input, textarea):not([readonly], [type=radio]:not(:checked))")?.focus();
    // The focus returns to where it was.
    return () => current?.close();
  }, []);
  const close = () => mayDiscard(element.current) && onClose?.();
  const cancel = (event: Event) => {
    event.preventDefault();
    close();
  };
  const press = (event: KeyboardEvent) => {
    // Browsers do not let a page prevent the second of two cancellations.
    if (event.key === "Escape" && !event.defaultPrevented && hasUnsaved(element.current)) cancel(event);
  };
  const click = ({ target }: MouseEvent) => {
    // The dialog itself is hit only beside its content.
    if (target === element.current && !isForm) close();
  };
  return (
    <dialog ref={element} class={`dialog ${className}`} aria-labelledby={id} onCancel={cancel} onClick={click} onKeyDown={press}>
      <div class="dialog-content">
        <header>
          <h2 id={id}>{title}</h2>
          {onClose !== undefined && (
            <Button variant="icon" aria-label="Close" onClick={close}>
              <Icon name="close" size={18} />
            </Button>
          )}
        </header>
        {children}
      </div>
    </dialog>
  );
}
