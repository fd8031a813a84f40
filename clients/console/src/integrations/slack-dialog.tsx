import type { JSX } from "preact";
import { CopyButton } from "../content/code-block.tsx";
import { identity } from "../gateway/client.ts";
import { ROOT } from "../page/root.ts";
import { integrationText as text } from "../texts/integrations.ts";
import { ConversationFields, hookUrl } from "./conversation-fields.tsx";
import { type IntegrationDialogProps, SecretField, ServiceDialog, SettingField } from "./service-dialog.tsx";
import { SLACK_MANIFEST } from "./slack-manifest.ts";

/** Connects a workspace of Slack. */
export function SlackDialog(properties: IntegrationDialogProps): JSX.Element {
  const { integration } = properties;
  const { create, open, copy, appToken, install, invite, appTokenField, botToken, signingHint } = text.slack;
  const url = hookUrl(ROOT, integration.name, identity.value?.tenantId ?? "");
  const steps = (
    <ol class="steps">
      <li>
        {create}
        <div class="list-actions">
          <CopyButton content={SLACK_MANIFEST} label={copy} class="button" />
          <a class="button" href="https://api.slack.com/apps" target="_blank" rel="noreferrer">
            {open}
          </a>
        </div>
      </li>
      <li>{appToken}</li>
      <li>{install}</li>
      <li>{invite}</li>
    </ol>
  );
  return (
    <ServiceDialog {...properties} steps={steps}>
      <SecretField integration={integration} name="appToken" label={appTokenField} required={false} />
      <SecretField integration={integration} name="token" label={botToken} />
      <ConversationFields integration={integration} />
      <details>
        <summary>{text.more}</summary>
        <SecretField integration={integration} name="signingSecret" label={text.signingSecret} hint={signingHint(url)} required={false} />
        <SettingField integration={integration} name="url" label={text.url} hint={text.urlHint} />
      </details>
    </ServiceDialog>
  );
}
