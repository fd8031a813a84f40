import type { JSX } from "preact";
import { integrationText as text } from "../texts/integrations.ts";
import { type IntegrationDialogProps, SecretField, ServiceDialog, SettingField } from "./service-dialog.tsx";

/** Connects an account of GitHub. */
export function GithubDialog(properties: IntegrationDialogProps): JSX.Element {
  const { integration } = properties;
  const steps = (
    <p>
      {text.github.token}{" "}
      <a href="https://github.com/settings/personal-access-tokens" target="_blank" rel="noreferrer">
        {text.github.open}
      </a>
    </p>
  );
  return (
    <ServiceDialog {...properties} steps={steps}>
      <SecretField integration={integration} name="token" label={text.accessToken} />
      <SettingField integration={integration} name="url" label={text.url} hint={text.urlHint} />
    </ServiceDialog>
  );
}
