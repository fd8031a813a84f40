import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Repository } from "#sdk";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { open } from "../page/router.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { repositoriesText as text } from "../texts/repositories.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { ListSection } from "../ui/list-section.tsx";
import { requested } from "../ui/requested.ts";
import { useRepositories } from "../ui/use-lists.ts";
import { MirrorState } from "./mirror-state.tsx";
import { RegistrationDialog } from "./registration-dialog.tsx";
import { chooseRepository } from "./source-choice.ts";
import { useMirroring } from "./use-mirroring.ts";

type Task = { readonly name: "edit"; readonly repository?: Repository } | { readonly name: "remove"; readonly repository: Repository };

/** The registered repositories of the tenant. */
export function RepositoriesPage(): JSX.Element {
  const repositories = useRepositories();
  useMirroring(repositories.value, repositories.reload);
  const [task, setTask] = useState<Task | null>(null);
  const close = () => setTask(null);
  const done = () => {
    close();
    repositories.reload();
  };
  const remove = async (repositoryId: string) => {
    await requested(() => rest.repositories.delete({ repositoryId }));
    repositories.reload();
  };
  return (
    <SettingsFrame>
      <ListSection
        title={text.repositories}
        description={text.repositoriesWhy}
        list={repositories}
        empty={text.noRepositories}
        searchLabel={text.findRepository}
        matches={({ name, location }, search) => containsWords(`${name} ${location}`, search)}
        action={
          may("integration:manage") && (
            <button type="button" class="button primary" onClick={() => setTask({ name: "edit" })}>
              {text.addRepository}
            </button>
          )
        }
      >
        {(repository) => <Row key={repository.id} repository={repository} onTask={setTask} />}
      </ListSection>
      {task?.name === "edit" && <RegistrationDialog repository={task.repository} onDone={done} onClose={close} />}
      {task?.name === "remove" && (
        <ConfirmDialog
          title={text.removeTitle(task.repository.name)}
          action={text.remove}
          cancel={text.cancel}
          isDangerous
          onConfirm={() => remove(task.repository.id)}
          onClose={close}
        >
          <p>{text.removeEffects}</p>
        </ConfirmDialog>
      )}
    </SettingsFrame>
  );
}

function Row({ repository, onTask }: { repository: Repository; onTask: (task: Task) => void }): JSX.Element {
  const { id, name, location, defaultBranch, setupCommand, testCommand } = repository;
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
            {text.setup} <code>{setupCommand}</code>
          </p>
        )}
        {testCommand !== undefined && (
          <p class="soft cut">
            {text.tests} <code>{testCommand}</code>
          </p>
        )}
        <MirrorState repository={repository} />
      </div>
      <p class="list-actions">
        {may("session:create") && (
          <button type="button" class="button small" aria-label={text.newTaskIn(name)} onClick={begin}>
            {text.newTask}
          </button>
        )}
        {may("integration:manage") && (
          <>
            <button
              type="button"
              class="button small"
              aria-label={text.editRepository(name)}
              onClick={() => onTask({ name: "edit", repository })}
            >
              {text.edit}
            </button>
            <button
              type="button"
              class="button small danger"
              aria-label={text.removeRepository(name)}
              onClick={() => onTask({ name: "remove", repository })}
            >
              {text.remove}
            </button>
          </>
        )}
      </p>
    </div>
  );
}
