import type { JSX } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import type { ApiKey } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { useSettled } from "../page/reloading.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { ExportButton } from "../ui/file-buttons.tsx";
import { Icon } from "../ui/icon.tsx";
import { Select } from "../ui/select.tsx";
import { Skeleton } from "../ui/status.tsx";
import { memberLabel, useApiKeys, useMembers } from "../ui/use-lists.ts";
import { EntryRow } from "./entry-row.tsx";
import { type AuditFilters, type AuditRequest, auditRequest, filterQuery, type Kind, NO_FILTERS, readFilters } from "./filters.ts";
import { dayName } from "./times.ts";
import { useEntries } from "./use-entries.ts";

/** Time after the last key press at which a search begins, in ms. */
const TYPING_MS = 250;

const KIND_NAMES: Record<Kind, string> = {
  members: "Members and roles",
  "sign-ins": "Sign-ins",
  keys: "API keys",
  sessions: "Sessions",
  files: "Files",
  settings: "Settings and projects",
  billing: "Credits and budget",
  denied: "Denied requests",
};

/** Who changed what in the tenant. */
export function AuditPage(): JSX.Element {
  return (
    <SettingsFrame>
      {identity.value !== null && (may("audit:read") ? <Audit /> : <p class="soft">Owners and administrators see this page.</p>)}
    </SettingsFrame>
  );
}

function Audit(): JSX.Element {
  const [filters, change] = useAddress();
  const request = JSON.parse(useSettled(JSON.stringify(auditRequest(filters)), TYPING_MS)) as AuditRequest;
  const { items, problem, isLoading, hasMore, loadMore, reload } = useEntries(request);
  const isFiltered = filterQuery(filters) !== "";
  return (
    <section class="audit">
      <header class="list-header">
        <h2>Audit</h2>
        <ExportButton label="Export as CSV" name="audit.csv" load={() => rest.audit.export({ ...request, format: "csv" })} />
      </header>
      <p class="soft">Who changed what, and what was denied.</p>
      <FilterBar filters={filters} onChange={change} />
      <Failure message={problem} onRetry={reload} />
      {items === null && problem === null && <Skeleton lines={6} />}
      {items?.length === 0 && (
        <div class="card nothing">
          <p class="soft">{isFiltered ? "No entry matches these filters." : "Nothing was changed yet."}</p>
          {isFiltered && (
            <Button size="small" onClick={() => change(NO_FILTERS)}>
              Clear filters
            </Button>
          )}
        </div>
      )}
      <div aria-busy={isLoading}>
        {[...Map.groupBy(items ?? [], ({ time }) => dayName(time))].map(([day, entries]) => (
          <section key={day} class="day">
            <h3>{day}</h3>
            <div class="card rows">
              {entries.map((entry) => (
                <EntryRow key={entry.id} entry={entry} onFilter={change} />
              ))}
            </div>
          </section>
        ))}
      </div>
      {hasMore && (
        <Button class="earlier" disabled={isLoading} onClick={loadMore}>
          Show earlier entries
        </Button>
      )}
    </section>
  );
}

/** Returns the filters in the address of the page, and a function that changes some of them. */
function useAddress(): [filters: AuditFilters, change: (changed: Partial<AuditFilters>) => void] {
  const [filters, setFilters] = useState(() => readFilters(location.search));
  useEffect(() => {
    const read = () => setFilters(readFilters(location.search));
    addEventListener("popstate", read);
    return () => removeEventListener("popstate", read);
  }, []);
  const change = useMemo(
    () => (changed: Partial<AuditFilters>) =>
      setFilters((before) => {
        const next = { ...before, ...changed };
        history.replaceState(null, "", location.pathname + filterQuery(next));
        return next;
      }),
    [],
  );
  return [filters, change];
}

interface FilterBarProps {
  readonly filters: AuditFilters;
  readonly onChange: (filters: Partial<AuditFilters>) => void;
}

/** The search field and the filters. */
function FilterBar({ filters, onChange }: FilterBarProps): JSX.Element {
  const { search, actor, kind, subject, from, to } = filters;
  const members = useMembers().value ?? [];
  const keys = useApiKeys().value ?? [];
  const people = members.map((member) => [`user:${member.userId}`, memberLabel(member)] as const);
  const isKnown = actor === "" || actor === "system" || people.some(([value]) => value === actor);
  return (
    <search class="audit-filters">
      <label class="field wide">
        <span>Search</span>
        <input
          class="input"
          type="search"
          value={search}
          maxLength={200}
          placeholder="Names, IDs, actions"
          onInput={({ currentTarget }) => onChange({ search: currentTarget.value })}
        />
      </label>
      <label class="field">
        <span>Who</span>
        <Select value={actor} choices={[...people, ["system", "The gateway"]]} onChange={(next) => onChange({ actor: next })}>
          <option value="">Everybody</option>
          {!isKnown && <option value={actor}>{nameOfActor(actor, keys)}</option>}
        </Select>
      </label>
      <label class="field">
        <span>What</span>
        <Select value={kind} choices={Object.entries(KIND_NAMES)} onChange={(next) => onChange({ kind: next })}>
          <option value="">Everything</option>
        </Select>
      </label>
      <label class="field">
        <span>From</span>
        <input class="input" type="date" value={from} max={to} onInput={({ currentTarget }) => onChange({ from: currentTarget.value })} />
      </label>
      <label class="field">
        <span>To</span>
        <input class="input" type="date" value={to} min={from} onInput={({ currentTarget }) => onChange({ to: currentTarget.value })} />
      </label>
      {subject !== "" && (
        <Button size="small" class="chip" onClick={() => onChange({ subject: "" })}>
          <span class="cut">Only {subject}</span>
          <Icon name="close" size={14} />
        </Button>
      )}
    </search>
  );
}

/** Names an originator who is not a current member: a former one, an operator or an API key. */
function nameOfActor(actor: string, keys: readonly ApiKey[]): string {
  const userId = /^(?:user|operator):(.+)/s.exec(actor)?.[1];
  return userId === undefined ? (keys.find(({ id }) => actor === `key:${id}`)?.name ?? actor) : displayName(userId);
}
