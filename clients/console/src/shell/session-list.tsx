import CircleX from "lucide/dist/esm/icons/circle-x.mjs";
import Folder from "lucide/dist/esm/icons/folder.mjs";
import GitMerge from "lucide/dist/esm/icons/git-merge.mjs";
import GitPullRequest from "lucide/dist/esm/icons/git-pull-request.mjs";
import GitPullRequestClosed from "lucide/dist/esm/icons/git-pull-request-closed.mjs";
import Lock from "lucide/dist/esm/icons/lock.mjs";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Comparison, SessionActivity, SessionPullRequest } from "#sdk";
import { overallResult } from "../../../shared/pull-request-text.ts";
import { trueStatus } from "../../../shared/true-status.ts";
import { Counts } from "../content/counts.tsx";
import { agentTitle } from "../gateway/agents.ts";
import { hasFailed, isActive, openComparisons, shownOriginId } from "../gateway/open-comparisons.ts";
import { firstPage, type RepositoryGroup, sessionPlace } from "../gateway/session-groups.ts";
import type { SessionPages } from "../gateway/session-pages.ts";
import { addSessions, archived, groups, isFull, older, sessions } from "../gateway/sessions.ts";
import { unreadSessions } from "../gateway/unread-sessions.ts";
import { now } from "../page/clock.ts";
import { ago, counted } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { Problem } from "../ui/form.tsx";
import { Drawing, Icon } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { memo } from "../ui/memo.ts";
import { Dot, Skeleton } from "../ui/status.tsx";
import { currentSessionId, folded, foldKeyOf, isFolded, shownEntries, showsEarlierRuns } from "./folded-groups.ts";
import { useFoundSessions } from "./use-found-sessions.ts";

const DOTS = {
  waiting: "needs-you",
  held: "needs-you",
  running: "working",
  background: "working",
  reviewing: "working",
  paused: "paused",
  failed: "failed",
} as const;

const PULL_REQUEST_STATES = { merged: "Merged", closed: "Closed" };

/** All sessions: those that wait for a person, and the others by repository. @param search words that the names must contain */
export function SessionList({ search, hasNeedsYou }: { search: string; hasNeedsYou: boolean }): JSX.Element {
  if (sessions.value === null) return <Skeleton lines={6} />;
  const { needsYou, byRepository, earlierRuns } = groups.value;
  if (search.trim() !== "") {
    return (
      <>
        <Found search={search} />
        <p class="none">
          <Link to={{ page: "search", query: `?${new URLSearchParams({ q: search })}` }}>Search in messages and files</Link>
        </p>
      </>
    );
  }
  return (
    <>
      {hasNeedsYou && <Group title="Needs you" entries={needsYou} isCall />}
      {byRepository.map((group) => (
        <Repository key={foldKeyOf(group)} group={group} />
      ))}
      {earlierRuns.size > 0 && (
        <Button
          variant="quiet"
          class="more"
          onClick={() => {
            showsEarlierRuns.value = !showsEarlierRuns.value;
          }}
        >
          {showsEarlierRuns.value ? "Hide" : "Show"} {counted(earlierRuns.size, "earlier run")}
        </Button>
      )}
      {isFull.value && <More pages={older} label="Show older sessions" />}
      <Archived />
    </>
  );
}

/** Sessions with a name, or the reason why there are none. */
function Found({ search }: { search: string }): JSX.Element {
  const { found, isSearching, problem } = useFoundSessions(search);
  if (found.length > 0) return <Group title="Found" entries={found} />;
  if (problem === null) return <p class="soft none">{isSearching ? "Searching …" : "Nothing found"}</p>;
  return (
    <p class="bad none" role="alert">
      {problem}
    </p>
  );
}

function Group({
  title,
  entries,
  isCall = false,
}: {
  title: string;
  entries: readonly SessionActivity[];
  isCall?: boolean;
}): JSX.Element | null {
  if (entries.length === 0) return null;
  return (
    <section class={`group ${isCall ? "needs-you" : ""}`}>
      <header>
        <h2>{title}</h2>
        <span>{entries.length}</span>
      </header>
      <Rows entries={entries} hasPlaces />
    </section>
  );
}

