/* Unfolds, marks and shows the match of a search result in its turn. */
import { findPlace, type Sought } from "./match-place.ts";

/** Name of the highlight in the style sheet. It marks text without changing the elements that Preact owns. */
const HIGHLIGHT = "match";
/** Buttons that draw further text of a turn. */
const UNFOLDERS = ".fold[aria-expanded=false], .earlier-parts";
/** Time between two searches while the turn changes, in ms. */
const PAUSE_MS = 100;

/**
 * Searches again whenever the turn changes, because parts of it are drawn later. Returns a function that ends that.
 *
 * @param scrollTo moves the log, so that a place is in view
 */
export function showMatch(turn: Element, sought: Sought, scrollTo: (place: Range) => void): () => void {
  let [shownScore, wasSure] = [0, false];
  let timer: ReturnType<typeof setTimeout> | undefined;
  const update = () => {
    timer = undefined;
    const { text, rangeOf } = textOf(turn);
    const place = findPlace(text, sought);
    wasSure ||= place?.isSure === true;
    if (!wasSure) for (const button of turn.querySelectorAll<HTMLElement>(UNFOLDERS)) clickOnce(button);
    const ranges = place?.spans.map(rangeOf) ?? [];
    CSS.highlights?.set(HIGHLIGHT, new Highlight(...ranges));
    const [first] = ranges;
    if (place === null || first === undefined || place.score <= shownScore) return;
    shownScore = place.score;
    unfold(first, turn);
    scrollTo(first);
  };
  // The reader may fold a prompt again. Only earlier steps need several clicks.
  const clicked = new WeakSet<Element>();
  const clickOnce = (button: HTMLElement) => {
    if (!clicked.has(button)) button.click();
    if (button.matches(".fold")) clicked.add(button);
  };
  const observer = new MutationObserver(() => {
    timer ??= setTimeout(update, PAUSE_MS);
  });
  observer.observe(turn, { subtree: true, childList: true, characterData: true });
  update();
  return () => {
    observer.disconnect();
    clearTimeout(timer);
    CSS.highlights?.delete(HIGHLIGHT);
  };
}

/** Returns the text of a turn, also of its closed parts, and a function that finds a span of it in the page. */
function textOf(turn: Element): { text: string; rangeOf: (span: readonly [number, number]) => Range } {
  const walker = document.createTreeWalker(turn, NodeFilter.SHOW_TEXT);
  const nodes: { node: Node; start: number }[] = [];
  let text = "";
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    if (node.parentElement?.matches(".unseen")) continue;
    nodes.push({ node, start: text.length });
    text += node.nodeValue;
  }
  const rangeOf = ([start, end]: readonly [number, number]) => {
    const [range, first, last] = [new Range(), nodes.findLast((each) => each.start <= start), nodes.findLast((each) => each.start < end)];
    if (first !== undefined) range.setStart(first.node, start - first.start);
    if (last !== undefined) range.setEnd(last.node, end - last.start);
    return range;
  };
  return { text, rangeOf };
}

/** Opens what hides a place, as the browser's search would, and gives its call the focus. */
function unfold({ startContainer: { parentElement } }: Range, turn: Element): void {
  for (let element = parentElement; element !== null && element !== turn; element = element.parentElement) {
    if (element instanceof HTMLDetailsElement) element.open = true;
    if (!element.hasAttribute("hidden")) continue;
    element.dispatchEvent(new Event("beforematch", { bubbles: true }));
    element.removeAttribute("hidden");
  }
  if (turn.contains(document.activeElement)) parentElement?.closest(".call")?.querySelector("summary")?.focus({ preventScroll: true });
}
