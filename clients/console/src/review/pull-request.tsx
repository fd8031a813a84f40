import type { ComponentChildren, JSX } from "preact";
import type { PullRequestCheck, Session, SessionPullRequest } from "#sdk";
import { mayChange } from "../gateway/may-change.ts";
import { reviewText as text } from "../texts/review.ts";
import { askAgent } from "./ask-agent.ts";
import { GitIcon } from "./git-icons.tsx";

const TONES = { pending: "caution", passed: "good", failed: "bad", skipped: "soft" } as const;

/** A link to a page of the repository's host. Whoever reports a check chooses its URL, so other schemes stay text. */
export function HostLink({ url, children }: { url: string | undefined; children: ComponentChildren }): JSX.Element {
  if (url === undefined || !/^https?:\/\//i.test(url)) return <span>{children}</span>;
  return (
    <a href={url} target="_blank" rel="noreferrer">
      {children}
    </a>
  );
}

/** The number of a pull request as a link, with its state or the result of its checks. */
export function PullRequestLink({ pullRequest }: { pullRequest: SessionPullRequest }): JSX.Element {
  const [tone, status] = statusOf(pullRequest);
  return (
    <span class={`pull-request-link ${tone}`}>
      <HostLink url={pullRequest.url}>
        <GitIcon name="pullRequest" size={14} />
        <span class="unseen">{text.pullRequest} </span>#{pullRequest.number} · {status}
      </HostLink>
    </span>
  );
}

/** The pull request of a session with each of its checks. */
export function PullRequestCard({ session, pullRequest }: { session: Session; pullRequest: SessionPullRequest }): JSX.Element {
  const { title, checks, state } = pullRequest;
  const failed = checksIn(pullRequest, "failed");
  return (
    <section class="card pull-request" aria-label={text.pullRequest}>
      <header>
        <PullRequestLink pullRequest={pullRequest} />
        <span class="cut push" dir="auto">
          {title}
        </span>
        {state === "open" && failed.length > 0 && mayChange(session) && (
          <button type="button" class="button small" onClick={() => askAgent(session.id, text.fixPrompt(pullRequest, failed))}>
            {text.askToFix}
          </button>
        )}
      </header>
      {state === "open" && checks.length > 0 && (
        <ul>
          {[...failed, ...checks.filter((check) => check.state !== "failed")].map((check, index) => (
            <li key={index}>
              <HostLink url={check.url}>{check.name}</HostLink>
              <span class={TONES[check.state]}>{text.checkStates[check.state]}</span>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

/** Returns the checks of a pull request that are in a state. Pure. */
export function checksIn({ checks }: SessionPullRequest, state: PullRequestCheck["state"]): PullRequestCheck[] {
  return checks.filter((check) => check.state === state);
}

function statusOf(pullRequest: SessionPullRequest): [tone: string, status: string] {
  const { state, draft } = pullRequest;
  if (state !== "open") return ["soft", text.pullRequestStates[state]];
  const words = { failed: text.checksFailed, pending: text.checksPending, passed: text.checksPassed };
  const worst = (["failed", "pending", "passed"] as const).find((each) => checksIn(pullRequest, each).length > 0);
  if (worst === undefined) return ["soft", text.pullRequestStates[draft ? "draft" : "open"]];
  const result = words[worst](checksIn(pullRequest, worst).length);
  return [TONES[worst], draft ? `${text.pullRequestStates.draft} · ${result}` : result];
}
