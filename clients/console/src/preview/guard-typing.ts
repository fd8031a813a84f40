/** Time for which browsers report a key or a click as user activation, in ms. */
const ACTIVATION_MS = 5000;

/**
 * Returns the focus to a text field from which the page in a frame takes it. Applications call `focus()` at each hot reload, and would
 * receive the rest of what the person types. The pointer and Tab still lead into the frame.
 *
 * A click in the frame shows only as user activation, which typing causes too. So after a key the frame ignores the pointer, until this
 * page sees it move.
 *
 * @returns a function that ends the guard
 */
export function guardTyping(frame: HTMLIFrameElement): () => void {
  const end = new AbortController();
  const options = { capture: true, passive: true, signal: end.signal };
  let timer: ReturnType<typeof setTimeout> | undefined;
  // Once for each input of the person, because a page that traps the focus would fight for it without end.
  let mayReturn = true;
  const setTyping = (isTyping: boolean) => {
    clearTimeout(timer);
    frame.style.pointerEvents = isTyping ? "none" : "";
    if (isTyping) timer = setTimeout(setTyping, ACTIVATION_MS, false);
  };
  const onInput = (event: Event) => {
    mayReturn = true;
    setTyping(event instanceof KeyboardEvent && event.key !== "Tab" && isField(event.target));
  };
  const giveBack = (field: HTMLElement) => {
    const mayBeWanted = navigator.userActivation.isActive && frame.style.pointerEvents === "";
    if (document.activeElement !== frame || mayBeWanted || !mayReturn) return;
    mayReturn = false;
    field.focus({ preventScroll: true });
  };
  for (const type of ["keydown", "pointermove", "pointerdown", "wheel"]) addEventListener(type, onInput, options);
  // The frame becomes the active element after this event.
  addEventListener("focusout", ({ target }) => isField(target) && setTimeout(giveBack, 0, target), options);
  return () => {
    end.abort();
    setTyping(false);
  };
}

function isField(target: EventTarget | null): target is HTMLElement {
  return target instanceof HTMLElement && target.matches("input, textarea, [contenteditable='true']");
}
