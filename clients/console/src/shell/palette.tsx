import type { JSX } from "preact";
import { useEffect, useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { SearchHit } from "#sdk";
import { relaxedText } from "../../../shared/search-text.ts";
import { client } from "../gateway/client.ts";
import { sessions as knownSessions } from "../gateway/sessions.ts";
import { useMaySee } from "../gateway/use-may-see.ts";
import { prefer } from "../page/preferences.ts";
import { type MenuPage, menuPages, open, route } from "../page/router.ts";
import { filterQuery, searchRequest } from "../results/filters.ts";
import { Hit, hitKey, hitRoute, ICONS } from "../results/hit.tsx";
import { useSearch } from "../results/use-search.ts";
import { containsWords } from "../ui/contains-words.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Icon, type IconName } from "../ui/icon.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { type FoundSessions, useFoundSessions } from "./use-found-sessions.ts";

interface Entry {
  readonly key: string;
  readonly icon: IconName;
  /** Text of the entry, or a result of the gateway's search. */
  readonly name: string | SearchHit;
  readonly run: () => void;
}

type Entries = Omit<FoundSessions, "found"> & { readonly found: readonly Entry[]; readonly relaxedQuery?: string | undefined };

/** Maximum number of sessions, of files and of other results in the list. */
const MAX_PER_KIND = 8;
/** Number of folder levels in which files are found. */
const DEPTH = 8;

/** Finds sessions, files of the current session, commands, and everything that the gateway can search. */
export function Palette({ onClose, onShortcuts }: { onClose: () => void; onShortcuts: () => void }): JSX.Element {
  const [search, setSearch] = useState("");
  // The key of an entry, because sessions that the gateway finds later move the others.
  const [chosen, setChosen] = useState<string | null>(null);
  const id = useId();
  const { found, isSearching, problem, relaxedQuery } = useEntries(search, onShortcuts);
  const active = Math.max(
    0,
    found.findIndex(({ key }) => key === chosen),
  );
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => list.current?.children[active]?.scrollIntoView({ block: "nearest" }), [active]);
  const run = (entry: Entry | undefined) => {
    if (entry === undefined) return;
    onClose();
    entry.run();
  };
  // Enter can come before the first result.
  const [isEntered, setEntered] = useState(false);
  useLayoutEffect(() => {
    if (!isEntered || (isSearching && found.length === 0)) return;
    setEntered(false);
    run(found[active]);
  });
  const move = (step: number) => setChosen(found[(active + step + found.length) % found.length]?.key ?? null);
  const press = (event: KeyboardEvent) => {
    if (event.isComposing) return;
    if (event.key === "Enter") setEntered(true);
    else if (event.key === "ArrowDown") move(1);
    else if (event.key === "ArrowUp") move(-1);
    else return;
    event.preventDefault();
  };
  return (
    <Dialog title="Find" class="palette" onClose={onClose}>
      <input
        class="input"
        role="combobox"
        aria-expanded={found.length > 0}
        aria-controls={id}
        aria-activedescendant={found.length > 0 ? `${id}-${active}` : undefined}
        aria-label="Sessions, messages, files and commands"
        placeholder="Sessions, messages, files and commands"
        value={search}
        onInput={({ currentTarget }) => {
          setSearch(currentTarget.value);
          setChosen(null);
          setEntered(false);
        }}
        onKeyDown={press}
      />
      {relaxedQuery !== undefined && (
        <p class="soft none" role="status">
          {relaxedText(relaxedQuery)}
        </p>
      )}
      <div ref={list} id={id} role="listbox" aria-label="Found" hidden={found.length === 0}>
        {found.map((entry, index) => (
          // biome-ignore lint/a11y/useFocusableInteractive: the focus stays in the text field, which names the active option
          // biome-ignore lint/a11y/useKeyWithClickEvents: the text field handles the keys
          <div key={entry.key} id={`${id}-${index}`} role="option" aria-selected={index === active} onClick={() => run(entry)}>
            <Icon name={entry.icon} />
            {typeof entry.name === "string" ? (
              <span class="cut" dir="auto">
                {entry.name}
              </span>
            ) : (
              <Hit hit={entry.name} />
            )}
          </div>
        ))}
      </div>
      {found.length === 0 && (
        <p class="soft none" role="status">
          {problem ?? (isSearching ? "Searching …" : "Nothing found")}
        </p>
      )}
    </Dialog>
  );
}

