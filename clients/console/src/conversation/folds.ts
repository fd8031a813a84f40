import { useState } from "preact/hooks";

/** The runs and calls that the reader has opened or closed. They outlast the page of a session, as the reading place depends on them. */
const chosen = new Map<string, boolean>();

/** Returns whether something is open, and a function that records the reader's choice. @param id unique among all turns */
export function useFold(id: string, isOpenByItself: boolean): [isOpen: boolean, choose: (isOpen: boolean) => void] {
  const [, redraw] = useState({});
  const choose = (isOpen: boolean) => {
    chosen.set(id, isOpen);
    redraw({});
  };
  return [chosen.get(id) ?? isOpenByItself, choose];
}

/** Opens the innermost tool call of a turn that has most of some words, as the browser's search would. Returns null if none has any. */
export function revealCall(turn: Element, words: string): Element | null {
  const sought = words.toLowerCase().split(" ");
  let best: { call: Element | null; count: number } = { call: null, count: 1 };
  for (const call of turn.querySelectorAll(".call")) {
    const text = call.textContent?.toLowerCase() ?? "";
    const count = sought.filter((word) => text.includes(word)).length;
    if (count > best.count || (count === best.count && (best.call?.contains(call) ?? true))) best = { call, count };
  }
  for (let element = best.call; element !== null && element !== turn; element = element.parentElement) {
    if (element instanceof HTMLDetailsElement) element.open = true;
    if (!element.hasAttribute("hidden")) continue;
    element.dispatchEvent(new Event("beforematch", { bubbles: true }));
    element.removeAttribute("hidden");
  }
  return best.call;
}
