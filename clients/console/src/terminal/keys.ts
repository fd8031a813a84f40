type Key = Pick<KeyboardEvent, "key" | "ctrlKey" | "shiftKey" | "altKey" | "metaKey">;

/** Returns what a key does in place of going to the program; null if it goes there. On a Mac, the command key copies and pastes by itself. */
export function actionOf(pressed: Key, hasSelection: boolean, isMac: boolean): "copy" | "paste" | "leave" | null {
  const { key, ctrlKey, shiftKey, altKey, metaKey } = pressed;
  if (altKey || metaKey) return null;
  if (!ctrlKey) return key === "F6" ? "leave" : null;
  if (isMac) return null;
  if (key.toLowerCase() === "c" && (shiftKey || hasSelection)) return "copy";
  return key.toLowerCase() === "v" ? "paste" : null;
}

/** Keys that the keyboard of a phone lacks. */
export const TOUCH_KEYS = { escape: "\x1b", tab: "\t", interrupt: "\x03", left: "\x1b[D", up: "\x1b[A", down: "\x1b[B", right: "\x1b[C" };
