import type { JSX } from "preact";
import type { RepositoryPatch, TrustRequest } from "#sdk";
import { scopeText, TRUST_INTRODUCTION, trustSections } from "../../../../packages/project-setup/trust-text.ts";
import { isAccepted, trustStateText } from "../../../shared/repository-trust.ts";
import { visibleText } from "../content/visible-text.tsx";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { useWindowFocus } from "../page/reloading.ts";
import { stored } from "../page/stored.ts";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { type Loaded, useLoaded } from "../ui/use-loaded.ts";

/** The end of a notice's description, which the button replaces. */
const COMMAND_SENTENCE = /\s*To see and accept it, run: diminuendo sessions trust \S+$/;

/** Time of the last change in this browser, so that the notices in all its tabs follow at once. */
const changedAt = stored("console.trust", Number);

/** The files and commands that would run. */
export function Programs({ request }: { request: TrustRequest }): JSX.Element {
  return (
    <div class="programs">
      {request.files.length > 0 && <p>{TRUST_INTRODUCTION}</p>}
      <ul>
        {trustSections(request).map(({ title, lines, omission }) => (
          <li key={title}>
            <strong>{visibleText(title)}</strong>
            {lines.map((line, index) => (
              <code key={index}>{visibleText(line)}</code>
            ))}
            {omission !== undefined && <span class="soft">{omission}</span>}
          </li>
        ))}
      </ul>
    </div>
  );
}

/** The end of the notice of programs that were left out: the request, and its button, its acceptance, or who can accept it. */
export function TrustOffer({ request, description }: { request: TrustRequest; description: string }): JSX.Element {
  const { repositoryId, acceptance } = request;
  const { value, problem } = useTrust(async () => isAccepted(request, (await rest.repositories.read({ repositoryId })).body), repositoryId);
  const mayAccept = may("integration:manage");
  return (
    <div class="trust">
      <p>{visibleText(description.replace(COMMAND_SENTENCE, ""))}</p>
      <details>
        <summary>What would run</summary>
        <Programs request={request} />
      </details>
      <p aria-live="polite">
        {problem?.message}
        {value === true && <strong>Accepted. It applies from the next message.</strong>}
        {value === false && (mayAccept ? scopeText(acceptance) : "An admin, or another member who manages integrations, can accept it.")}
      </p>
      {value === false && mayAccept && <TrustButton label="Accept" repositoryId={repositoryId} body={acceptance} />}
    </div>
  );
}

/** Shows whether a repository is trusted, and gives or withdraws the trust. */
export function TrustSetting({ repositoryId }: { repositoryId: string }): JSX.Element {
  const { value, problem } = useTrust(async () => {
    const { body: repository } = await rest.repositories.read({ repositoryId });
    const isTrusted = repository.isTrusted !== false;
    return { repository, isTrusted, request: isTrusted ? undefined : (await rest.repositorySetups.propose({ repositoryId })).body.consent };
  }, repositoryId);
  if (value === null) return <Problem message={problem} />;
  const { repository, isTrusted, request } = value;
  return (
    <section class="trust" aria-label="Trust">
      <p aria-live="polite">{trustStateText(repository)}</p>
      {request !== undefined && <Programs request={request} />}
      {!isTrusted && <p class="soft">{scopeText({ isTrusted: true })}</p>}
      <div class="list-actions">
        {!isTrusted && <TrustButton label="Accept and trust" repositoryId={repositoryId} body={{ isTrusted: true }} />}
        {(isTrusted || repository.acceptedVersions !== undefined) && (
          <TrustButton label="Withdraw trust" repositoryId={repositoryId} body={{ isTrusted: false }} />
        )}
      </div>
    </section>
  );
}

function TrustButton({ label, repositoryId, body }: { label: string; repositoryId: string; body: RepositoryPatch }): JSX.Element {
  const { run, isBusy, problem } = useAction();
  const update = async () => {
    await requested(() => rest.repositories.update({ repositoryId, body }));
    changedAt.set(Date.now());
  };
  return (
    <>
      <Button size="small" disabled={isBusy} onClick={() => run(update)}>
        {label}
      </Button>
      <Problem message={problem} />
    </>
  );
}

/** Loads the state of a consent, and again when it may have changed: in this browser, or in a terminal. */
function useTrust<Value>(read: () => Promise<Value>, repositoryId: string): Loaded<Value> {
  const loaded = useLoaded(read, [changedAt.current.value, repositoryId]);
  useWindowFocus(loaded.reload);
  return loaded;
}
