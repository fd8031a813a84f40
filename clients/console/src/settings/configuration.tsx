import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { updateSettings } from "../gateway/tenant-settings.ts";
import { markSaved, noteInput } from "../page/unsaved.ts";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { rejectionText } from "../ui/rejection-text.ts";
import { type Rejection, RowProblem } from "../ui/row.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { readValue, writtenValue } from "./setting-value.ts";

type Settings = Readonly<Record<string, unknown>>;

/** Row of the fields that add a setting. No key is empty. */
const NEW = "";

/** The tenant's settings as pairs of key and value. */
export function Configuration(): JSX.Element {
  const loaded = useLoaded(async () => (await rest.tenantSettings.read()).body.settings, []);
  const [changed, setChanged] = useState<Settings | null>(null);
  const [rejection, setRejection] = useState<Rejection | null>(null);
  /** The last change, which can be undone. */
  const [last, setLast] = useState<{ readonly key: string; readonly before: unknown } | null>(null);
  const settings = changed ?? loaded.value;
  if (settings === null) return loaded.problem === null ? <Skeleton lines={3} /> : <p class="bad padded">{loaded.problem.message}</p>;
  const change = async (key: string, value: unknown, row = key) => {
    setRejection(null);
    try {
      setChanged(await updateSettings(() => ({ [key]: value }), settings));
      setLast({ key, before: settings[key] ?? null });
      return true;
    } catch (error) {
      setRejection({ row, reason: rejectionText(error) });
      return false;
    }
  };
  const entries = Object.entries(settings);
  const mayChange = may("config:manage");
  return (
    <>
      {entries.length === 0 && <p class="soft padded">There are no settings yet.</p>}
      {entries.map(([key, value]) => (
        <Setting
          key={`${key} ${JSON.stringify(value)}`}
          name={key}
          value={value}
          rejection={rejection}
          onChange={mayChange ? (next) => void change(key, next) : undefined}
        />
      ))}
      {last !== null && (
        <p class="setting undo" role="status">
          <span class="cut">{last.key in settings ? `${last.key} is saved.` : `${last.key} is deleted.`}</span>
          <Button onClick={() => void change(last.key, last.before, NEW)}>Undo</Button>
        </p>
      )}
      {mayChange ? (
        <NewSetting rejection={rejection} onAdd={(key, value) => change(key, value, NEW)} />
      ) : (
        <p class="soft padded">Owners and administrators change these settings.</p>
      )}
    </>
  );
}

interface SettingProps {
  readonly name: string;
  readonly value: unknown;
  readonly rejection: Rejection | null;
  /** Called with the new value, or null to delete the setting. Undefined if the person may only read it. */
  readonly onChange: ((value: unknown) => void) | undefined;
}

function Setting({ name, value, rejection, onChange }: SettingProps): JSX.Element {
  const written = writtenValue(value);
  if (onChange === undefined) {
    return (
      <div class="setting">
        <span class="cut mono">{name}</span>
        <code class="cut">{written}</code>
      </div>
    );
  }
  const id = `setting ${name}`;
  return (
    <div class="setting">
      <label class="cut mono" for={id}>
        {name}
      </label>
      <input
        id={id}
        class="input mono"
        defaultValue={written}
        aria-invalid={rejection?.row === name}
        onChange={({ currentTarget }) => {
          // Without a value there would be none. The button deletes a setting.
          if (currentTarget.value.trim() === "") currentTarget.value = written;
          else if (currentTarget.value !== written) onChange(readValue(currentTarget.value));
        }}
      />
      <Button variant="icon" aria-label={`Delete ${name}`} title="Delete" onClick={() => onChange(null)}>
        <Icon name="close" />
      </Button>
      <RowProblem rejection={rejection} row={name} />
    </div>
  );
}

interface NewSettingProps {
  readonly rejection: Rejection | null;
  readonly onAdd: (key: string, value: unknown) => Promise<boolean>;
}

function NewSetting({ rejection, onAdd }: NewSettingProps): JSX.Element {
  const [key, setKey] = useState("");
  const [value, setValue] = useState("");
  const add = async (event: Event) => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    if (!(await onAdd(key.trim(), readValue(value)))) return;
    markSaved(form);
    setKey("");
    setValue("");
  };
  return (
    <form class="setting" onSubmit={(event) => void add(event)} onInput={noteInput}>
      <input
        class="input mono"
        aria-label="Key"
        placeholder="Key"
        value={key}
        required
        aria-invalid={rejection?.row === NEW}
        onInput={({ currentTarget }) => setKey(currentTarget.value)}
      />
      <input
        class="input mono"
        aria-label="Value"
        placeholder="Value"
        value={value}
        required
        onInput={({ currentTarget }) => setValue(currentTarget.value)}
      />
      <Button type="submit">Add</Button>
      <RowProblem rejection={rejection} row={NEW} />
    </form>
  );
}
