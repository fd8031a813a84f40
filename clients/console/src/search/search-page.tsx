import type { JSX } from "preact";
import { useEffect, useId, useRef, useState } from "preact/hooks";
import type { FacetCount, SearchType } from "#sdk";
import { relaxedText } from "../../../shared/search-text.ts";
import { agentTitle } from "../gateway/agents.ts";
import { identity, may } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { number } from "../page/format.ts";
import { attempt } from "../page/problems.ts";
import { route } from "../page/router.ts";
import { FACETS, type Facet, filterQuery, MAX_QUERY_LENGTH, readFilters, type SearchFilters, searchRequest } from "../results/filters.ts";
import { Hit, hitKey, hitRoute, ICONS, TYPE_NAMES } from "../results/hit.tsx";
import { type Search, useSearch } from "../results/use-search.ts";
import { PageFrame } from "../shell/page-frame.tsx";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Icon } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { Select } from "../ui/select.tsx";
import { Skeleton } from "../ui/status.tsx";
import { PAGE as PROJECTS } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";

const FACET_NAMES = { type: "Kind", agentType: "Agent", projectId: "Project", userId: "Person", month: "Month" };

const PAGE = 20;
const months = new Intl.DateTimeFormat("en", { month: "short", year: "numeric", timeZone: "UTC" });

/** All results of a search, with filters. */
export function SearchPage(): JSX.Element {
  return (
    <PageFrame title="Search" back={{ page: "home" }}>
      {identity.value !== null && <Searching />}
    </PageFrame>
  );
}

function Searching(): JSX.Element {
  const [filters, setFilters] = useState(() => readFilters(location.search));
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    setFilters(readFilters(location.search));
    field.current?.focus();
  }, [route.value]);
  const change = (changed: Partial<SearchFilters>) => {
    const next = { ...filters, ...changed };
    history.replaceState(null, "", location.pathname + filterQuery(next));
    setFilters(next);
  };
  const search = useSearch(searchRequest(filters, PAGE));
  const isFiltered = FACETS.some((facet) => filters[facet] !== "");
  return (
    <section class="search-page">
      <input
        ref={field}
        class="input"
        type="search"
        dir="auto"
        maxLength={MAX_QUERY_LENGTH}
        aria-label="Words to find"
        placeholder="Words to find"
        value={filters.q}
        onInput={({ currentTarget }) => change({ q: currentTarget.value })}
      />
      {(isFiltered || (search.page?.total ?? 0) > 0) && <Facets filters={filters} search={search} onChange={change} />}
      {filters.q.trim() === "" ? (
        <p class="soft">
          Finds sessions, messages, commands and their output, changed paths, files, skills, automations, settings and entries of the
          journal. Put "exact words" in quotes.
        </p>
      ) : (
        <Results search={search} />
      )}
      {isFiltered && search.page?.total === 0 && (
        <Button onClick={() => change({ ...readFilters(""), q: filters.q })}>Remove the filters</Button>
      )}
    </section>
  );
}

interface FacetsProps {
  readonly filters: SearchFilters;
  readonly search: Search;
  readonly onChange: (changed: Partial<SearchFilters>) => void;
}

function Facets({ filters, search, onChange }: FacetsProps): JSX.Element {
  const id = useId();
  const projects = useLoaded(async () => (may("project:read") ? Array.fromAsync(rest.projects.list({ limit: PROJECTS })) : []), []);
  const names: Record<Facet, (value: string) => string> = {
    type: (value) => TYPE_NAMES[value as SearchType] ?? value,
    agentType: agentTitle,
    projectId: (value) => projects.value?.find((project) => project.id === value)?.name ?? value,
    userId: displayName,
    month: (value) => months.format(new Date(`${value}-01`)),
  };
  return (
    <div class="search-facets">
      {FACETS.map((facet) => {
        const chosen = filters[facet];
        const counts: readonly FacetCount[] = search.page?.facets[facet] ?? [];
        const isMissing = chosen !== "" && !counts.some(({ value }) => value === chosen);
        const choices = isMissing ? [{ value: chosen, count: 0 }, ...counts] : counts;
        if (choices.length === 0) return null;
        return (
          <div key={facet} class="field">
            <label for={`${id}-${facet}`}>{FACET_NAMES[facet]}</label>
            <Select
              id={`${id}-${facet}`}
              value={chosen}
              choices={choices.map(({ value, count }) => [value, `${names[facet](value)} (${number(count)})`])}
              onChange={(value) => onChange({ [facet]: value })}
            >
              <option value="">All</option>
            </Select>
          </div>
        );
      })}
    </div>
  );
}

function Results({ search: { page, problem, isOutdated, retry, loadMore } }: { search: Search }): JSX.Element {
  if (problem !== null) return <Failure message={problem} onRetry={retry} />;
  if (page === null) return <Skeleton lines={6} />;
  const summary =
    page.total === 0 ? "Nothing found" : `${number(page.total)}${page.truncated ? "+" : ""} ${page.total === 1 ? "result" : "results"}`;
  return (
    <>
      <p class="soft" role="status">
        {page.relaxedQuery !== undefined && `${relaxedText(page.relaxedQuery)} `}
        {page.complete ? summary : "The index is being built. More results may follow."}
      </p>
      {page.items.length > 0 && (
        <ul class="card hits" aria-label="Found" aria-busy={isOutdated}>
          {page.items.map((hit) => (
            <li key={hitKey(hit)}>
              <Link to={hitRoute(hit)}>
                <Icon name={ICONS[hit.type]} />
                <Hit hit={hit} />
              </Link>
            </li>
          ))}
        </ul>
      )}
      {page.nextCursor !== null && <Button onClick={() => attempt(loadMore())}>Show more</Button>}
    </>
  );
}
