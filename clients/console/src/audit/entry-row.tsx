import type { JSX } from "preact";
import type { AuditEntry } from "#sdk";
import { changesOf, describeEntry } from "#sdk/view";
import { visibleText } from "../content/visible-text.tsx";
import { auditText as text } from "../texts/audit.ts";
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
          <Fact name={text.time} value={exactTime(entry.time)} />
          {entry.address !== undefined && <Fact name={text.address} value={entry.address} />}
          <Fact name={text.originator} value={entry.actor} />
          <Fact name={text.resource} value={entry.subject} />
          <Fact name={text.type} value={entry.type} />
          {entry.correlationid !== undefined && <Fact name={text.request} value={entry.correlationid} />}
        </dl>
        <div class="actions">
          <button type="button" class="button small" onClick={() => onFilter({ subject: entry.subject })}>
            {text.sameResource}
          </button>
          <button type="button" class="button small" onClick={() => onFilter({ actor: entry.actor })}>
            {text.sameOriginator}
          </button>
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
          <th scope="col">{text.field}</th>
          {hasBefore && <th scope="col">{text.before}</th>}
          {hasAfter && <th scope="col">{text.after}</th>}
        </tr>
      </thead>
      <tbody>
        {changes.map(({ name, before, after }) => (
          <tr key={name}>
            <th scope="row">{visibleText(name || text.value)}</th>
            {hasBefore && <td class="removed">{visibleText(valueText(before, after))}</td>}
            {hasAfter && <td class="added">{visibleText(valueText(after, before))}</td>}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
