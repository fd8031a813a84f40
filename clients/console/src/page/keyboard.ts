/** `keyCode` of a key that an input method has processed. */
const INPUT_METHOD_KEY = 229;

/** Keeps the keys of input methods from all handlers: the Enter that confirms a word must not send, nor its Escape close anything. */
export function guardInputMethods(): void {
  const press = (event: KeyboardEvent) => {
    const { target, key, keyCode, isComposing } = event;
    // Safari ends the composition before it reports the key.
    if (!isComposing && keyCode !== INPUT_METHOD_KEY) return;
    // The terminal and the editor follow compositions themselves.
    if (!(target instanceof Element) || !target.matches("input, textarea:not(.xterm *)")) return;
    event.stopImmediatePropagation();
    // The browser would close the dialog or submit the form.
    if (!isComposing && (key === "Escape" || (key === "Enter" && target.matches("input")))) event.preventDefault();
  };
  addEventListener("keydown", press, { capture: true });
}

/** Whether a key submits a field of several lines. The keyboard of a touch screen has no Shift+Enter, so its Return begins a line. */
export function isSubmitKey({ key, shiftKey, altKey, ctrlKey, metaKey }: KeyboardEvent): boolean {
  return key === "Enter" && !shiftKey && !altKey && (ctrlKey || metaKey || !matchMedia("(pointer: coarse)").matches);
}
