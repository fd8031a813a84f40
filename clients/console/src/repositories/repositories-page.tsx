import type { JSX } from "preact";
import type { Repository } from "#sdk";
import { autoReviewText } from "../../../shared/review-terms.ts";
import { agentTitle } from "../gateway/agents.ts";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { RepositoryHosts } from "../hosts/repository-hosts.tsx";
import { open } from "../page/router.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { ListSection } from "../ui/list-section.tsx";
import { requested } from "../ui/requested.ts";
import { useDialog } from "../ui/use-dialog.ts";
import { useRepositories } from "../ui/use-lists.ts";
import { AutoReviewDialog } from "./auto-review-dialog.tsx";
import { MirrorState, useMirroring } from "./mirror-state.tsx";
import { RegistrationDialog } from "./registration-dialog.tsx";
import { SetupDialog } from "./setup-card.tsx";
import { chooseRepository } from "./source-choice.ts";

type Task =
  | { readonly name: "edit"; readonly repository?: Repository }
  | { readonly name: "setup" | "reviews" | "remove" | "withdraw"; readonly repository: Repository };

/** The registered repositories of the tenant. */
export function RepositoriesPage(): JSX.Element {
  const repositories = useRepositories();
  useMirroring(repositories.value, repositories.reload);
  const { task, show, close, done } = useDialog<Task>(repositories.reload);
  const remove = async (repositoryId: string) => {
    await requested(() => rest.repositories.delete({ repositoryId }));
    repositories.reload();
  };
  const withdraw = async (repositoryId: string) => {
    await requested(() => rest.repositories.update({ repositoryId, body: { ownLogin: null } }));
    repositories.reload();
  };
  return (
    <SettingsFrame>
      <ListSection
        title="Repositories"
        description="Each session gets its own clone and branch. Nothing that an agent does changes your folder."
        list={repositories}
        empty="No repositories yet."
        searchLabel="Find a repository"
        matches={({ name, location }, search) => containsWords(`${name} ${location}`, search)}
        action={
          may("integration:manage") && (
            <Button variant="primary" onClick={() => show({ name: "edit" })}>
              Add a repository
            </Button>
          )
        }
      >
        {(repository) => <Row key={repository.id} repository={repository} onTask={show} />}
      </ListSection>
      {task?.name === "edit" && <RegistrationDialog repository={task.repository} onDone={done} onClose={close} />}
      {task?.name === "setup" && <SetupDialog repository={task.repository} onDone={done} onClose={close} />}
      {task?.name === "reviews" && <AutoReviewDialog repository={task.repository} onDone={done} onClose={close} />}
      {task?.name === "withdraw" && (
        <ConfirmDialog title="Stop using your login?" action="Withdraw" onConfirm={() => withdraw(task.repository.id)} onClose={close}>
          <p>Pull requests of {task.repository.name} are no longer followed with it. The next one asks you again.</p>
        </ConfirmDialog>
      )}
      {task?.name === "remove" && (
        <ConfirmDialog
          title={`Remove ${task.repository.name}?`}
          action="Remove"
          isDangerous
          onConfirm={() => remove(task.repository.id)}
          onClose={close}
        >
          <p>Its folder or server is not changed. Its sessions keep their files, but can no longer fetch, push or deliver.</p>
        </ConfirmDialog>
      )}
      <RepositoryHosts />
    </SettingsFrame>
  );
}

function Row({ repository, onTask }: { repository: Repository; onTask: (task: Task) => void }): JSX.Element {
  const { id, name, location, defaultBranch, setupCommand, testCommand, autoReview } = repository;
  const begin = () => {
    chooseRepository(id);
    open({ page: "home" });
  };
  return (
    <div class="setting wraps">
      <div class="repository">
        <strong dir="auto">{name}</strong>
        <p class="soft">{[location, defaultBranch].filter(Boolean).join(" · ")}</p>
        {setupCommand !== undefined && (
          <p class="soft cut">
            Set-up <code>{setupCommand}</code>
          </p>
        )}
        {testCommand !== undefined && (
          <p class="soft cut">
            Tests <code>{testCommand}</code>
          </p>
        )}
        {autoReview !== undefined && <p class="soft">Automatic reviews {autoReviewText(autoReview, agentTitle(autoReview.agentType))}</p>}
        {repository.ownLogin !== undefined && (
          <p class="soft">
            Pull requests use your login {repository.ownLoginAccount} at {repository.ownLogin}
          </p>
        )}
        <MirrorState repository={repository} />
      </div>
      <p class="list-actions">
        {may("session:create") && (
          <Button size="small" aria-label={`New task in ${name}`} onClick={begin}>
            New task
          </Button>
        )}
        {may("integration:manage") && (
          <>
            {repository.ownLogin !== undefined && (
              <Button size="small" aria-label={`Withdraw login for ${name}`} onClick={() => onTask({ name: "withdraw", repository })}>
                Withdraw login
              </Button>
            )}
            <Button size="small" aria-label={`Set-up of ${name}`} onClick={() => onTask({ name: "setup", repository })}>
              Set-up
            </Button>
            <Button size="small" aria-label={`Reviews of ${name}`} onClick={() => onTask({ name: "reviews", repository })}>
              Reviews
            </Button>
            <Button size="small" aria-label={`Edit ${name}`} onClick={() => onTask({ name: "edit", repository })}>
              Edit
            </Button>
            <Button variant="danger" size="small" aria-label={`Remove ${name}`} onClick={() => onTask({ name: "remove", repository })}>
              Remove
            </Button>
          </>
        )}
      </p>
    </div>
  );
}
