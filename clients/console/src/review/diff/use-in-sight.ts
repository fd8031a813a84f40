import type { RefObject } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

/** Distance from the visible part of the pane at which an element counts as in sight. */
const LOOK_AHEAD = "800px";

/** Whether an element is in or near the visible part of its tab. */
export function useIsInSight(element: RefObject<HTMLElement | null>): boolean {
  const [isInSight, setInSight] = useState(false);
  useLayoutEffect(() => {
    if (element.current === null) return;
    const options = { root: element.current.closest(".pane-scroller"), rootMargin: LOOK_AHEAD };
    // The observer reports only after the next frame.
    const { top, bottom } = element.current.getBoundingClientRect();
    if (bottom > 0 && top < innerHeight) setInSight(true);
    const observer = new IntersectionObserver((entries) => setInSight(entries.at(-1)?.isIntersecting === true), options);
    observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  return isInSight;
}
