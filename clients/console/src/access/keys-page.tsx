import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { ApiKey, ApiKeyWithSecret, Identity } from "#sdk";
import { OneTimeDialog, OneTimeText } from "../content/one-time-text.tsx";
import { identity } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { ListSection } from "../ui/list-section.tsx";
import { useDialog } from "../ui/use-dialog.ts";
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
  const { task, show, close, done } = useDialog<Task>(keys.reload);
  const [created, setCreated] = useState<ApiKeyWithSecret | null>(null);
  const saved = (withSecret?: ApiKeyWithSecret) => {
    if (withSecret !== undefined) setCreated(withSecret);
    done();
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
          <Button variant="primary" onClick={() => show({ name: "edit" })}>
            Create a key
          </Button>
        }
      >
        {(apiKey) => (
          <KeyRow
            key={apiKey.id}
            apiKey={apiKey}
            owner={ownerOf(apiKey)}
            onEdit={() => show({ name: "edit", apiKey })}
            onRotate={() => show({ name: "rotate", apiKey })}
            onDelete={() => show({ name: "delete", apiKey })}
          />
        )}
      </ListSection>
      {task?.name === "edit" && <KeyDialog apiKey={task.apiKey} offered={person.permissions} onDone={saved} onClose={close} />}
      {task?.name === "rotate" && <RotateKeyDialog apiKey={task.apiKey} onDone={saved} onClose={close} />}
      {task?.name === "delete" && <DeleteKeyDialog apiKey={task.apiKey} onDone={saved} onClose={close} />}
      {created !== null && (
        <OneTimeDialog title="API key" onClose={() => setCreated(null)}>
          <p>“{created.name}” is ready. Store the key where your program reads it.</p>
          <OneTimeText label="API key" content={created.key} copy="Copy key" />
        </OneTimeDialog>
      )}
    </>
  );
}
