/** Scroll position and size of a log, in pixels. */
export type ScrollState = Pick<HTMLElement, "scrollTop" | "scrollHeight" | "clientHeight" | "clientWidth">;

/** Distance from the end up to which a log counts as being there, in pixels. */
export const NEAR = 48;
/** Distance that rounding can cause, in pixels. */
const ROUNDING = 2;

export function distanceToEnd({ scrollTop, scrollHeight, clientHeight }: ScrollState): number {
  return scrollHeight - scrollTop - clientHeight;
}

/**
 * Whether the reader has moved a log up. Browsers also scroll when heights change, so a move counts only during a gesture, or if it is
 * a long one between equal heights. Pure.
 */
export function isMovedUp(before: ScrollState, now: ScrollState, isGesture: boolean): boolean {
  if (now.scrollTop >= before.scrollTop) return false;
  if (isGesture) return distanceToEnd(now) >= ROUNDING;
  return now.scrollHeight === before.scrollHeight && now.clientHeight === before.clientHeight && distanceToEnd(now) >= NEAR;
}

/** Whether a log has arrived at its end: by a move down to where the end is or just was, or because it has become shorter. Pure. */
export function isBackAtEnd(before: ScrollState, now: ScrollState): boolean {
  const isShorter = now.scrollHeight - now.clientHeight < before.scrollHeight - before.clientHeight;
  if (now.scrollTop < before.scrollTop) return isShorter && distanceToEnd(now) < ROUNDING;
  const growth = Math.max(0, now.scrollHeight - before.scrollHeight);
  const moved = now.scrollTop - before.scrollTop;
  // A move that only makes up for added content is the browser's.
  if (moved === 0 || Math.abs(moved - growth) < 1) return false;
  return distanceToEnd(now) < NEAR || Math.abs(distanceToEnd(now) - growth) < ROUNDING;
}

type Scrolled = Pick<HTMLElement, "scrollTop"> & { readonly parentElement: Scrolled | null };

/**
 * Whether turning the wheel up over an element scrolls the log around it: not if the log is at its start, or while something within it,
 * such as a long output, can scroll up itself. Pure.
 */
export function scrollsUp(element: Scrolled, log: Scrolled | null): boolean {
  for (let part: Scrolled | null = element; part !== null && part !== log; part = part.parentElement) if (part.scrollTop > 0) return false;
  return log !== null && log.scrollTop > 0;
}
