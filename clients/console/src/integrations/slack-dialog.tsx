import type { JSX } from "preact";
import { CopyButton } from "../content/code-block.tsx";
import { identity } from "../gateway/client.ts";
import { ROOT } from "../page/root.ts";
import { ConversationFields, hookUrl, type IntegrationDialogProps, SecretField, ServiceDialog, SettingField } from "./service-dialog.tsx";
import { SLACK_MANIFEST } from "./slack-manifest.ts";

/** Connects a workspace of Slack. */
export function SlackDialog(properties: IntegrationDialogProps): JSX.Element {
  const { integration } = properties;
  const url = hookUrl(ROOT, integration.name, identity.value?.tenantId ?? "");
  const steps = (
    <ol class="steps">
      <li>
        Open your Slack apps, choose “Create New App” and “From a manifest”, and paste the manifest.
        <div class="list-actions">
          <CopyButton content={SLACK_MANIFEST} label="Copy the manifest" variant="normal" />
          <a class="button" href="https://api.slack.com/apps" target="_blank" rel="noreferrer">
            Slack apps
          </a>
        </div>
      </li>
      <li>Under “Basic Information”, create an app-level token with the scope connections:write.</li>
      <li>Under “Install App”, install the app to your workspace, and copy the bot token.</li>
      <li>Afterwards, invite the bot to a channel with /invite @diminuendo, and mention it.</li>
    </ol>
  );
  return (
    <ServiceDialog {...properties} steps={steps}>
      <SecretField integration={integration} name="appToken" label="App-level token" required={false} />
      <SecretField integration={integration} name="token" label="Bot token" />
      <ConversationFields integration={integration} />
      <details>
        <summary>More settings</summary>
        <SecretField
          integration={integration}
          name="signingSecret"
          label="Signing secret"
          hint={`Only without Socket Mode. Slack then sends its events to ${url}`}
          required={false}
        />
        <SettingField integration={integration} name="url" label="URL of the API" hint="Only for an installation of your own." />
      </details>
    </ServiceDialog>
  );
}
