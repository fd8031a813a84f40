import type { JSX } from "preact";

/** A small icon of what a session or tool does. Text beside it says the same. */
export function Dot({ state }: { state: "needs-you" | "working" | "paused" | "done" | "failed" | "unread" | "idle" }): JSX.Element {
  return <span class={`dot ${state}`} aria-hidden="true" />;
}

/** Grey lines in place of content that is on its way. They appear only if it takes a while. */
export function Skeleton({ lines = 4 }: { lines?: number }): JSX.Element {
  return (
    <div class="skeleton" aria-hidden="true">
      {Array.from({ length: lines }, (_, line) => (
        <span key={line} />
      ))}
    </div>
  );
}