/** Returns the entries for a search. Without a search, these are the sessions of the list and all commands. */
function useEntries(search: string, onShortcuts: () => void): Entries {
  const { value } = route;
  const sessionId = "sessionId" in value ? value.sessionId : null;
  // The request would wait for the clone, and delay the connection's other messages.
  const isCloning = sessionId !== null && knownSessions.value?.get(sessionId)?.session.source?.state === "cloning";
  const files = useLoaded(
    async () => (sessionId === null || isCloning ? [] : (await client.listFiles({ sessionId, depth: DEPTH })).entries),
    [sessionId, isCloning],
  );
  const { found: sessions, ...state } = useFoundSessions(search);
  const others = useSearch(searchRequest({ q: search }, 3 * MAX_PER_KIND));
  const isEmpty = search.trim() === "";
  const maySee = useMaySee();
  // Pages without an icon are listed only for a search.
  const pages = menuPages().filter((page) => maySee(page) && (page.icon !== undefined || !isEmpty));
  const matching = commands(pages, onShortcuts).filter(({ name }) => containsWords(name, search));
  const opening = sessions.slice(0, MAX_PER_KIND).map(
    ({ session }): Entry => ({
      key: session.id,
      icon: "terminal",
      name: session.name,
      run: () => open({ page: "conversation", sessionId: session.id }),
    }),
  );
  if (isEmpty) return { ...state, found: [...opening, ...matching] };
  const paths = (files.value ?? []).flatMap(({ type, path }) => (type === "file" && containsWords(path, search) ? [path] : []));
  const reading = paths
    .slice(0, MAX_PER_KIND)
    .map((path): Entry => ({ key: path, icon: "file", name: path, run: () => open({ page: "file", sessionId: sessionId ?? "", path }) }));
  const named = [...matching, ...opening, ...reading];
  // The results of a relaxed query are shown only if nothing else matches.
  const page = named.length > 0 && others.page?.relaxedQuery !== undefined ? null : others.page;
  return {
    found: [...named, ...resultEntries(page?.items ?? [], search, opening.length > 0)],
    relaxedQuery: page?.relaxedQuery,
    isSearching: state.isSearching || others.isOutdated || others.page?.complete === false,
    problem: state.problem ?? others.problem,
  };
}

/** Returns the best results, and the way to all of them. Entries of the journal are only on that page. */
function resultEntries(hits: readonly SearchHit[], search: string, hasSessions: boolean): Entry[] {
  if (hits.length === 0) return [];
  const best = hits.filter(({ type }) => !(type === "session" && hasSessions) && type !== "entry").slice(0, MAX_PER_KIND);
  return [
    ...best.map((hit): Entry => ({ key: hitKey(hit), icon: ICONS[hit.type], name: hit, run: () => open(hitRoute(hit)) })),
    { key: "all", icon: "search", name: "All results and filters", run: () => open({ page: "search", query: filterQuery({ q: search }) }) },
  ];
}

function commands(pages: readonly MenuPage[], onShortcuts: () => void): (Entry & { name: string })[] {
  return [
    { key: "new", icon: "plus", name: "New task", run: () => open({ page: "home" }) },
    ...pages.map(({ to, title, group, icon = group === undefined ? "file" : "settings" }) => ({
      key: `page ${to.page}`,
      icon,
      name: title,
      run: () => open(to),
    })),
    { key: "light", icon: "settings", name: "Theme: Light", run: () => prefer({ theme: "light" }) },
    { key: "dark", icon: "settings", name: "Theme: Dark", run: () => prefer({ theme: "dark" }) },
    { key: "keys", icon: "question", name: "Keyboard", run: onShortcuts },
  ];
}
