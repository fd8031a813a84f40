import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { OneTimeDialog, OneTimeText } from "../content/one-time-text.tsx";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { Section } from "../ui/row.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import type { Provider } from "./providers.ts";
import { UrlRow } from "./url-row.tsx";

interface ConnectionSectionProps {
  readonly provider: Provider;
  readonly mayChange: boolean;
  readonly onChanged: () => void;
}

/** The URLs and the SCIM token by which a provider reaches the gateway. */
export function ConnectionSection({ provider, mayChange, onChanged }: ConnectionSectionProps): JSX.Element {
  const { name, company, redirectUrl, directory } = provider;
  const { run, isBusy, problem } = useAction();
  const { task: asked, show, close } = useDialog<"replace" | "delete">();
  const [token, setToken] = useState<string | null>(null);
  const create = async () => {
    setToken((await requested(() => rest.directories.createToken({ name }))).body.token);
    onChanged();
  };
  const remove = () => requested(() => rest.directories.deleteToken({ name })).then(onChanged);
  const confirmation = { isDangerous: true, onClose: close };
  return (
    <>
      <Section
        title={`Connection to ${company}`}
        description="Enter these at the provider. With SCIM, its directory creates, changes and deactivates members."
      >
        <UrlRow name="Redirect URL" url={redirectUrl} />
        <UrlRow name="Back-channel logout URL" url={directory.logoutUrl} />
        <UrlRow name="SCIM URL" url={directory.scimUrl} />
        <div class="setting wraps">
          <div>
            <span>SCIM token</span>
            <p class="soft">{directory.hasScimToken ? "The directory can manage members." : "SCIM is off until you create one."}</p>
            <Problem message={problem} />
          </div>
          {mayChange && (
            <Button disabled={isBusy} onClick={() => (directory.hasScimToken ? show("replace") : run(create))}>
              {directory.hasScimToken ? "Replace" : "Create a token"}
            </Button>
          )}
          {mayChange && directory.hasScimToken && (
            <Button variant="danger" onClick={() => show("delete")}>
              Delete
            </Button>
          )}
        </div>
      </Section>
      {asked === "replace" && (
        <ConfirmDialog title="Replace the SCIM token?" action="Replace" onConfirm={create} {...confirmation}>
          <p>The current token stops working at once. Nobody is added or deactivated until the directory has the new one.</p>
        </ConfirmDialog>
      )}
      {asked === "delete" && (
        <ConfirmDialog title="Delete the SCIM token?" action="Delete" onConfirm={remove} {...confirmation}>
          <p>The directory can no longer add or deactivate anybody. Members stay.</p>
        </ConfirmDialog>
      )}
      {asked === null && token !== null && <TokenDialog url={directory.scimUrl} token={token} onClose={() => setToken(null)} />}
    </>
  );
}

function TokenDialog({ url, token, onClose }: { url: string; token: string; onClose: () => void }): JSX.Element {
  return (
    <OneTimeDialog title="SCIM token" onClose={onClose}>
      <OneTimeText label="SCIM token" content={token} copy="Copy the token" />
      <UrlRow name="SCIM URL" url={url} />
    </OneTimeDialog>
  );
}
