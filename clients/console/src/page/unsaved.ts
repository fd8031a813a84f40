const MARK = "data-unsaved";

function askBrowser(event: Event): void {
  if (document.querySelector(`[${MARK}]`) !== null) event.preventDefault();
}

/** Marks a form as changed, so that the person is asked before it leaves the page. */
export function markUnsaved(form: Element | null): void {
  form?.setAttribute(MARK, "");
  addEventListener("beforeunload", askBrowser);
}

/** Removes the mark of `markUnsaved`. */
export function markSaved(form: Element | null): void {
  form?.removeAttribute(MARK);
}

/** Marks a form of the console when text is typed into it. Passwords and the pages for signing in are not worth a question. */
export function noteInput({ target, currentTarget }: Event): void {
  const isText = (target as Element).matches(".app :is(textarea, input:not([type=password], [type=radio], [type=checkbox]))");
  if (isText) markUnsaved(currentTarget as Element);
}

/** Whether a dialog has a changed form, or without one, the page behind all dialogs. */
export function hasUnsaved(dialog?: Element | null): boolean {
  return (dialog ? dialog.querySelector(`[${MARK}]`) : document.querySelector(`[${MARK}]:not(dialog *)`)) !== null;
}

/** Whether a dialog may be closed, or without one, the page may be left. Asks the person if it has a changed form. */
export function mayDiscard(dialog?: Element | null): boolean {
  return !hasUnsaved(dialog) || confirm("Discard your unsaved changes?");
}
