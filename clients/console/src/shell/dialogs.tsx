import type { JSX } from "preact";
import { Palette } from "./palette.tsx";
import { ShortcutList } from "./shortcut-list.tsx";

export { SignInDialog } from "./sign-in.tsx";

export type DialogName = "palette" | "shortcuts";

export interface DialogsProps {
  readonly name: DialogName;
  /** Shows another dialog, or none. */
  readonly onChange: (name: DialogName | null) => void;
}

/** The dialogs that keys open on every page. */
export function Dialogs({ name, onChange }: DialogsProps): JSX.Element {
  const close = () => onChange(null);
  return name === "palette" ? <Palette onClose={close} onShortcuts={() => onChange("shortcuts")} /> : <ShortcutList onClose={close} />;
}