/** The sessions of a repository, which the person can fold. */
function Repository({ group }: { group: RepositoryGroup }): JSX.Element {
  const { place, entries } = group;
  const isOpen = !isFolded(group);
  const name = place?.name ?? (groups.value.byRepository.length > 1 ? "Other sessions" : "Recent");
  const hidesUnread = !isOpen && entries.some(({ session }) => unreadSessions.value.has(session.id));
  return (
    <section class="group">
      <h2>
        <Button variant="plain" aria-expanded={isOpen} title={name} onClick={() => folded.set(foldKeyOf(group), isOpen || undefined)}>
          {place?.isFolder ? <Drawing node={Folder} size={14} /> : <Icon name={place === null ? "message" : "fetch"} size={14} />}
          <span class="cut" dir="auto">
            {name}
          </span>
          <span class="fold">
            <Icon name="open" size={12} />
          </span>
          {hidesUnread && <span class="dot unread" role="img" aria-label="Unread" />}
          <span> {entries.length}</span>
        </Button>
      </h2>
      <Rows entries={shownEntries(group)} hasPlaces={false} />
    </section>
  );
}

/** Without places, the rows are those of a repository, in which attempts are listed below their session. */
function Rows({ entries, hasPlaces }: { entries: readonly SessionActivity[]; hasPlaces: boolean }): JSX.Element {
  const originOf = ({ session: { id, attemptOf } }: SessionActivity) =>
    !hasPlaces && groups.value.attempts.has(id) ? entries.find(({ session }) => session.id === attemptOf)?.session.name : undefined;
  return (
    <ul>
      {entries.map((entry) => (
        <SessionRow
          key={entry.session.id}
          entry={entry}
          isCurrent={entry.session.id === (shownOriginId.value ?? currentSessionId.value)}
          isUnread={unreadSessions.value.has(entry.session.id)}
          comparison={openComparisons.value.find(({ sessionId }) => sessionId === entry.session.id)}
          hasPlace={hasPlaces}
          origin={originOf(entry)}
        />
      ))}
    </ul>
  );
}

/** Archived sessions, once somebody wants to see them, or if there are no others. */
function Archived(): JSX.Element | null {
  const [isWanted, setWanted] = useState(false);
  const { needsYou, working, recent, archived: entries } = groups.value;
  const isOnly = needsYou.length + working.length + recent.length === 0;
  const [isLoading, setLoading] = useState(isOnly);
  useEffect(() => {
    if (!isOnly) return;
    // After an error, the button is there for another try.
    archived
      .next()
      .then(addSessions, () => undefined)
      .finally(() => setLoading(false));
  }, [isOnly]);
  const isShown = isWanted || isOnly;
  if (!isShown && archived.isOver.value) {
    if (entries.length === 0) return null;
    return (
      <Button variant="quiet" class="more" onClick={() => setWanted(true)}>
        Show archived sessions
      </Button>
    );
  }
  return (
    <>
      {isShown && <Group title="Archived" entries={entries} />}
      {isWanted && archived.isOver.value && entries.length === 0 && <p class="soft none">No session is archived.</p>}
      {isLoading && <Skeleton lines={1} />}
      {!isLoading && (
        <More pages={archived} label={isWanted ? "Show more archived sessions" : "Show archived sessions"} onLoad={() => setWanted(true)} />
      )}
    </>
  );
}

/** Loads further sessions of a list, until all are loaded. */
function More({ pages, label, onLoad }: { pages: SessionPages; label: string; onLoad?: () => void }): JSX.Element | null {
  const [problem, setProblem] = useState<string | null>(null);
  if (pages.isOver.value) return null;
  const load = async () => {
    setProblem(null);
    addSessions(await pages.next());
    onLoad?.();
  };
  return (
    <>
      <Button variant="quiet" class="more" onClick={() => void load().catch((error: Error) => setProblem(error.message))}>
        {label}
      </Button>
      <Problem message={problem} class="none" />
    </>
  );
}

