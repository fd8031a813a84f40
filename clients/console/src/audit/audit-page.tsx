import type { JSX } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import type { AuditEntry } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { attempt } from "../page/problems.ts";
import { saveFile } from "../page/save-file.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Skeleton } from "../ui/status.tsx";
import { EntryRow } from "./entry-row.tsx";
import { FilterBar } from "./filter-bar.tsx";
import { type AuditFilters, type AuditRequest, auditRequest, filterQuery, NO_FILTERS, readFilters } from "./filters.ts";
import { dayName } from "./times.ts";
import { useEntries } from "./use-entries.ts";

/** Time after the last key press at which a search begins, in ms. */
const TYPING_MS = 250;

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
  const request = useSettled(filters);
  const { items, problem, isLoading, hasMore, loadMore, reload } = useEntries(request);
  const isFiltered = filterQuery(filters) !== "";
  return (
    <section class="audit">
      <header class="list-header">
        <h2>Audit</h2>
        <ExportButton request={request} />
      </header>
      <p class="soft">Who changed what, and what was denied.</p>
      <FilterBar filters={filters} onChange={change} />
      {problem !== null && <Failure message={problem.message} onRetry={reload} />}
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
        {groupByDay(items ?? []).map(({ day, entries }) => (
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

function ExportButton({ request }: { request: AuditRequest }): JSX.Element {
  const [isBusy, setBusy] = useState(false);
  const save = async () => {
    setBusy(true);
    try {
      const { body } = await rest.audit.export({ ...request, format: "csv" });
      saveFile(await body.blob(), "audit.csv");
    } finally {
      setBusy(false);
    }
  };
  return (
    <Button disabled={isBusy} onClick={() => attempt(save())}>
      {isBusy ? "Exporting …" : "Export as CSV"}
    </Button>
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

/** Returns the request for the filters, which changes only when the person has stopped typing. */
function useSettled(filters: AuditFilters): AuditRequest {
  const [request, setRequest] = useState(() => auditRequest(filters));
  const next = JSON.stringify(auditRequest(filters));
  useEffect(() => {
    if (next === JSON.stringify(request)) return;
    const timer = setTimeout(() => setRequest(JSON.parse(next) as AuditRequest), TYPING_MS);
    return () => clearTimeout(timer);
  }, [next]);
  return request;
}

/** Groups entries, which are in order, by their days. */
function groupByDay(entries: readonly AuditEntry[]): { day: string; entries: AuditEntry[] }[] {
  const days: { day: string; entries: AuditEntry[] }[] = [];
  for (const entry of entries) {
    const day = dayName(entry.time);
    const last = days.at(-1);
    if (last?.day === day) last.entries.push(entry);
    else days.push({ day, entries: [entry] });
  }
  return days;
}
