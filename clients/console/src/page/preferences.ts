import { effect, signal } from "@preact/signals";

/** Preferences of the person. They follow them to every device. */
export interface Preferences {
  readonly theme: "system" | "light" | "dark";
  /** Whether keys without a modifier do something. */
  readonly shortcuts: boolean;
  /** Whether the browser notifies while the page is hidden. Also needs the browser's permission. */
  readonly notifications: boolean;
  /** Whether the workspace pane opens by itself beside the conversation, if there is room and something to review. */
  readonly panel: boolean;
  /** Whether diffs show the earlier and the new file side by side, if there is room. */
  readonly splitDiff: boolean;
  /** Whether diffs hide changes of whitespace. */
  readonly ignoreWhitespace: boolean;
  /** Whether demonstrations, rooms and privacy controls are shown also while they are of no use. */
  readonly everything: boolean;
  /** Agent of the last new task. */
  readonly agent: string | null;
}

const DEFAULTS: Preferences = {
  theme: "system",
  shortcuts: true,
  notifications: false,
  panel: true,
  splitDiff: false,
  ignoreWhitespace: false,
  everything: false,
  agent: null,
};
/** Copy in this browser, so that a page does not change its theme while it loads. */
const KEY = "console.preferences";

export const preferences = signal<Preferences>({ ...DEFAULTS, ...stored() });

/** Called with each change that the person makes on this page. */
export const changed = new Set<(changes: Partial<Preferences>) => void>();
/** Changes that the person made while nobody took them, because the page was still loading. */
export const early: Partial<Preferences> = {};

effect(() => {
  const { theme } = preferences.value;
  if (theme === "system") delete document.documentElement.dataset["theme"];
  else document.documentElement.dataset["theme"] = theme;
});

/** Changes preferences on all devices. */
export function prefer(changes: Partial<Preferences>): void {
  apply(changes);
  if (changed.size === 0) Object.assign(early, changes);
  for (const listener of changed) listener(changes);
}

/** Applies preferences that were changed on this page or another device. Values of newer versions are ignored. */
export function apply(changes: Readonly<Record<string, unknown>>): void {
  const known = Object.entries(changes).filter(([name, value]) => isPreference(name, value));
  preferences.value = { ...preferences.value, ...Object.fromEntries(known) };
  try {
    localStorage.setItem(KEY, JSON.stringify(preferences.value));
  } catch {
    // Without storage the preferences are loaded from the gateway on each visit.
  }
}

function isPreference(name: string, value: unknown): boolean {
  if (name === "theme") return value === "system" || value === "light" || value === "dark";
  if (name === "agent") return typeof value === "string" || value === null;
  return name in DEFAULTS && typeof value === "boolean";
}

function stored(): Partial<Preferences> {
  try {
    const value: unknown = JSON.parse(localStorage.getItem(KEY) ?? "{}");
    return Object.fromEntries(Object.entries(value ?? {}).filter(([name, entry]) => isPreference(name, entry)));
  } catch {
    return {};
  }
}
