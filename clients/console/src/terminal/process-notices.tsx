import "../styles/process-notices.css";
import type { JSX } from "preact";
import type { SessionProcess } from "#sdk";
import { visibleText } from "../content/visible-text.tsx";
import { HostOffer } from "../hosts/lazy-host-offer.ts";

/** The hosts that the sandbox has rejected while processes ran, each once and the latest first. */
export function ProcessNotices({ sessionId, processes }: { sessionId: string; processes: readonly SessionProcess[] }): JSX.Element | null {
  const notices = new Map(processes.flatMap(({ notices = [] }) => notices).map((notice) => [notice.title, notice]));
  if (notices.size === 0) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it can scroll
    <div class="process-notices" role="alert" tabIndex={0}>
      {[...notices].reverse().map(([title, { description = "", host, isGrantable }]) => (
        <p key={title}>
          <strong>{visibleText(title)}</strong>{" "}
          {isGrantable && host !== undefined ? <HostOffer sessionId={sessionId} host={host} /> : visibleText(description)}
        </p>
      ))}
    </div>
  );
}
