import type { JSX } from "preact";
import { CopyButton } from "../content/code-block.tsx";
import { identity } from "../gateway/client.ts";
import { ROOT } from "../page/root.ts";
import { ConversationFields, hookUrl, type IntegrationDialogProps, SecretField, ServiceDialog, SettingField } from "./service-dialog.tsx";

/** Connects a workspace of Linear. */
export function LinearDialog(properties: IntegrationDialogProps): JSX.Element {
  const { integration } = properties;
  const url = hookUrl(ROOT, integration.name, identity.value?.tenantId ?? "");
  const steps = (
    <ol class="steps">
      <li>
        Create a user for the agent, and with it an API key under “Security & access”.
        <div class="list-actions">
          <a class="button" href="https://linear.app/settings/account/security" target="_blank" rel="noreferrer">
            API keys of Linear
          </a>
        </div>
      </li>
      <li>
        Under “API”, create a webhook for issues and comments with this URL, and copy its signing secret.
        <div class="list-actions">
          <CopyButton content={url} label="Copy the URL" variant="normal" />
        </div>
      </li>
      <li>Afterwards, assign an issue to the user, or give it the label.</li>
    </ol>
  );
  return (
    <ServiceDialog {...properties} steps={steps}>
      <SecretField integration={integration} name="token" label="API key" />
      <SecretField
        integration={integration}
        name="signingSecret"
        label="Signing secret"
        hint="Without a webhook, the gateway asks Linear once a minute."
        required={false}
      />
      <SettingField integration={integration} name="label" label="Label" />
      <ConversationFields integration={integration} />
      <details>
        <summary>More settings</summary>
        <SettingField
          integration={integration}
          name="workingState"
          label="State while the agent works"
          hint="If you leave this empty, the issue keeps its state."
        />
        <SettingField
          integration={integration}
          name="doneState"
          label="State when the work is ready for review"
          hint="Work in a repository needs an open pull request. If you leave this empty, the issue keeps its state."
        />
        <SettingField integration={integration} name="url" label="URL of the API" hint="Only for an installation of your own." />
      </details>
    </ServiceDialog>
  );
}
