import { useLayoutEffect, useRef } from "preact/hooks";
import { preferences } from "./preferences.ts";
import { isField } from "./typing.ts";

/** Handlers by key. `Ctrl` stands for the command key, too. */
export type Shortcuts = Readonly<Record<string, (event: KeyboardEvent) => void>>;

/** Whether a dialog is open, or was asked for and will be a moment later. */
let hasDialog = false;

/** Switches the keys of the pages off while there is a dialog, so that none of them takes what is typed for it. */
export function suspendShortcuts(isSuspended: boolean): void {
  hasDialog = isSuspended;
}

/**
 * Handles keys while a component is shown. Keys without a modifier do nothing in text fields, and can be switched off. Escape always
 * works, also in the field for messages; in other fields it belongs to them.
 */
export function useShortcuts(shortcuts: Shortcuts): void {
  const current = useRef(shortcuts);
  current.current = shortcuts;
  // A key may come as soon as the component is visible.
  useLayoutEffect(() => {
    const press = (event: KeyboardEvent) => {
      const name = shortcutName(event);
      const handle = current.current[name];
      if (handle === undefined || event.defaultPrevented || event.isComposing) return;
      // Keys belong to what is open over the page.
      if (hasDialog || document.querySelector("dialog[open], :popover-open") !== null) return;
      if (
        name === "Escape"
          ? isField(event.target) && !isInComposer(event)
          : isPlain(name) && (isField(event.target) || !preferences.value.shortcuts)
      )
        return;
      handle(event);
    };
    addEventListener("keydown", press);
    return () => removeEventListener("keydown", press);
  }, []);
}

function isPlain(name: string): boolean {
  return !/^(Ctrl|Alt) /.test(name);
}

function isInComposer({ target }: KeyboardEvent): boolean {
  return target instanceof Element && target.closest(".composer") !== null;
}

function shortcutName({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): string {
  const name = key.length === 1 ? key.toUpperCase() : key;
  if (ctrlKey || metaKey) return `Ctrl ${name}`;
  return altKey ? `Alt ${name}` : name;
}
