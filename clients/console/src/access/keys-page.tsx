import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { ApiKey, ApiKeyWithSecret, Identity } from "#sdk";
import { OneTimeText } from "../content/one-time-text.tsx";
import { identity } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { Dialog } from "../ui/dialog.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { useApiKeys } from "../ui/use-lists.ts";
import { DeleteKeyDialog, KeyDialog, RotateKeyDialog } from "./key-dialogs.tsx";
import { KeyRow } from "./key-row.tsx";

/** What the person does with a key. Without a key, they create one. */
type Task = { readonly name: "edit"; readonly apiKey?: ApiKey } | { readonly name: "rotate" | "delete"; readonly apiKey: ApiKey };

/** API keys of the person, and for those who manage members the keys of all. */
export function KeysPage(): JSX.Element {
  const person = identity.value;
  return <SettingsFrame>{person !== null && <Keys person={person} />}</SettingsFrame>;
}

function Keys({ person }: { person: Identity }): JSX.Element {
  const keys = useApiKeys();
  const [task, setTask] = useState<Task | null>(null);
  const [created, setCreated] = useState<ApiKeyWithSecret | null>(null);
  const close = () => setTask(null);
  const done = (withSecret?: ApiKeyWithSecret) => {
    close();
    if (withSecret !== undefined) setCreated(withSecret);
    keys.reload();
  };
  const ownerOf = ({ createdBy }: ApiKey) => (createdBy === person.userId ? null : displayName(createdBy));
  return (
    <>
      <ListSection
        title="API keys"
        description="Programs use a key in place of a sign-in. It acts for you, as long as you have its permissions."
        list={keys}
        empty="There are no API keys yet."
        searchLabel="Find an API key"
        matches={(key, search) => containsWords(`${key.name} dim_${key.id} ${ownerOf(key) ?? ""}`, search)}
        action={
          <Button variant="primary" onClick={() => setTask({ name: "edit" })}>
            Create a key
          </Button>
        }
      >
        {(apiKey) => (
          <KeyRow
            key={apiKey.id}
            apiKey={apiKey}
            owner={ownerOf(apiKey)}
            onEdit={() => setTask({ name: "edit", apiKey })}
            onRotate={() => setTask({ name: "rotate", apiKey })}
            onDelete={() => setTask({ name: "delete", apiKey })}
          />
        )}
      </ListSection>
      {task?.name === "edit" && <KeyDialog apiKey={task.apiKey} offered={person.permissions} onDone={done} onClose={close} />}
      {task?.name === "rotate" && <RotateKeyDialog apiKey={task.apiKey} onDone={done} onClose={close} />}
      {task?.name === "delete" && <DeleteKeyDialog apiKey={task.apiKey} onDone={done} onClose={close} />}
      {created !== null && (
        <Dialog title="API key" isForm onClose={() => setCreated(null)}>
          <p>“{created.name}” is ready. Store the key where your program reads it.</p>
          <OneTimeText label="API key" content={created.key} copy="Copy key" />
          <div class="dialog-actions">
            <Button onClick={() => setCreated(null)}>Done</Button>
          </div>
        </Dialog>
      )}
    </>
  );
}
