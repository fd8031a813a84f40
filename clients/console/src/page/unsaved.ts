const MARK = "data-unsaved";

function askBrowser(event: Event): void {
  if (hasUnsaved()) event.preventDefault();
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

/** Whether a part of the page has a changed form. */
export function hasUnsaved(part: Element | null = document.body): boolean {
  return part?.querySelector(`[${MARK}]`) != null;
}

/** Whether a part of the page may be closed. Asks the person if it has a changed form. */
export function mayDiscard(part?: Element | null): boolean {
  return !hasUnsaved(part) || confirm("Discard your unsaved changes?");
}
