import Folder from "lucide/dist/esm/icons/folder.mjs";
import GitBranch from "lucide/dist/esm/icons/git-branch.mjs";
import ShieldCheck from "lucide/dist/esm/icons/shield-check.mjs";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { Repository } from "#sdk";
import { visibleText } from "../content/visible-text.tsx";
import { may } from "../gateway/client.ts";
import { chosenRepository, hasGithub, repositoryName } from "../gateway/repositories.ts";
import { messageOf } from "../page/drafts.ts";
import { counted } from "../page/format.ts";
import { useRecovery, useWindowFocus } from "../page/reloading.ts";
import { Button } from "../ui/button.tsx";
import { ChipSelect } from "../ui/chip-select.tsx";
import { Drawing, Icon } from "../ui/icon.tsx";
import { lazy } from "../ui/lazy.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import { BranchPicker } from "./branch-picker.tsx";
import { MirrorState, useMirroring } from "./mirror-state.tsx";
import {
  choice,
  choose,
  chooseRepository,
  chosen,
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
  /** Name of the draft of the task. */
  readonly draft: string;
  /** Called with the text of a chosen issue at GitHub. */
  readonly onIssue: (prompt: string) => void;
}

/** The repository and the branch that a new task begins with. */
export function SourceBar({ draft, onIssue }: SourceBarProps): JSX.Element {
  const { task: dialog, show, close } = useDialog<"github" | "registration">();
  const reload = () => void reloadOffered();
  useEffect(reload, []);
  useWindowFocus(reload);
  useRecovery(sourceProblem.value !== null, reload);
  const repository = chosen.value;
  useMirroring(repository?.state === "mirroring" ? offered.value : null, reloadOffered);
  const repositories = offered.value ?? [];
  const atGithub = chosenRepository.value;
  // Without a mirror, creating the session waits for the repository's server.
  const isWaiting = repository !== undefined && repository.state !== "ready" && messageOf(draft).sending.value !== null;
  const none = atGithub === null ? "No repository" : "GitHub";
  const mayAdd = may("integration:manage");
  const added = ({ id }: Repository) => {
    chooseRepository(id);
    close();
  };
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
          {repository === undefined ? none : <strong class="cut">{repository.name}</strong>}
          {repository !== undefined && <span class="soft cut label">{repository.location}</span>}
        </ChipSelect>
      )}
      {repository !== undefined && <Details key={repository.id} repository={repository} />}
      {repository === undefined && hasGithub.value && (
        <Button variant="plain" class="agent-choice cut" title="Repository" onClick={() => show("github")}>
          {atGithub !== null ? repositoryName(atGithub) : repositories.length > 0 ? "Browse GitHub" : "No repository"}
        </Button>
      )}
      {offered.value !== null && repository === undefined && atGithub === null && mayAdd && (
        <Button variant="quiet" onClick={() => show("registration")}>
          <Icon name="plus" size={14} />
          Add a repository
        </Button>
      )}
      {offered.value?.length === 0 && !hasGithub.value && !mayAdd && <span class="soft">No repository</span>}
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
      {dialog === "github" && <GithubDialog onIssue={onIssue} onClose={close} />}
      {dialog === "registration" && <RegistrationDialog onDone={added} onClose={close} />}
    </>
  );
}

/** Shows where the agent of a new task works. */
export function WorkplaceNote({ isSandboxed }: { isSandboxed: boolean }): JSX.Element | null {
  const repository = chosen.value;
  if (repository === undefined && !isSandboxed) return null;
  const copy = repository === undefined ? "" : ", on its own copy and branch";
  return (
    <p class={`soft workplace ${isSandboxed ? "sandboxed" : ""}`}>
      <Drawing node={isSandboxed ? ShieldCheck : GitBranch} size={15} />
      {isSandboxed
        ? `The agent works in a sandbox${copy}.${repository?.kind === "folder" ? " Your folder stays as it is." : ""}`
        : "The agent works on its own copy and branch."}
    </p>
  );
}

function Details({ repository }: { repository: Repository }): JSX.Element {
  const { setupCommand, uncommittedPaths = [] } = repository;
  const { includeUncommitted } = choice.value;
  const named = visibleText(someFilesNote(uncommittedPaths.slice(0, MAX_NAMED), uncommittedFiles.value));
  return (
    <>
      <BranchPicker repository={repository} />
      {uncommittedFiles.value > 0 && (
        <label class="check" title={uncommittedPaths.join("\n")}>
          <input
            type="checkbox"
            checked={includeUncommitted}
            onChange={({ currentTarget }) => choose({ includeUncommitted: currentTarget.checked })}
          />
          Include my {counted(uncommittedFiles.value, "uncommitted file")}
        </label>
      )}
      {setupCommand !== undefined && (
        <span class="soft cut setup" title={setupCommand}>
          <Icon name="tool" size={14} /> Set-up <code>{setupCommand}</code>
        </span>
      )}
      {includeUncommitted && uncommittedFiles.value > 0 && <p class="soft">{named}</p>}
      {offersUpstream.value && repository.state === "ready" && <UpstreamNote key={repository.defaultBranch} repositoryId={repository.id} />}
      <MirrorState repository={repository} />
    </>
  );
}

/** Names the first of all uncommitted files that the agent gets. */
function someFilesNote(paths: readonly string[], all: number): string {
  return `The agent gets ${paths.join(", ")}${all > paths.length ? ` and ${all - paths.length} more` : ""}. You choose later whether to commit them.`;
}
