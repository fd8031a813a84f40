import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Repository } from "#sdk";
import { may } from "../gateway/client.ts";
import { chosenRepository, hasGithub, repositoryName } from "../gateway/repositories.ts";
import { rest } from "../gateway/rest.ts";
import { messageOf } from "../page/drafts.ts";
import { repositoriesText as text } from "../texts/repositories.ts";
import { later } from "../ui/later.tsx";
import { all, PAGE } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { MirrorState } from "./mirror-state.tsx";
import { choice, choose, chooseRepository, chosen, offered, reloadOffered, sourceProblem, uncommittedFiles } from "./source-choice.ts";
import { useMirroring } from "./use-mirroring.ts";

export { sourceOfTask } from "./source-choice.ts";

const GithubDialog = later(async () => (await import("./github-dialog.tsx")).GithubDialog, true);
const RegistrationDialog = later(async () => (await import("./registration-dialog.tsx")).RegistrationDialog, true);

interface SourceBarProps {
  /** Name of the draft of the task. */
  readonly draft: string;
  /** Called with the text of a chosen issue at GitHub. */
  readonly onIssue: (prompt: string) => void;
}

/** The repository and the branch that a new task begins with. */
export function SourceBar({ draft, onIssue }: SourceBarProps): JSX.Element {
  const [dialog, setDialog] = useState<"github" | "registration" | null>(null);
  useEffect(() => {
    const reload = () => void reloadOffered();
    reload();
    // The person may return from their editor with other uncommitted files.
    addEventListener("focus", reload);
    return () => removeEventListener("focus", reload);
  }, []);
  const repository = chosen.value;
  useMirroring(repository?.state === "mirroring" ? offered.value : null, reloadOffered);
  const repositories = offered.value ?? [];
  const atGithub = chosenRepository.value;
  // Without a mirror, creating the session waits for the repository's server.
  const isWaiting = repository !== undefined && repository.state !== "ready" && messageOf(draft).sending.value !== null;
  const close = () => setDialog(null);
  const added = ({ id }: Repository) => {
    chooseRepository(id);
    close();
  };
  return (
    <>
      {repositories.length > 0 && (
        <select
          class="agent-choice"
          aria-label={text.repository}
          title={repository?.location}
          value={repository?.id ?? ""}
          onChange={({ currentTarget }) => chooseRepository(currentTarget.value || null)}
        >
          <option value="">{atGithub === null ? text.noRepository : text.kinds["github"]}</option>
          {repositories.map(({ id, name, location }) => (
            <option key={id} value={id}>
              {repositories.some((other) => other.name === name && other.id !== id) ? location : name}
            </option>
          ))}
        </select>
      )}
      {repository !== undefined && <Details key={repository.id} repository={repository} />}
      {repository === undefined && hasGithub.value && (
        <button type="button" class="agent-choice cut" title={text.repository} onClick={() => setDialog("github")}>
          {atGithub !== null ? repositoryName(atGithub) : repositories.length > 0 ? text.fromGithub : text.noRepository}
        </button>
      )}
      {offered.value !== null && repository === undefined && atGithub === null && may("integration:manage") && (
        <button type="button" class="quiet" onClick={() => setDialog("registration")}>
          {text.addRepository}
        </button>
      )}
      {isWaiting && (
        <p class="soft" role="status">
          {text.startingTask}
        </p>
      )}
      {sourceProblem.value !== null && choice.value.repositoryId !== null && (
        <p class="bad" role="alert">
          {sourceProblem}
        </p>
      )}
      {dialog === "github" && <GithubDialog onIssue={onIssue} onClose={close} />}
      {dialog === "registration" && <RegistrationDialog onDone={added} onClose={close} />}
    </>
  );
}

function Details({ repository }: { repository: Repository }): JSX.Element {
  const { id: repositoryId, state, defaultBranch, setupCommand } = repository;
  const { ref, includeUncommitted } = choice.value;
  const { value: branches } = useLoaded(
    async () => (state === "ready" ? all(rest.repositories.branches({ repositoryId, limit: PAGE })) : []),
    [state],
  );
  const names = new Set([
    ...(ref === undefined ? [] : [ref]),
    ...(branches ?? []).map(({ name }) => name).filter((name) => name !== defaultBranch),
  ]);
  return (
    <>
      <select
        class="agent-choice"
        aria-label={text.branch}
        value={ref ?? ""}
        onChange={({ currentTarget }) => choose({ ref: currentTarget.value || undefined })}
      >
        <option value="">{defaultBranch ?? text.defaultBranch}</option>
        {[...names].sort().map((name) => (
          <option key={name} value={name}>
            {name}
          </option>
        ))}
      </select>
      {uncommittedFiles.value > 0 && (
        <label class="check">
          <input
            type="checkbox"
            checked={includeUncommitted}
            onChange={({ currentTarget }) => choose({ includeUncommitted: currentTarget.checked })}
          />
          {text.includeUncommitted(uncommittedFiles.value)}
        </label>
      )}
      {setupCommand !== undefined && (
        <span class="soft cut setup" title={setupCommand}>
          {text.setup} <code>{setupCommand}</code>
        </span>
      )}
      <MirrorState repository={repository} />
    </>
  );
}
