import type { JSX } from "preact";
import { CopyButton } from "../content/code-block.tsx";
import { identity } from "../gateway/client.ts";
import { ROOT } from "../page/root.ts";
import { integrationText as text } from "../texts/integrations.ts";
import { ConversationFields, hookUrl } from "./conversation-fields.tsx";
import { type IntegrationDialogProps, SecretField, ServiceDialog, SettingField } from "./service-dialog.tsx";

/** Connects a workspace of Linear. */
export function LinearDialog(properties: IntegrationDialogProps): JSX.Element {
  const { integration } = properties;
  const { user, open, webhook, copy, assign, apiKey, signingHint, label, workingState, doneState, stateHint } = text.linear;
  const url = hookUrl(ROOT, integration.name, identity.value?.tenantId ?? "");
  const steps = (
    <ol class="steps">
      <li>
        {user}
        <div class="list-actions">
          <a class="button" href="https://linear.app/settings/account/security" target="_blank" rel="noreferrer">
            {open}
          </a>
        </div>
      </li>
      <li>
        {webhook}
        <div class="list-actions">
          <CopyButton content={url} label={copy} class="button" />
        </div>
      </li>
      <li>{assign}</li>
    </ol>
  );
  return (
    <ServiceDialog {...properties} steps={steps}>
      <SecretField integration={integration} name="token" label={apiKey} />
      <SecretField integration={integration} name="signingSecret" label={text.signingSecret} hint={signingHint} required={false} />
      <SettingField integration={integration} name="label" label={label} />
      <ConversationFields integration={integration} />
      <details>
        <summary>{text.more}</summary>
        <SettingField integration={integration} name="workingState" label={workingState} hint={stateHint} />
        <SettingField integration={integration} name="doneState" label={doneState} hint={stateHint} />
        <SettingField integration={integration} name="url" label={text.url} hint={text.urlHint} />
      </details>
    </ServiceDialog>
  );
}
