import { type ReadonlySignal, useSignal } from "@preact/signals";
import type { RefObject } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useShortcuts } from "../../page/shortcuts.ts";
import { editedComment } from "../comments/line-comments.ts";
import { isFolded, isViewed, toggleViewed } from "./folding.ts";
import type { ListedFile } from "./listed-file.ts";

/** Distance of a hunk from the top of the list, in pixels: the file's header and the lines before the change. */
const HUNK_OFFSET = 130;
/** Events that show that the person has begun something else. */
const INPUTS = ["pointerdown", "wheel", "keydown"];
const OWN_KEYS = /^([fhv]|shift)$/i;

/** A file, or one of its hunks, that the list keeps in sight while the files around it load. */
interface Target {
  readonly path: string;
  /** -1 for the last one. */
  readonly hunk?: number;
  /** The `data-note` of a note below a line. */
  readonly note?: string;
  readonly takesFocus: boolean;
}

interface Navigation {
  /** Path of the file that the person is at. */
  readonly current: ReadonlySignal<string | undefined>;
  /** Path of the file that was last gone to. It has to be drawn. */
  readonly wanted: string | undefined;
  readonly goTo: (target: Target) => void;
}

/** Moves through a list of changed files, also by the keys F, H and V. */
export function useNavigation(sessionId: string, files: readonly ListedFile[], scroller: RefObject<HTMLElement | null>): Navigation {
  const current = useSignal<string | undefined>(undefined);
  const [wanted, setWanted] = useState<Target>();
  const held = useRef<Target | null>(null);
  const goTo = (target: Target) => {
    held.current = target;
    current.value = target.path;
    setWanted(target);
  };
  useLayoutEffect(() => {
    const list = scroller.current;
    if (list === null) return;
    const stop = new AbortController();
    let shown: { top: number; focused: HTMLElement | null } = { top: list.scrollTop, focused: null };
    const hold = () => {
      if (held.current === null) return;
      const focused = reveal(list, held.current);
      if (held.current.takesFocus && focused !== shown.focused) focused?.focus({ preventScroll: true });
      shown = { top: list.scrollTop, focused };
    };
    const follow = () => {
      if (held.current !== null && list.scrollTop === shown.top) return;
      held.current = null;
      current.value = sectionAtTop(list)?.dataset["path"];
    };
    const release = (event: Event) => {
      if (!(event instanceof KeyboardEvent && OWN_KEYS.test(event.key))) held.current = null;
    };
    hold();
    const observer = new MutationObserver(hold);
    observer.observe(list, { childList: true, subtree: true });
    list.addEventListener("scroll", follow, { signal: stop.signal });
    for (const type of INPUTS) addEventListener(type, release, { capture: true, passive: true, signal: stop.signal });
    return () => {
      stop.abort();
      observer.disconnect();
    };
  }, [wanted]);
  const atFile =
    (act: (file: ListedFile, onward: readonly ListedFile[], list: HTMLElement, step: number) => void) => (event: KeyboardEvent) => {
      const list = scroller.current;
      if (list === null || list.offsetParent === null) return;
      const path = held.current?.path ?? (focusIn(list)?.closest<HTMLElement>(".changed-file") ?? sectionAtTop(list))?.dataset["path"];
      const index = files.findIndex((file) => file.path === path);
      const file = files[index];
      if (file !== undefined)
        act(file, event.shiftKey ? files.slice(0, index).reverse() : files.slice(index + 1), list, event.shiftKey ? -1 : 1);
    };
  useShortcuts({
    F: atFile((file, [next = file]) => goTo({ path: next.path, takesFocus: true })),
    H: atFile(({ path }, onward, list, step) => {
      const section = sectionOf(list, path);
      // Its hunks are not known yet.
      if (section === null || section.querySelector(".unloaded") !== null) return;
      const hunk = nextHunk(list, section, held.current, step);
      const next = onward.find((file) => !isFolded(sessionId, file));
      if (hunk >= 0 && hunk < hunkCount(section)) goTo({ path, hunk, takesFocus: true });
      else if (next !== undefined) goTo({ path: next.path, hunk: Math.min(step, 0), takesFocus: true });
    }),
    V: atFile((file, onward) => {
      const next = isViewed(sessionId, file) ? undefined : onward.find((other) => !isViewed(sessionId, other));
      editedComment.value = null;
      toggleViewed(sessionId, [file]);
      goTo({ path: (next ?? file).path, takesFocus: true });
    }),
  });
  return { current, wanted: wanted?.path, goTo };
}

function topOf(element: Element): number {
  return element.getBoundingClientRect().top;
}

function sectionOf(list: HTMLElement, path: string): HTMLElement | null {
  return list.querySelector(`.changed-file[data-path="${CSS.escape(path)}"]`);
}

function sectionAtTop(list: HTMLElement): HTMLElement | undefined {
  const top = topOf(list) + 1;
  return [...list.querySelectorAll<HTMLElement>(".changed-file")].find((section) => section.getBoundingClientRect().bottom > top);
}

/** Returns the focused element if it is in the visible part of the list. */
function focusIn(list: HTMLElement): Element | null {
  const focused = list.querySelector(":focus");
  return focused !== null && topOf(focused) >= topOf(list) && topOf(focused) < list.getBoundingClientRect().bottom ? focused : null;
}

function hunkCount(section: HTMLElement): number {
  return Number(section.querySelector<HTMLElement>(".diff-rows")?.dataset["hunkCount"] ?? 0);
}

/** Returns the index of the hunk after or before the person's place in a file. It can be outside of the file. */
function nextHunk(list: HTMLElement, section: HTMLElement, held: Target | null, step: number): number {
  if (held !== null) return held.hunk === undefined ? Math.min(step, 0) : (held.hunk < 0 ? hunkCount(section) - 1 : held.hunk) + step;
  const focused = focusIn(list)?.closest(".diff-row");
  const place = focused ? topOf(focused) : topOf(list);
  const passed = [...section.querySelectorAll<HTMLElement>("[data-hunks]")].findLast((row) => topOf(row) < place + step);
  return Number(passed?.dataset["hunks"]?.split(" ").at(-1) ?? -1) + Math.max(step, 0);
}

/** Scrolls to a target, as far as it is drawn. Returns its button. */
function reveal(list: HTMLElement, { path, hunk, note }: Target): HTMLElement | null {
  const section = sectionOf(list, path);
  if (section === null) return null;
  const noted = note === undefined ? null : section.querySelector(`.diff-row:has([data-note="${note}"])`);
  const row = hunk === undefined ? noted : section.querySelector(`[data-hunks~="${hunk < 0 ? hunkCount(section) - 1 : hunk}"]`);
  // The border above the file stays out of sight.
  list.scrollTop += Math.max(topOf(section) + 1, topOf(row ?? section) - HUNK_OFFSET) - topOf(list);
  return row?.querySelector("button.gutter") ?? section.querySelector("h3 button");
}
