import type { JSX } from "preact";
import type { GithubPost, GithubPostStatus } from "#sdk";

const STATUSES: Record<GithubPostStatus, string> = {
  pending: "Not at GitHub yet",
  posted: "Posted at GitHub",
  skipped: "Nothing posted at GitHub",
  failed: "Posting at GitHub failed",
};

/** Status of the result of a run at GitHub. */
export function GithubOutcome({ post: { status, url, labels, message } }: { post: GithubPost }): JSX.Element {
  const facts = [...(labels === undefined ? [] : [`Labels: ${labels.join(", ")}`]), ...(message === undefined ? [] : [message])];
  return (
    <p class={status === "failed" ? "bad" : "soft"}>
      {url !== undefined && /^https?:/.test(url) ? (
        <a href={url} target="_blank" rel="noreferrer">
          {STATUSES[status]}
        </a>
      ) : (
        STATUSES[status]
      )}
      {facts.map((fact) => ` · ${fact}`)}
    </p>
  );
}
