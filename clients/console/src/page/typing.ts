import { composerField } from "./drafts.ts";

/** Time without a key after which a text counts as ended, in ms. */
const PAUSE_MS = 1000;

/** The field that the person has last typed into. */
let field: Element | null = null;
/** Times of the last character, and of the last one that is no digit. */
let typedAt = Number.NEGATIVE_INFINITY;
let wordAt = Number.NEGATIVE_INFINITY;

/** Whether an element takes text. The content of a frame is unknown, so it counts too. */
export function isField(element: EventTarget | null): element is HTMLElement {
  return (
    element instanceof HTMLElement &&
    (element.isContentEditable || element.matches("input:not([type=radio],[type=checkbox]), textarea, select, iframe"))
  );
}

/** Whether the person is in the middle of a text. Parts of the page that finish loading must then leave the focus alone. */
export function isWriting(): boolean {
  return field === document.activeElement && performance.now() - typedAt < PAUSE_MS;
}

/** Whether a digit continues a text, as in "version 1.2". It must not answer a request then. */
export function continuesText(): boolean {
  return performance.now() - wordAt < PAUSE_MS;
}

/** Follows the keys from now on. If a field leaves the page in the middle of a text, the rest goes to the composer, and to no shortcut. */
export function guardTyping(): void {
  const end = () => {
    field = null;
    wordAt = Number.NEGATIVE_INFINITY;
  };
  const press = (event: KeyboardEvent) => {
    const { key, target, ctrlKey, metaKey } = event;
    if (key === "Escape" || key === "Tab" || ctrlKey || metaKey) return end();
    const isStray = !isField(target) && field?.isConnected === false && performance.now() - typedAt < PAUSE_MS;
    if (isStray) {
      event.stopImmediatePropagation();
      composerField()?.focus();
      // Space and Enter would press the button that has inherited the focus.
      if (!isField(document.activeElement)) event.preventDefault();
    }
    if (key.length > 1 && key !== "Backspace") return;
    if (isField(document.activeElement)) field = document.activeElement;
    else if (!isStray) field = null;
    typedAt = performance.now();
    if (/\D/.test(key)) wordAt = typedAt;
  };
  addEventListener("keydown", press, { capture: true });
  addEventListener("pointerdown", end, { capture: true });
}
