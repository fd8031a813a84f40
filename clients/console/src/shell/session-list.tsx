import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { SessionActivity } from "#sdk";
import { Counts } from "../content/counts.tsx";
import { agentTitle } from "../gateway/agents.ts";
import type { SessionPages } from "../gateway/session-pages.ts";
import { addSessions, archived, groups, isFull, older, sessions } from "../gateway/sessions.ts";
import { now } from "../page/clock.ts";
import { route } from "../page/router.ts";
import { text } from "../texts/en.ts";
import { ago } from "../texts/format.ts";
import { Link } from "../ui/link.tsx";
import { memo } from "../ui/memo.ts";
import { Dot, Skeleton } from "../ui/status.tsx";
import { useFoundSessions } from "./use-found-sessions.ts";

/** All sessions: those that wait for a person, those that work, and the others. @param search words that the names must contain */
export function SessionList({ search, hasNeedsYou }: { search: string; hasNeedsYou: boolean }): JSX.Element {
  if (sessions.value === null) return <Skeleton lines={6} />;
  const { needsYou, working, recent } = groups.value;
  if (search.trim() !== "") {
    return (
      <>
        <Found search={search} />
        <p class="none">
          <Link to={{ page: "search", query: `?${new URLSearchParams({ q: search })}` }}>{text.searchEverything}</Link>
        </p>
      </>
    );
  }
  return (
    <>
      {hasNeedsYou && <Group title={text.needsYou} entries={needsYou} isCall />}
      <Group title={text.workingGroup} entries={working} />
      <Group title={text.recent} entries={recent} />
      {isFull.value && <More pages={older} label={text.showOlder} />}
      <Archived />
    </>
  );
}

/** Sessions with a name, or the reason why there are none. */
function Found({ search }: { search: string }): JSX.Element {
  const { found, isSearching, problem } = useFoundSessions(search);
  if (found.length > 0) return <Group title={text.found} entries={found} />;
  if (problem === null) return <p class="soft none">{isSearching ? text.searching : text.nothingFound}</p>;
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
  const { value } = route;
  const current = "sessionId" in value ? value.sessionId : null;
  return (
    <section class={`group ${isCall ? "needs-you" : ""}`}>
      <header>
        <h2>{title}</h2>
        <span>{entries.length}</span>
      </header>
      <ul>
        {entries.map((entry) => (
          <Row key={entry.session.id} entry={entry} isCurrent={entry.session.id === current} />
        ))}
      </ul>
    </section>
  );
}

const Row = memo(({ entry, isCurrent }: { entry: SessionActivity; isCurrent: boolean }) => {
  const { session, pendingRequests, pendingCount, activeTurn, failure } = entry;
  const [state, word] =
    pendingCount > 0
      ? (["needs-you", text.waitsForYou] as const)
      : activeTurn !== null
        ? (["working", text.working] as const)
        : failure !== undefined
          ? (["failed", text.failed] as const)
          : (["idle", session.archived ? text.archived : ""] as const);
  return (
    <li>
      <Link to={{ page: "conversation", sessionId: session.id }} class="row" aria-current={isCurrent ? "page" : undefined}>
        <Dot state={state} />
        <span class="cut name" dir="auto">
          {session.name}
        </span>
        <time>{ago(pendingRequests[0]?.ts ?? Date.parse(session.updatedAt), now.value)}</time>
        <span class="cut soft agent">
          {agentTitle(session.agentType)}
          {word !== "" && <span class={state === "failed" ? "bad" : session.archived ? "" : "unseen"}> · {word}</span>}
          {session.changes !== undefined && <Counts added={session.changes.additions} removed={session.changes.deletions} />}
        </span>
      </Link>
    </li>
  );
});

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
      <button type="button" class="quiet more" onClick={() => setWanted(true)}>
        {text.showArchived}
      </button>
    );
  }
  return (
    <>
      {isShown && <Group title={text.archived} entries={entries} />}
      {isWanted && archived.isOver.value && entries.length === 0 && <p class="soft none">{text.noneArchived}</p>}
      {!isLoading && <More pages={archived} label={isWanted ? text.showMoreArchived : text.showArchived} onLoad={() => setWanted(true)} />}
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
      <button type="button" class="quiet more" onClick={() => void load().catch((error: Error) => setProblem(error.message))}>
        {label}
      </button>
      {problem !== null && (
        <p class="bad none" role="alert">
          {problem}
        </p>
      )}
    </>
  );
}
