import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { GithubPullRequest, Session } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { addressOf } from "../page/router.ts";
import { projectsText as text } from "../texts/projects.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";

interface PullRequestDialogProps {
  readonly session: Session;
  readonly onClose: () => void;
}

/** Pushes the commits of a session, and creates a pull request for them. */
export function PullRequestDialog({ session, onClose }: PullRequestDialogProps): JSX.Element {
  const [created, setCreated] = useState<GithubPullRequest | null>(null);
  const { id: sessionId, name, repository } = session;
  const link = new URL(addressOf({ page: "conversation", sessionId }), location.href).href;
  const create = async ({ title = "", body = "", base = "", draft }: Readonly<Record<string, string>>) => {
    const about = { title, body, base, draft: draft === "on" };
    const answer = await requested(() => rest.checkouts.createPullRequest({ sessionId, body: about }));
    setCreated(answer.body);
  };
  if (created !== null) {
    return (
      <Dialog title={text.pullRequestCreated} onClose={onClose}>
        <p>
          <a href={created.url} target="_blank" rel="noreferrer">
            {created.title} #{created.number}
          </a>
        </p>
      </Dialog>
    );
  }
  return (
    <Dialog title={text.createPullRequest} class="large" isForm onClose={onClose}>
      <p class="soft">{text.onlyCommits}</p>
      <Form action={text.createPullRequest} onSubmit={create}>
        <Field label={text.title} name="title" maxLength={256} defaultValue={name} autoComplete="off" />
        <label class="field">
          {text.description}
          <textarea class="input" name="body" rows={6} maxLength={65_536} defaultValue={text.pullRequestBody(link)} />
        </label>
        <Field label={text.into} name="base" maxLength={250} defaultValue={repository?.ref} autoComplete="off" autoCapitalize="none" />
        <label class="check">
          <input type="checkbox" name="draft" /> {text.asDraft}
        </label>
      </Form>
    </Dialog>
  );
}
