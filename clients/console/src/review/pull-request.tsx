import type { ComponentChildren, JSX } from "preact";
import type { PullRequestCheck, Session, SessionPullRequest } from "#sdk";
import { mayChange } from "../gateway/may-change.ts";
import { counted } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { askAgent } from "./ask-agent.ts";
import { GitIcon } from "./git-icons.tsx";

const CHECK_STATES = { pending: "Running", passed: "Passed", failed: "Failed", skipped: "Skipped" };

const PULL_REQUEST_STATES = { open: "Open", draft: "Draft", closed: "Closed", merged: "Merged" };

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
        <span class="unseen">Pull request </span>#{pullRequest.number} · {status}
      </HostLink>
    </span>
  );
}

/** The pull request of a session with each of its checks. */
export function PullRequestCard({ session, pullRequest }: { session: Session; pullRequest: SessionPullRequest }): JSX.Element {
  const { title, checks, state } = pullRequest;
  const failed = checksIn(pullRequest, "failed");
  return (
    <section class="card pull-request" aria-label="Pull request">
      <header>
        <PullRequestLink pullRequest={pullRequest} />
        <span class="cut push" dir="auto">
          {title}
        </span>
        {state === "open" && failed.length > 0 && mayChange(session) && (
          <Button size="small" onClick={() => askAgent(session.id, fixPrompt(pullRequest, failed))}>
            Ask the agent to fix it
          </Button>
        )}
      </header>
      {state === "open" && checks.length > 0 && (
        <ul>
          {[...failed, ...checks.filter((check) => check.state !== "failed")].map((check, index) => (
            <li key={index}>
              <HostLink url={check.url}>{check.name}</HostLink>
              <span class={TONES[check.state]}>{CHECK_STATES[check.state]}</span>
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
  if (state !== "open") return ["soft", PULL_REQUEST_STATES[state]];
  const worst = (["failed", "pending", "passed"] as const).find((each) => checksIn(pullRequest, each).length > 0);
  if (worst === undefined) return ["soft", PULL_REQUEST_STATES[draft ? "draft" : "open"]];
  const result = `${counted(checksIn(pullRequest, worst).length, "check")} ${worst === "pending" ? "running" : worst}`;
  return [TONES[worst], draft ? `${PULL_REQUEST_STATES.draft} · ${result}` : result];
}

/** Returns the prompt that asks the agent to fix failed checks. */
function fixPrompt({ number }: SessionPullRequest, failed: readonly PullRequestCheck[]): string {
  return [
    `These checks of pull request #${number} failed. Find the cause and fix it.`,
    ...failed.map(({ name, url }) => `- ${name}${url === undefined ? "" : `: ${url}`}`),
  ].join("\n");
}
