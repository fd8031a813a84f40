import type { ComponentChildren, JSX } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { messageOf } from "../page/drafts.ts";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import type { ReadingPlace } from "./reading-place.ts";
import { ScrollControl, type ScrollListeners } from "./scroll-control.ts";
import { showMatch } from "./show-match.ts";

interface ScrollerProps extends Partial<Pick<ScrollListeners, "onStart" | "onFollow">> {
  /** Session whose messages move the log to its end, and for which the place is kept. Absent for other logs. */
  readonly sessionId?: string;
  readonly label: string;
  /** ID of the heading of a turn to move to; null to stay. */
  readonly shown: string | null;
  /** Query of the page, which can have the words of a search result in that turn. */
  readonly sought?: string;
  readonly children: ComponentChildren;
}

/** Places at which the reader has left conversations, by session; null for the end. */
const places = new Map<string | undefined, ReadingPlace | null>();

/** A log that follows its end while it grows, from when the reader sends a message until they scroll up. */
export function Scroller(props: ScrollerProps): JSX.Element {
  const { sessionId, label, shown, sought, children } = props;
  const current = useRef(props);
  current.current = props;
  const log = useRef<HTMLDivElement>(null);
  const control = useRef<ScrollControl | null>(null);
  const [isBehind, setBehind] = useState(false);
  const isSending = sessionId !== undefined && messageOf(sessionId).sending.value !== null;

  useLayoutEffect(() => {
    if (log.current === null) return;
    const started = new ScrollControl(log.current, places.get(sessionId) ?? null, {
      onStart: (isMovedUp) => current.current.onStart?.(isMovedUp),
      onFollow: (isFollowing) => current.current.onFollow?.(isFollowing),
      onBehind: setBehind,
    });
    control.current = started;
    return () => void places.set(sessionId, started.close());
  }, [sessionId]);
  useLayoutEffect(() => {
    if (isSending) control.current?.toEnd();
  }, [isSending]);
  useEffect(() => {
    const heading = shown === null ? null : document.getElementById(shown);
    if (heading === null) return;
    heading.closest("details")?.setAttribute("open", "");
    const turn = heading.parentElement ?? heading;
    control.current?.show(turn);
    heading.focus({ preventScroll: true });
    const query = new URLSearchParams(sought);
    const wordsOf = (name: string) => query.get(name)?.match(/\S+/g) ?? [];
    const [words, context] = [wordsOf("match"), wordsOf("near")];
    return words.length === 0 ? undefined : showMatch(turn, { words, context }, (place) => control.current?.show(turn, place));
  }, [shown, sought]);

  return (
    <div class="scroll-frame">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus */}
      <div ref={log} class="scroller" role="log" aria-live="off" aria-label={label} tabIndex={0}>
        <div class="column">{children}</div>
      </div>
      {isBehind && (
        <Button variant="plain" class="to-end" onClick={() => control.current?.toEnd()}>
          <Icon name="down" /> To the end
        </Button>
      )}
    </div>
  );
}
