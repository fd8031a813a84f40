import "../styles/delivery.css";
import type { JSX } from "preact";
import { GatewayError, type RequestProgress, type Session } from "#sdk";
import { visibleText } from "../content/visible-text.tsx";
import { may } from "../gateway/client.ts";
import { duration } from "../page/format.ts";
import type { Route } from "../page/routes.ts";
import { Problem } from "../ui/form.tsx";
import { Dot } from "../ui/status.tsx";

/** Paths of the details that list files, or the output of a hook. */
const LISTS = ["", "/body", "/body/how", "/body/commit"];

/** Texts of the buttons that repeat a request without a step that has failed. */
export const SKIP_LABELS = { skipHooks: "Skip the hooks", skipSigning: "Continue without a signature" };

/** A running request, with the end of its output. @param activity shown until the gateway reports a step */
export function Progress({ activity, progress }: { activity: string; progress: RequestProgress | undefined }): JSX.Element {
  return (
    <div class="delivery-status">
      <div class="delivery-step">
        <Dot state="working" />
        <span role="status">{progress?.step ?? activity}…</span>
        {progress !== undefined && <span class="soft">{duration(Math.floor(progress.elapsedMs / 1000) * 1000)}</span>}
      </div>
      <Output lines={progress?.output ?? []} />
    </div>
  );
}

/** The reason why a request has failed, with the files or the output that it names. */
export function Reason({ error }: { error: Error }): JSX.Element {
  return (
    <div class="delivery-status">
      <Problem message={error.message} />
      <Output lines={outputOf(error)} />
    </div>
  );
}

/** Returns the files or the output that an error lists beyond its message. Pure. */
export function outputOf(error: Error): string[] {
  const details = error instanceof GatewayError ? error.details : [];
  return details
    .filter(({ path, message }) => LISTS.includes(path) && !error.message.endsWith(` ${message}`))
    .map(({ message }) => message);
}

/** Returns the page on which the person can set the token of a session's server; undefined if there is none for them. */
export function tokenPage({ source }: Session): Route | undefined {
  // A folder uses the person's own login, which only their terminal can renew.
  if (source?.kind === "folder" || !may("integration:manage")) return undefined;
  return { page: source === undefined ? "integrations" : "repositories" };
}

function Output({ lines }: { lines: readonly string[] }): JSX.Element | null {
  if (lines.length === 0) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
    <pre tabIndex={0} ref={(element) => element?.scrollTo(0, element.scrollHeight)}>
      {visibleText(lines.join("\n"))}
    </pre>
  );
}
