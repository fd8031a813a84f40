import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { ChangedFilePage, Session, SessionPullRequest } from "#sdk";
import { requestedLogin } from "../../../../shared/own-login.ts";
import { rest } from "../../gateway/rest.ts";
import { addressOf } from "../../page/router.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { Field, Form } from "../../ui/form.tsx";
import { HostLink } from "../pull-request.tsx";
import { originOf, suggestedTitle } from "../session-origin.ts";
import { AlsoPublished } from "./also-published.tsx";
import { LeftOut, ReplaceWarning, useReplacement } from "./delivery-dialog.tsx";
import { useSkippedSteps } from "./skipped-steps.tsx";
import { withDetails } from "./with-details.ts";

interface PullRequestDialogProps {
  readonly session: Session;
  readonly reviewed: ChangedFilePage;
  /** The changes of the whole branch. */
  readonly branch: ChangedFilePage;
  /** Opens the dialog for a commit. */
  readonly onCommit: () => void;
  readonly onClose: () => void;
}

/** Pushes the reviewed commit of a session, and creates or updates its pull request. */
export function PullRequestDialog({ session, reviewed, branch, onCommit, onClose }: PullRequestDialogProps): JSX.Element {
  const { id: sessionId, pullRequest } = session;
  const [existing] = useState(pullRequest?.state === "open" ? pullRequest : undefined);
  const [result, setResult] = useState<SessionPullRequest | null>(null);
  const replacement = useReplacement();
  const skipped = useSkippedSteps();
  // The address for which the gateway asks to use the person's own login.
  const [login, setLogin] = useState<string>();
  const link = new URL(addressOf({ page: "conversation", sessionId }), location.href).href;
  const propose = async ({ title = "", body = "", base = "", draft, ownLogin }: Readonly<Record<string, string>>) => {
    if (ownLogin !== undefined) await rest.repositories.update({ repositoryId: session.source?.repositoryId ?? "", body: { ownLogin } });
    const isDraft = draft === "on";
    // Unchanged fields are omitted, as somebody may have edited them at the host.
    const about = {
      commit: reviewed.head ?? "",
      title,
      ...skipped.fields,
      ...(body === "" ? {} : { body }),
      ...(base === existing?.base ? {} : { base }),
      ...(isDraft === existing?.draft ? {} : { draft: isDraft }),
    };
    const request = (fields: { replaces?: string }) => rest.sessionPullRequests.propose({ sessionId, body: { ...about, ...fields } });
    const answer = await replacement.send(request).catch((error: unknown) => {
      const requested = requestedLogin(error);
      skipped.offer(error);
      if (requested === undefined || requested === login) throw withDetails(error);
      setLogin(requested);
      return null;
    });
    setResult(answer?.body ?? null);
  };
  if (result !== null) {
    return (
      <Dialog key="result" title={existing === undefined ? "The pull request is created" : "The pull request is updated"} onClose={onClose}>
        <p>
          <HostLink url={result.url}>
            {result.title} #{result.number}
          </HostLink>
        </p>
      </Dialog>
    );
  }
  const action = existing === undefined ? "Create pull request" : "Update pull request";
  const next = login === undefined ? action : `Agree and ${action.toLowerCase()}`;
  return (
    <Dialog title={action} class="large review-dialog" isForm onClose={onClose}>
      <LeftOut reviewed={reviewed} onCommit={onCommit} />
      <AlsoPublished changes={branch} />
      <Form action={replacement.isNeeded ? "Replace the branch" : next} onSubmit={propose}>
        <Field label="Title" name="title" maxLength={256} defaultValue={existing?.title ?? suggestedTitle(session)} autoComplete="off" />
        <label class="field">
          {existing === undefined ? "Description" : "New description (optional)"}
          <textarea
            class="input"
            name="body"
            rows={6}
            maxLength={65_536}
            defaultValue={existing === undefined ? `Made in the session ${link}` : ""}
          />
        </label>
        <Field
          label="Into the branch"
          name="base"
          maxLength={250}
          defaultValue={existing?.base ?? originOf(session)?.ref}
          autoComplete="off"
          autoCapitalize="none"
        />
        <label class="check">
          <input type="checkbox" name="draft" defaultChecked={existing?.draft} /> Draft, not ready for review
        </label>
        {login !== undefined && (
          <>
            <p class="warning" role="alert">
              May Diminuendo use your own login for pull requests of this repository? It asks gh, glab or git for your token when it needs
              it, sends it only to this server, and does not store it. Agents without a sandbox can read your login themselves, whatever you
              answer. You can withdraw this under Repositories.
            </p>
            <Field key={login} label="Web address of the repository" name="ownLogin" type="url" defaultValue={login} autoComplete="off" />
          </>
        )}
        {skipped.checkboxes}
        {replacement.isNeeded && <ReplaceWarning />}
      </Form>
    </Dialog>
  );
}
