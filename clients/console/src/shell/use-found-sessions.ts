import { useEffect, useState } from "preact/hooks";
import type { SessionActivity } from "#sdk";
import { addSessions, groups, listSessions, PAGE } from "../gateway/sessions.ts";
import { containsWords } from "../ui/contains-words.ts";

/** Time without a key after which the gateway is asked, in ms. */
const PAUSE_MS = 250;

/** The last response of the gateway. */
interface Answer {
  readonly search: string;
  readonly ids: ReadonlySet<string>;
  readonly problem: string | null;
}

const NO_ANSWER: Answer = { search: "", ids: new Set(), problem: null };

export interface FoundSessions {
  /** Waiting sessions first, then working ones, the most recently changed ones, and archived ones. */
  readonly found: readonly SessionActivity[];
  /** Whether the gateway has not answered yet. */
  readonly isSearching: boolean;
  /** Reason why the gateway could not search; null if it could. */
  readonly problem: string | null;
}

/** Finds sessions by name, also those that are not in the list. An empty search finds the whole list without archived sessions. */
export function useFoundSessions(search: string): FoundSessions {
  const query = search.trim();
  const [answer, setAnswer] = useState(NO_ANSWER);
  useEffect(() => {
    if (query === "") return;
    let isCurrent = true;
    const show = (next: Answer) => {
      if (isCurrent) setAnswer(next);
    };
    const ask = async () => {
      const { sessions } = await listSessions({ query, limit: PAGE, includeArchived: true });
      addSessions(sessions);
      show({ search: query, ids: new Set(sessions.map(({ id }) => id)), problem: null });
    };
    const timer = setTimeout(
      () => void ask().catch((error: Error) => show({ search: query, ids: new Set(), problem: error.message })),
      PAUSE_MS,
    );
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [query]);
  const { needsYou, working, recent, archived } = groups.value;
  const listed = [...needsYou, ...working, ...recent];
  if (query === "") return { found: listed, isSearching: false, problem: null };
  const isSearching = answer.search !== query;
  const { ids, problem } = isSearching ? NO_ANSWER : answer;
  // The gateway also ignores accents.
  const found = [...listed, ...archived].filter(({ session: { id, name } }) => ids.has(id) || containsWords(name, query));
  return { found, isSearching, problem };
}
