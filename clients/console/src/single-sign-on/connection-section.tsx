import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { OneTimeText } from "../content/one-time-text.tsx";
import { rest } from "../gateway/rest.ts";
import { Section } from "../settings/row.tsx";
import { ssoText as text } from "../texts/single-sign-on.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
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
  const [asked, setAsked] = useState<"replace" | "delete" | null>(null);
  const [token, setToken] = useState<string | null>(null);
  const create = async () => {
    setToken((await requested(() => rest.directories.createToken({ name }))).body.token);
    onChanged();
  };
  const remove = () => requested(() => rest.directories.deleteToken({ name })).then(onChanged);
  const confirmation = { cancel: text.cancel, isDangerous: true, onClose: () => setAsked(null) };
  return (
    <>
      <Section title={text.connectionOf(company)} description={text.connectionWhy}>
        <UrlRow name={text.redirectUrl} url={redirectUrl} />
        <UrlRow name={text.logoutUrl} url={directory.logoutUrl} />
        <UrlRow name={text.scimUrl} url={directory.scimUrl} />
        <div class="setting wraps">
          <div>
            <span>{text.token}</span>
            <p class="soft">{directory.hasScimToken ? text.hasToken : text.noToken}</p>
            <Problem message={problem} />
          </div>
          {mayChange && (
            <button
              type="button"
              class="button"
              disabled={isBusy}
              onClick={() => (directory.hasScimToken ? setAsked("replace") : run(create))}
            >
              {directory.hasScimToken ? text.replace : text.createToken}
            </button>
          )}
          {mayChange && directory.hasScimToken && (
            <button type="button" class="button danger" onClick={() => setAsked("delete")}>
              {text.delete}
            </button>
          )}
        </div>
      </Section>
      {asked === "replace" && (
        <ConfirmDialog title={text.replaceTitle} action={text.replace} onConfirm={create} {...confirmation}>
          <p>{text.replaceWhy}</p>
        </ConfirmDialog>
      )}
      {asked === "delete" && (
        <ConfirmDialog title={text.deleteTokenTitle} action={text.delete} onConfirm={remove} {...confirmation}>
          <p>{text.deleteTokenWhy}</p>
        </ConfirmDialog>
      )}
      {asked === null && token !== null && <TokenDialog url={directory.scimUrl} token={token} onClose={() => setToken(null)} />}
    </>
  );
}

function TokenDialog({ url, token, onClose }: { url: string; token: string; onClose: () => void }): JSX.Element {
  return (
    <Dialog title={text.token} isForm onClose={onClose}>
      <OneTimeText label={text.token} content={token} copy={text.copyToken} />
      <UrlRow name={text.scimUrl} url={url} />
      <div class="dialog-actions">
        <button type="button" class="button" onClick={onClose}>
          {text.done}
        </button>
      </div>
    </Dialog>
  );
}
