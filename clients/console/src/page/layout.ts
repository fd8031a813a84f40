import { computed, type ReadonlySignal, signal } from "@preact/signals";
import { preferences } from "./preferences.ts";
import { type Stored, stored } from "./stored.ts";

function matching(query: string): ReadonlySignal<boolean> {
  const media = matchMedia(query);
  const matches = signal(media.matches);
  media.addEventListener("change", () => {
    matches.value = media.matches;
  });
  return matches;
}

/** Whether the pane has room beside the conversation. Otherwise it takes its place. */
export const isWide = matching("(min-width: 1100px)");
/** Whether the pane usually has room for a tree beside the diffs. */
export const isExtraWide = matching("(min-width: 1440px)");
export const isPhone = matching("(max-width: 759px)");

const isSystemDark = matching("(prefers-color-scheme: dark)");
export const isDarkTheme = computed(() => (preferences.value.theme === "system" ? isSystemDark.value : preferences.value.theme === "dark"));

/** The size of a part of the page, in percent of its container. */
export interface Share extends Stored<number> {
  readonly min: number;
  readonly max: number;
  readonly initial: number;
}

function share(name: string, min: number, initial: number, max: number): Share {
  return {
    min,
    initial,
    max,
    ...stored(`console.${name}`, (json) => (typeof json === "number" && json >= min && json <= max ? json : initial)),
  };
}

export const paneWidth = share("paneWidth", 30, 58, 80);
export const dockHeight = share("dockHeight", 15, 35, 80);
