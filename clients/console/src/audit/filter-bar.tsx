import type { JSX } from "preact";
import type { ApiKey } from "#sdk";
import { displayName } from "../gateway/names.ts";
import { auditText as text } from "../texts/audit.ts";
import { Icon } from "../ui/icon.tsx";
import { memberLabel, useApiKeys, useMembers } from "../ui/use-lists.ts";
import { type AuditFilters, KINDS, type Kind } from "./filters.ts";

interface FilterBarProps {
  readonly filters: AuditFilters;
  readonly onChange: (filters: Partial<AuditFilters>) => void;
}

/** The search field and the filters. */
export function FilterBar({ filters, onChange }: FilterBarProps): JSX.Element {
  const { search, actor, kind, subject, from, to } = filters;
  const members = useMembers().value ?? [];
  const keys = useApiKeys().value ?? [];
  const people = members.map((member) => [`user:${member.userId}`, memberLabel(member)] as const);
  const isKnown = actor === "" || actor === "system" || people.some(([value]) => value === actor);
  return (
    <search class="audit-filters">
      <label class="field wide">
        <span>{text.search}</span>
        <input
          class="input"
          type="search"
          value={search}
          maxLength={200}
          placeholder={text.searchHint}
          onInput={({ currentTarget }) => onChange({ search: currentTarget.value })}
        />
      </label>
      <label class="field">
        <span>{text.person}</span>
        <select class="input" value={actor} onChange={({ currentTarget }) => onChange({ actor: currentTarget.value })}>
          <option value="">{text.everybody}</option>
          {!isKnown && <option value={actor}>{nameOfActor(actor, keys)}</option>}
          {people.map(([value, name]) => (
            <option key={value} value={value}>
              {name}
            </option>
          ))}
          <option value="system">{text.gateway}</option>
        </select>
      </label>
      <label class="field">
        <span>{text.kind}</span>
        <select class="input" value={kind} onChange={({ currentTarget }) => onChange({ kind: currentTarget.value })}>
          <option value="">{text.everything}</option>
          {(Object.keys(KINDS) as Kind[]).map((name) => (
            <option key={name} value={name}>
              {text.kinds[name]}
            </option>
          ))}
        </select>
      </label>
      <label class="field">
        <span>{text.from}</span>
        <input class="input" type="date" value={from} max={to} onInput={({ currentTarget }) => onChange({ from: currentTarget.value })} />
      </label>
      <label class="field">
        <span>{text.to}</span>
        <input class="input" type="date" value={to} min={from} onInput={({ currentTarget }) => onChange({ to: currentTarget.value })} />
      </label>
      {subject !== "" && (
        <button type="button" class="button small chip" onClick={() => onChange({ subject: "" })}>
          <span class="cut">{text.only(subject)}</span>
          <Icon name="close" size={14} />
        </button>
      )}
    </search>
  );
}

/** Names an originator who is no current member: a former one, an operator or an API key. */
function nameOfActor(actor: string, keys: readonly ApiKey[]): string {
  const userId = /^(?:user|operator):(.+)/s.exec(actor)?.[1];
  return userId === undefined ? (keys.find(({ id }) => actor === `key:${id}`)?.name ?? actor) : displayName(userId);
}
