import type { JSX } from "preact";
import type { AuditEntry } from "#sdk";
import { changesOf, describeEntry } from "#sdk/view";
import { visibleText } from "../content/visible-text.tsx";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { memo } from "../ui/memo.ts";
import type { AuditFilters } from "./filters.ts";
import { exactTime, timeOfDay } from "./times.ts";
import { valueText } from "./value-text.ts";

interface EntryRowProps {
  readonly entry: AuditEntry;
  /** Shows only entries that have something in common with this one. */
  readonly onFilter: (filters: Partial<AuditFilters>) => void;
}

/** An entry as a sentence, which opens to show what has changed. */
export const EntryRow = memo(({ entry, onFilter }: EntryRowProps): JSX.Element => {
  const { who, action, resource } = describeEntry(entry);
  return (
    <details class="entry">
      <summary>
        <time dateTime={entry.time}>{timeOfDay(entry.time)}</time>
        <span class="sentence">
          <span class="who" dir="auto">
            {visibleText(who)}
          </span>{" "}
          <span class={entry.type === "access.denied" ? "bad" : "soft"}>{action}</span> <strong dir="auto">{visibleText(resource)}</strong>
        </span>
        <span class="push" />
        <Icon name="open" />
      </summary>
      <div class="entry-details">
        <Changes entry={entry} />
        <dl class="facts">
          <Fact name="Time" value={exactTime(entry.time)} />
          {entry.address !== undefined && <Fact name="Address" value={entry.address} />}
          <Fact name="Originator" value={entry.actor} />
          <Fact name="Resource" value={entry.subject} />
          <Fact name="Type" value={entry.type} />
          {entry.correlationid !== undefined && <Fact name="Request" value={entry.correlationid} />}
        </dl>
        <div class="actions">
          <Button size="small" onClick={() => onFilter({ subject: entry.subject })}>
            Everything about this
          </Button>
          <Button size="small" onClick={() => onFilter({ actor: entry.actor })}>
            Everything by the same
          </Button>
        </div>
      </div>
    </details>
  );
});

function Fact({ name, value }: { name: string; value: string }): JSX.Element {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{visibleText(value)}</dd>
    </div>
  );
}

/** The values that differ, before and after the change. */
function Changes({ entry }: { entry: AuditEntry }): JSX.Element | null {
  const changes = changesOf(entry);
  if (changes.length === 0) return null;
  const [hasBefore, hasAfter] = [entry.before !== null, entry.after !== null];
  return (
    <table class="differences">
      <thead>
        <tr>
          <th scope="col">Field</th>
          {hasBefore && <th scope="col">Before</th>}
          {hasAfter && <th scope="col">After</th>}
        </tr>
      </thead>
      <tbody>
        {changes.map(({ name, before, after }) => (
          <tr key={name}>
            <th scope="row">{visibleText(name || "value")}</th>
            {hasBefore && <td class="removed">{visibleText(valueText(before, after))}</td>}
            {hasAfter && <td class="added">{visibleText(valueText(after, before))}</td>}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
