import type { JSX } from "preact";
import { useId, useState } from "preact/hooks";
import { Choice, entriesOf } from "../ui/fields.tsx";
import { Field } from "../ui/form.tsx";
import { type IntegrationDialogProps, SecretField, ServiceDialog, SettingField } from "./service-dialog.tsx";

const WAYS = { token: "An access token", app: "A GitHub App" };

/** Fills in GitHub's form for a new App. */
const NEW_APP =
  "https://github.com/settings/apps/new?public=false&webhook_active=false&contents=write&issues=write&pull_requests=write&checks=read&statuses=read";

/** Connects an account of GitHub, or a GitHub App. */
export function GithubDialog(properties: IntegrationDialogProps): JSX.Element {
  const { integration } = properties;
  const storedWay = integration.appId === undefined ? "token" : "app";
  const [way, setWay] = useState<keyof typeof WAYS>(storedWay);
  // The secret of the other way cannot be kept.
  const ofWay = { ...integration, connected: integration.connected && way === storedWay };
  return (
    <ServiceDialog {...properties} steps={null}>
      <Choice label="Connect with" value={way} choices={entriesOf(WAYS)} onChange={setWay} />
      {way === "token" && (
        <>
          <p>
            Create a fine-grained token for the repositories that agents work on.{" "}
            <a href="https://github.com/settings/personal-access-tokens" target="_blank" rel="noreferrer">
              Tokens of GitHub
            </a>
          </p>
          <SecretField integration={ofWay} name="token" label="Access token" />
        </>
      )}
      {way === "app" && (
        <>
          <ol class="steps">
            <li>
              Create an App without a webhook. Let it write contents, issues and pull requests, and read checks and commit statuses.{" "}
              <a href={NEW_APP} target="_blank" rel="noreferrer">
                New GitHub App
              </a>
            </li>
            <li>Under “Private keys”, generate a key.</li>
            <li>Under “Install App”, install it on the repositories that agents work on.</li>
          </ol>
          <Field name="appId" label="App ID or client ID" defaultValue={integration.appId} autoComplete="off" />
          <PrivateKeyField isStored={ofWay.connected} />
        </>
      )}
      <SettingField integration={integration} name="url" label="URL of the API" hint="Only for an installation of your own." />
    </ServiceDialog>
  );
}

/** A field for a PEM file. A password field would remove its line breaks. */
function PrivateKeyField({ isStored }: { readonly isStored: boolean }): JSX.Element {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>Private key</label>
      <textarea
        id={id}
        name="privateKey"
        class="input mono"
        rows={3}
        required={!isStored}
        autoComplete="off"
        spellcheck={false}
        aria-describedby={`${id}-hint`}
      />
      <span id={`${id}-hint`} class="soft hint">
        The content of the .pem file.{isStored && " Leave it empty to keep the stored one."}
      </span>
    </div>
  );
}
