import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import type { NewComparison } from "#sdk";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { SettingFields, settingsIn } from "../composer/setting-fields.tsx";
import { keepOffer, taskSettings } from "../composer/task-choices.ts";
import { agents } from "../gateway/agents.ts";
import { Button } from "../ui/button.tsx";
import { Choice } from "../ui/fields.tsx";
import { Icon } from "../ui/icon.tsx";

interface AttemptRow {
  readonly key: number;
  readonly attempt: NewComparison["attempts"][number];
}

/** Returns the attempts that a new comparison begins with: one of the given agent, and a suggested one. */
export function firstAttempts(agentType: string): AttemptRow[] {
  return withSuggestion([{ key: 0, attempt: attemptOf(agentType) }]);
}

function attemptOf(agentType: string, settings = taskSettings.all.peek().get(agentType) ?? null): AttemptRow["attempt"] {
  return { agentType, ...(settings && { settings }) };
}

/** Adds an attempt of a real agent that has none yet, or else of the last agent again. */
function withSuggestion(rows: readonly AttemptRow[]): AttemptRow[] {
  const unused = agents
    .peek()
    ?.find(({ kind, agentType }) => kind !== "demo" && rows.every(({ attempt }) => attempt.agentType !== agentType));
  return [...rows, ...rows.slice(-1).map(({ key, attempt }) => ({ key: key + 1, attempt: attemptOf((unused ?? attempt).agentType) }))];
}

/** Agent, model and settings of each attempt. */
export function AttemptFields({ rows, onChange }: { rows: readonly AttemptRow[]; onChange: (rows: AttemptRow[]) => void }): JSX.Element {
  const add = useRef<HTMLButtonElement>(null);
  const choices = (agents.value ?? []).map(({ agentType, title }) => [agentType, title] as const);
  const isFull = rows.length === LIMITS.comparisonAttempts;
  return (
    <div class="attempt-fields">
      {rows.map(({ key, attempt: { agentType, settings } }, index) => {
        const replace = (attempt: AttemptRow["attempt"]) => onChange(rows.with(index, { key, attempt }));
        const read = (form: HTMLFormElement) =>
          settingsIn(Object.fromEntries([...new FormData(form)].map(([name, value]) => [name, String(value)])));
        const remove = () => {
          onChange(rows.toSpliced(index, 1));
          add.current?.focus();
        };
        return (
          <fieldset key={key} aria-label={`Attempt ${index + 1}`}>
            <Choice label="Agent" value={agentType} choices={choices} onChange={(other) => replace(attemptOf(other))} />
            <form key={agentType} onChange={({ currentTarget }) => replace(attemptOf(agentType, read(currentTarget)))}>
              <SettingFields agentType={agentType} values={settings} onLoad={(offered) => keepOffer(agentType, offered)} />
            </form>
            {rows.length > LIMITS.minComparisonAttempts && (
              <Button variant="icon" aria-label={`Remove attempt ${index + 1}`} onClick={remove}>
                <Icon name="close" />
              </Button>
            )}
          </fieldset>
        );
      })}
      <Button size="small" ref={add} aria-disabled={isFull} onClick={() => isFull || onChange(withSuggestion(rows))}>
        {isFull ? `At most ${LIMITS.comparisonAttempts} attempts` : "Add an attempt"}
      </Button>
    </div>
  );
}
