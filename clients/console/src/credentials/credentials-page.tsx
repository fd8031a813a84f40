import type { JSX } from "preact";
import type { Credential } from "#sdk";
import { may } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { formatDate } from "../page/format.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { ListSection } from "../ui/list-section.tsx";
import { Menu, MenuItem } from "../ui/menu.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import { useCredentials, useRepositories } from "../ui/use-lists.ts";
import { CredentialDialog, DeleteCredentialDialog } from "./credential-dialogs.tsx";
import { usageOf, userNames } from "./credential-usage.ts";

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
  const repositories = useRepositories().value;
  const { task, show, close, done } = useDialog<Task>(credentials.reload);
  const mayChange = may("credential:manage");
  return (
    <>
      <ListSection
        title="Credentials"
        description="Keys, tokens and passwords for agents and repositories. They are stored encrypted, and nobody can read them here."
        list={credentials}
        empty="There are no credentials yet."
        searchLabel="Find a credential"
        matches={(credential, search) => containsWords(`${credential.name} ${userNames(credential, repositories)}`, search)}
        action={
          mayChange && (
            <Button variant="primary" onClick={() => show({ name: "write" })}>
              Add a credential
            </Button>
          )
        }
      >
        {(credential) => (
          <div key={credential.name} class="setting">
            <div>
              <code>{credential.name}</code>
              <p class="soft">
                {[
                  ...usageOf(credential, repositories),
                  `changed ${formatDate(credential.updatedAt)} by ${displayName(credential.updatedBy)}`,
                ].join(" · ")}
              </p>
            </div>
            {mayChange && (
              <Menu label={`Actions for ${credential.name}`} icon="more">
                <MenuItem onClick={() => show({ name: "write", credential })}>Replace the value</MenuItem>
                <MenuItem onClick={() => show({ name: "delete", credential })}>Delete</MenuItem>
              </Menu>
            )}
          </div>
        )}
      </ListSection>
      {task?.name === "write" && (
        <CredentialDialog
          resource={rest.credentials}
          name={task.credential?.name}
          title={task.credential === undefined ? "New credential" : `Replace the value of “${task.credential.name}”`}
          onDone={done}
          onClose={close}
        />
      )}
      {task?.name === "delete" && (
        <DeleteCredentialDialog
          resource={rest.credentials}
          name={task.credential.name}
          effect={deletionEffect(userNames(task.credential, repositories))}
          onDone={done}
          onClose={close}
        />
      )}
    </>
  );
}

function deletionEffect(users: string): string {
  if (users === "") return "No agent, MCP server or repository uses it.";
  return `Without it, ${users} will stop working. Running agents keep its value until their turn ends.`;
}
