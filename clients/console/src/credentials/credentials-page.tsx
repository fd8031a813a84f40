import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Credential } from "#sdk";
import { may } from "../gateway/client.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { credentialsText as text } from "../texts/credentials.ts";
import { text as general } from "../texts/en.ts";
import { clockTime, dateOf } from "../texts/format.ts";
import { containsWords } from "../texts/search.ts";
import { ListSection } from "../ui/list-section.tsx";
import { Menu } from "../ui/menu.tsx";
import { useCredentials, useMembers } from "../ui/use-lists.ts";
import { CredentialDialog, DeleteCredentialDialog } from "./credential-dialogs.tsx";

/** What the person does with a credential. Without one, they store a new one. */
type Task = { readonly name: "write"; readonly credential?: Credential } | { readonly name: "delete"; readonly credential: Credential };

/** Credentials of the tenant, without their values. */
export function CredentialsPage(): JSX.Element {
  return (
    <SettingsFrame>
      <Credentials />
    </SettingsFrame>
  );
}

function Credentials(): JSX.Element {
  const credentials = useCredentials();
  const members = useMembers();
  const nameOf = (id: string) => members.value?.find(({ userId }) => userId === id)?.email || id;
  const [task, setTask] = useState<Task | null>(null);
  const close = () => setTask(null);
  const done = () => {
    close();
    credentials.reload();
  };
  const mayChange = may("credential:manage");
  return (
    <>
      <ListSection
        title={general.credentials}
        description={text.why}
        list={credentials}
        empty={text.none}
        searchLabel={text.find}
        matches={({ name, usedBy }, search) => containsWords(`${name} ${usedBy.join(" ")}`, search)}
        action={
          mayChange && (
            <button type="button" class="button primary" onClick={() => setTask({ name: "write" })}>
              {text.add}
            </button>
          )
        }
      >
        {(credential) => (
          <div key={credential.name} class="setting">
            <div>
              <code>{credential.name}</code>
              <p class="soft">{factsOf(credential, nameOf(credential.updatedBy)).join(" · ")}</p>
            </div>
            {mayChange && (
              <Menu label={text.actionsFor(credential.name)} icon="more">
                <button type="button" onClick={() => setTask({ name: "write", credential })}>
                  {text.replace}
                </button>
                <button type="button" onClick={() => setTask({ name: "delete", credential })}>
                  {text.delete}
                </button>
              </Menu>
            )}
          </div>
        )}
      </ListSection>
      {task?.name === "write" && <CredentialDialog credential={task.credential} onDone={done} onClose={close} />}
      {task?.name === "delete" && <DeleteCredentialDialog credential={task.credential} onDone={done} onClose={close} />}
    </>
  );
}

function factsOf({ usedBy, lastUsedAt, updatedAt }: Credential, changedBy: string): string[] {
  const users = usedBy.map((path) => path.replace(/^agents\//, ""));
  return [
    users.length === 0 ? text.unused : text.usedBy(users.join(", ")),
    lastUsedAt === undefined ? text.neverUsed : text.usedAt(clockTime(Date.parse(lastUsedAt))),
    text.changed(dateOf(updatedAt), changedBy),
  ];
}
