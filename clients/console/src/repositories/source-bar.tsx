import Folder from "lucide/dist/esm/icons/folder.mjs";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { Repository } from "#sdk";
import { visibleText } from "../content/visible-text.tsx";
import { may } from "../gateway/client.ts";
import { chosenRepository, hasGithub, repositoryName } from "../gateway/repositories.ts";
import { messageOf } from "../page/drafts.ts";
import { counted } from "../page/format.ts";
import { useRecovery, useWindowFocus } from "../page/reloading.ts";
import { hasLoaded } from "../shell/features-in-use.ts";
import { Button } from "../ui/button.tsx";
import { ChipSelect } from "../ui/chip-select.tsx";
import { Drawing, Icon } from "../ui/icon.tsx";
import { lazy } from "../ui/lazy.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import { BranchPicker } from "./branch-picker.tsx";
import { MirrorState, useMirroring } from "./mirror-state.tsx";
import {
  choice,
  choose,
  chooseRepository,
  chosen,
  isLoadingSources,
  offered,
  offersUpstream,
  reloadOffered,
  sourceProblem,
  uncommittedFiles,
} from "./source-choice.ts";
import { UpstreamNote } from "./upstream-note.tsx";

export { sourceOfTask } from "./source-choice.ts";

const GithubDialog = lazy(async () => (await import("./github-dialog.tsx")).GithubDialog, true);
const RegistrationDialog = lazy(async () => (await import("./registration-dialog.tsx")).RegistrationDialog, true);

/** Maximum number of uncommitted files that are named below the choice. */
const MAX_NAMED = 10;

interface SourceBarProps {
  /** Called with the text of a chosen issue at GitHub. */
  readonly onIssue: (prompt: string) => void;
}

/** The repository and the branch that a new task begins with. */
export function SourceBar({ onIssue }: SourceBarProps): JSX.Element {
  const { task: dialog, show, close } = useDialog<"github" | "registration">();
  const reload = () => void reloadOffered();
  useEffect(reload, []);
  useWindowFocus(reload);
  useRecovery(sourceProblem.value !== null, reload);
  const repository = chosen.value;
  useMirroring(repository?.state === "mirroring" ? offered.value : null, reloadOffered);
  const repositories = offered.value ?? [];
  const atGithub = chosenRepository.value;
  const none = atGithub === null ? "No repository" : "GitHub";
  const mayAdd = may("integration:manage");
  const added = ({ id }: Repository) => {
    chooseRepository(id);
    close();
  };
  if (isLoadingSources.value || !hasLoaded.value) return <Skeleton />;
  return (
    <>
      {repositories.length > 0 && (
        <ChipSelect
          label="Repository"
          title={repository?.location}
          value={repository?.id ?? ""}
          choices={[
            ["", none],
            ...repositories.map(
              ({ id, name, location }) =>
                [id, repositories.some((other) => other.name === name && other.id !== id) ? location : name] as const,
            ),
          ]}
          onChange={(id) => chooseRepository(id || null)}
        >
          {repository === undefined || repository.kind === "folder" ? <Drawing node={Folder} size={15} /> : <Icon name="fetch" size={15} />}
          <span class="cut">{repository?.name ?? none}</span>
        </ChipSelect>
      )}
      {repository !== undefined && <BranchPicker key={repository.id} repository={repository} />}
      {repository === undefined && hasGithub.value && (
        <Button variant="plain" class="choice-chip" title="Repository" onClick={() => show("github")}>
          <span class="cut">
            {atGithub !== null ? repositoryName(atGithub) : repositories.length > 0 ? "Browse GitHub" : "No repository"}
          </span>
        </Button>
      )}
      {offered.value !== null && repository === undefined && atGithub === null && mayAdd && (
        <Button variant="plain" class="choice-chip" onClick={() => show("registration")}>
          <Icon name="plus" size={14} />
          <span class="cut">Add a repository</span>
        </Button>
      )}
      {offered.value?.length === 0 && !hasGithub.value && !mayAdd && <span class="soft">No repository</span>}
      {dialog === "github" && <GithubDialog onIssue={onIssue} onClose={close} />}
      {dialog === "registration" && <RegistrationDialog onDone={added} onClose={close} />}
    </>
  );
}

/** The choice of uncommitted files for a new task, the place where its agent works, and its set-up command. */
export function SourceOptions({ isSandboxed }: { isSandboxed: boolean }): JSX.Element {
  const repository = chosen.value;
  const places = [isSandboxed && "in a sandbox", (repository ?? chosenRepository.value) && "on its own copy and branch"].filter(Boolean);
  return (
    <>
      {uncommittedFiles.value > 0 && (
        <label class="check" title={repository?.uncommittedPaths?.join("\n")}>
          <input
            type="checkbox"
            checked={choice.value.includeUncommitted}
            onChange={({ currentTarget }) => choose({ includeUncommitted: currentTarget.checked })}
          />
          Include my {counted(uncommittedFiles.value, "uncommitted file")}
        </label>
      )}
      {places.length > 0 && (
        <p class="soft">
          The agent works {places.join(", ")}. {isSandboxed && repository?.kind === "folder" && "Your folder stays as it is."}
        </p>
      )}
      {repository?.setupCommand !== undefined && (
        <p class="soft">
          Set-up: <code>{repository.setupCommand}</code>
        </p>
      )}
    </>
  );
}

/** Notices about the files that a new task begins with. @param draft name of the draft of the task */
export function SourceNotes({ draft }: { draft: string }): JSX.Element {
  const repository = chosen.value;
  const named = visibleText(someFilesNote(repository?.uncommittedPaths?.slice(0, MAX_NAMED) ?? [], uncommittedFiles.value));
  // Without a mirror, creating the session waits for the repository's server.
  const isWaiting = repository !== undefined && repository.state !== "ready" && messageOf(draft).sending.value !== null;
  return (
    <>
      {choice.value.includeUncommitted && uncommittedFiles.value > 0 && <p class="soft">{named}</p>}
      {repository !== undefined && <MirrorState repository={repository} />}
      {isWaiting && (
        <p class="soft" role="status">
          Starting the task…
        </p>
      )}
      {sourceProblem.value !== null && choice.value.repositoryId !== null && (
        <p class="bad" role="alert">
          {sourceProblem}
        </p>
      )}
      {offersUpstream.value && repository?.state === "ready" && (
        <UpstreamNote key={`${repository.id} ${repository.defaultBranch}`} repositoryId={repository.id} />
      )}
    </>
  );
}

/** Names the first of all uncommitted files that the agent gets. */
function someFilesNote(paths: readonly string[], all: number): string {
  return `The agent gets ${paths.join(", ")}${all > paths.length ? ` and ${all - paths.length} more` : ""}. You choose later whether to commit them.`;
}
