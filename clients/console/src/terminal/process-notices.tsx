import "../styles/process-notices.css";
import type { JSX } from "preact";
import type { SessionProcess } from "#sdk";
import { visibleText } from "../content/visible-text.tsx";

/** The hosts that the sandbox has rejected while processes ran, each once. */
export function ProcessNotices({ processes }: { processes: readonly SessionProcess[] }): JSX.Element | null {
  const notices = new Map(processes.flatMap(({ notices = [] }) => notices).map((notice) => [notice.title, notice.description]));
  if (notices.size === 0) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it can scroll
    <div class="process-notices" role="alert" tabIndex={0}>
      {[...notices].map(([title, description = ""]) => (
        <p key={title}>
          <strong>{visibleText(title)}</strong> {visibleText(description)}
        </p>
      ))}
    </div>
  );
}
