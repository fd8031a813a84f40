import Folder from "lucide/dist/esm/icons/folder.mjs";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { SessionActivity } from "#sdk";
import { openComparisons, shownOriginId } from "../gateway/open-comparisons.ts";
import type { RepositoryGroup } from "../gateway/session-groups.ts";
import type { SessionPages } from "../gateway/session-pages.ts";
import { addSessions, archived, groups, isFull, older, sessions } from "../gateway/sessions.ts";
import { unreadSessions } from "../gateway/unread-sessions.ts";
import { Button } from "../ui/button.tsx";
import { Drawing, Icon } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { Skeleton } from "../ui/status.tsx";
import { currentSessionId, folded, foldKeyOf, isFolded, shownEntries } from "./folded-groups.ts";
import { SessionRow } from "./session-row.tsx";
import { useFoundSessions } from "./use-found-sessions.ts";

/** All sessions: those that wait for a person, and the others by repository. @param search words that the names must contain */
export function SessionList({ search, hasNeedsYou }: { search: string; hasNeedsYou: boolean }): JSX.Element {
  if (sessions.value === null) return <Skeleton lines={6} />;
  const { needsYou, byRepository } = groups.value;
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

function Rows({ entries, hasPlaces }: { entries: readonly SessionActivity[]; hasPlaces: boolean }): JSX.Element {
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
      {problem !== null && (
        <p class="bad none" role="alert">
          {problem}
        </p>
      )}
    </>
  );
}
