import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { ApiKey, ApiKeyWithSecret, Identity } from "#sdk";
import { OneTimeDialog, OneTimeText } from "../content/one-time-text.tsx";
import { identity } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { now } from "../page/clock.ts";
import { clockTime, counted, formatDate } from "../page/format.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { ListSection } from "../ui/list-section.tsx";
import { Menu, MenuItem } from "../ui/menu.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import { useApiKeys } from "../ui/use-lists.ts";
import { DeleteKeyDialog, KeyDialog, RotateKeyDialog } from "./key-dialogs.tsx";
import { PermissionList } from "./permission-choice.tsx";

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
        {(apiKey) => <KeyRow key={apiKey.id} apiKey={apiKey} owner={ownerOf(apiKey)} onTask={(name) => show({ name, apiKey })} />}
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

interface KeyRowProps {
  readonly apiKey: ApiKey;
  /** Name of the member for whom the key acts; null for the person's own keys. */
  readonly owner: string | null;
  readonly onTask: (name: Task["name"]) => void;
}

/** An API key, and what can be done with it. Only its owner can change it. */
function KeyRow({ apiKey, owner, onTask }: KeyRowProps): JSX.Element {
  const { id, name, permissions, allowedAddresses, previousExpiresAt } = apiKey;
  const previousWorks = previousExpiresAt !== undefined && Date.parse(previousExpiresAt) > now.value;
  return (
    <div class="setting">
      <details class="access-details">
        <summary>
          <span dir="auto">{name}</span>
          <code class="soft">dim_{id}…</code>
          <span class="soft facts">{keyFacts(apiKey, owner).join(" · ")}</span>
        </summary>
        <PermissionList permissions={permissions} />
        {allowedAddresses !== undefined && <p class="soft">Only from {allowedAddresses.join(", ")}</p>}
        {previousWorks && <p class="soft">The previous secret works until {clockTime(Date.parse(previousExpiresAt))}.</p>}
      </details>
      <Menu label={`Actions for ${name}`} icon="more">
        {owner === null && (
          <>
            <MenuItem onClick={() => onTask("edit")}>Edit</MenuItem>
            <MenuItem onClick={() => onTask("rotate")}>Replace the secret</MenuItem>
          </>
        )}
        <MenuItem onClick={() => onTask("delete")}>Delete</MenuItem>
      </Menu>
    </div>
  );
}

function keyFacts({ lastUsedAt, expiresAt, permissions }: ApiKey, owner: string | null): string[] {
  const isExpired = expiresAt !== undefined && Date.parse(expiresAt) <= now.value;
  return [
    ...(owner === null ? [] : [`of ${owner}`]),
    lastUsedAt === undefined ? "not used yet" : `last used ${clockTime(Date.parse(lastUsedAt))}`,
    expiresAt === undefined ? "does not expire" : `${isExpired ? "expired" : "expires"} ${formatDate(expiresAt)}`,
    counted(permissions.length, "permission"),
  ];
}