interface SessionRowProps {
  readonly entry: SessionActivity;
  readonly isCurrent: boolean;
  readonly isUnread: boolean;
  /** Whether it names the repository, because its group does not. */
  readonly hasPlace: boolean;
  /** Open comparison that began in the session. The row leads to it while the session itself is idle. */
  readonly comparison: Comparison | undefined;
  /** Name of the session below which this attempt is listed. */
  readonly origin: string | undefined;
}

/** A session in the list: its state, name and age, and below them its agent, the size of its changes and its pull request. */
const SessionRow = memo(({ entry, isCurrent, isUnread, hasPlace, comparison, origin }: SessionRowProps) => {
  const { session, pendingRequests, activeTurn } = entry;
  const { kind, text } = trueStatus(entry);
  const state = kind !== "idle" ? DOTS[kind] : isUnread ? "unread" : "idle";
  const word = kind === "idle" && session.archived ? "Archived" : text;
  // These words need the room of the whole line.
  const isWordOnly = kind === "held" || kind === "paused" || kind === "background" || kind === "reviewing";
  const hasMarks = kind !== "waiting" && !isWordOnly;
  const shown = kind === "idle" ? comparison : undefined;
  return (
    <li class={origin && "attempt-row"}>
      <Link
        to={shown ? { page: "comparison", comparisonId: shown.id } : firstPage(session)}
        class="row"
        aria-current={isCurrent ? "page" : undefined}
      >
        <Dot state={shown && isActive(shown) ? "working" : state} />
        <span class="cut name" dir="auto" title={session.name}>
          {origin && <span class="unseen">Attempt of {origin}: </span>}
          {(origin && /\(((?:[^()]|\([^()]*\))+)\)$/.exec(session.name)?.[1]) || session.name}
        </span>
        <time>{ago(pendingRequests[0]?.ts ?? activeTurn?.startedAt ?? Date.parse(session.updatedAt), now.value)}</time>
        <span class="row-details">
          {session.visibility === "private" && (
            <span class="private-mark" role="img" aria-label="Private" title="Private">
              <Drawing node={Lock} size={12} />
            </span>
          )}
          <span class="cut">
            {shown
              ? `${shown.attempts.length} attempts · ${hasFailed(shown) ? "failed" : shown.state === "ready" ? "ready to compare" : shown.state}`
              : isWordOnly
                ? word
                : ((hasPlace ? sessionPlace(session)?.name : undefined) ?? agentTitle(session.agentType))}
            {word !== "" && !isWordOnly && <span class={kind === "failed" ? "bad" : kind === "running" ? "unseen" : ""}> · {word}</span>}
            {isUnread && <span class="unseen"> · Unread</span>}
          </span>
          {hasMarks && !shown && session.changes !== undefined && (
            <Counts added={session.changes.additions} removed={session.changes.deletions} />
          )}
          {hasMarks && session.pullRequest !== undefined && <PullRequestMark pullRequest={session.pullRequest} />}
        </span>
      </Link>
    </li>
  );
});

function PullRequestMark({ pullRequest }: { pullRequest: SessionPullRequest }): JSX.Element {
  const { number, state, draft } = pullRequest;
  const result = overallResult(pullRequest);
  const [icon, tone, note] =
    state !== "open"
      ? [state === "merged" ? GitMerge : GitPullRequestClosed, "", ""]
      : result === "failed"
        ? [CircleX, "bad", "a check failed"]
        : result !== undefined && result !== "passed"
          ? [GitPullRequest, "", `checks are ${result === "pending" ? "running" : result}`]
          : [GitPullRequest, draft ? "" : "good", ""];
  return (
    <span class={`pull-request-mark ${tone}`} title={`Pull request #${number}${note && `: ${note}`}`}>
      <Drawing node={icon} size={13} />
      <span class="unseen">Pull request </span>
      {state === "open" ? `#${number}` : PULL_REQUEST_STATES[state]}
      {note !== "" && <span class="unseen">, {note}</span>}
    </span>
  );
}
