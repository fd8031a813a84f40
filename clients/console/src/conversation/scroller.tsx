import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { text } from "../texts/en.ts";
import { Icon } from "../ui/icon.tsx";
import { scrollsUp } from "./scrolls-up.ts";

/** Distance from the end up to which the page counts as being there, in pixels. */
const NEAR = 48;
/** Distance from the start at which earlier content is loaded, in pixels. */
const EARLY = 800;

interface ScrollerProps {
  readonly label: string;
  /** ID of the heading of a turn to move to; null to stay. */
  readonly shown: string | null;
  /** Called when the person comes near the start, or is still there when the content has changed. */
  readonly onStart?: (isMovedUp: boolean) => void;
  /** Called when the person leaves the end or returns to it. */
  readonly onFollow?: (isFollowing: boolean) => void;
  readonly children: ComponentChildren;
}

/** A log that follows its end while it grows, until the person scrolls up. */
export function Scroller({ label, shown, onStart, onFollow, children }: ScrollerProps): JSX.Element {
  const scroller = useRef<HTMLDivElement>(null);
  const content = useRef<HTMLDivElement>(null);
  const isFollowing = useRef(true);
  const last = useRef({ scrollTop: 0, scrollHeight: 0, clientHeight: 0 });
  const [isBehind, setBehind] = useState(false);

  const setFollowing = (isNow: boolean) => {
    isFollowing.current = isNow;
    onFollow?.(isNow);
  };
  const follow = () => {
    const element = scroller.current;
    if (element !== null && isFollowing.current) element.scrollTop = element.scrollHeight;
  };
  useEffect(() => {
    const observer = new ResizeObserver(follow);
    for (const { current } of [scroller, content]) if (current !== null) observer.observe(current);
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    const heading = shown === null ? null : document.getElementById(shown);
    if (heading === null) return;
    setFollowing(false);
    heading.closest("details")?.setAttribute("open", "");
    heading.parentElement?.scrollIntoView({ block: "start" });
    heading.focus({ preventScroll: true });
  }, [shown]);

  const scroll = ({ currentTarget }: { currentTarget: HTMLElement }) => {
    const { scrollTop, scrollHeight, clientHeight } = currentTarget;
    const isAtEnd = scrollHeight - scrollTop - clientHeight < NEAR;
    // With other heights, the browser has scrolled because of them.
    const isSteady = scrollHeight === last.current.scrollHeight && clientHeight === last.current.clientHeight;
    const isMovedUp = scrollTop < last.current.scrollTop && isSteady;
    if (isAtEnd) setFollowing(true);
    else if (isMovedUp) setFollowing(false);
    last.current = { scrollTop, scrollHeight, clientHeight };
    setBehind(!isAtEnd && !isFollowing.current);
    if (scrollTop >= EARLY) return;
    // Browsers keep what is on the screen in place when something is added above it, but not at the very start.
    if (scrollTop === 0) currentTarget.scrollTop = 1;
    onStart?.(isMovedUp);
  };
  const wheel = ({ deltaY, target }: WheelEvent) => {
    if (deltaY < 0 && scrollsUp(target as HTMLElement, scroller.current)) setFollowing(false);
  };
  const toEnd = () => {
    setFollowing(true);
    const behavior = matchMedia("(prefers-reduced-motion: reduce)").matches ? "auto" : "smooth";
    scroller.current?.scrollTo({ top: scroller.current.scrollHeight, behavior });
  };
  return (
    <div class="scroll-frame">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus */}
      <div ref={scroller} class="scroller" role="log" aria-live="off" aria-label={label} tabIndex={0} onScroll={scroll} onWheel={wheel}>
        <div ref={content} class="column">
          {children}
        </div>
      </div>
      {isBehind && (
        <button type="button" class="to-end" onClick={toEnd}>
          <Icon name="down" /> {text.toEnd}
        </button>
      )}
    </div>
  );
}
