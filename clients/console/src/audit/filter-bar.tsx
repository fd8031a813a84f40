import type { JSX } from "preact";
import type { ApiKey } from "#sdk";
import { displayName } from "../gateway/names.ts";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { memberLabel, useApiKeys, useMembers } from "../ui/use-lists.ts";
import { type AuditFilters, KINDS, type Kind } from "./filters.ts";

const KIND_NAMES = {
  members: "Members and roles",
  "sign-ins": "Sign-ins",
  keys: "API keys",
  sessions: "Sessions",
  files: "Files",
  settings: "Settings and projects",
  billing: "Credits and budget",
  denied: "Denied requests",
};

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
        <select class="input" value={actor} onChange={({ currentTarget }) => onChange({ actor: currentTarget.value })}>
          <option value="">Everybody</option>
          {!isKnown && <option value={actor}>{nameOfActor(actor, keys)}</option>}
          {people.map(([value, name]) => (
            <option key={value} value={value}>
              {name}
            </option>
          ))}
          <option value="system">The gateway</option>
        </select>
      </label>
      <label class="field">
        <span>What</span>
        <select class="input" value={kind} onChange={({ currentTarget }) => onChange({ kind: currentTarget.value })}>
          <option value="">Everything</option>
          {(Object.keys(KINDS) as Kind[]).map((name) => (
            <option key={name} value={name}>
              {KIND_NAMES[name]}
            </option>
          ))}
        </select>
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

/** Names an originator who is no current member: a former one, an operator or an API key. */
function nameOfActor(actor: string, keys: readonly ApiKey[]): string {
  const userId = /^(?:user|operator):(.+)/s.exec(actor)?.[1];
  return userId === undefined ? (keys.find(({ id }) => actor === `key:${id}`)?.name ?? actor) : displayName(userId);
}
