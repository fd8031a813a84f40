import type { JSX } from "preact";
import type { Project } from "#sdk";
import { agentTitle } from "../gateway/agents.ts";
import { may } from "../gateway/client.ts";
import { chosenProject } from "../gateway/repositories.ts";
import { rest } from "../gateway/rest.ts";
import { prefer } from "../page/preferences.ts";
import { open } from "../page/router.ts";
import { choose, chooseRepository } from "../repositories/source-choice.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { ListSection } from "../ui/list-section.tsx";
import { requested } from "../ui/requested.ts";
import { useDialog } from "../ui/use-dialog.ts";
import { useProjects, useRepositories } from "../ui/use-lists.ts";
import { ProjectDialog } from "./project-dialog.tsx";

type Task = { readonly name: "edit"; readonly project?: Project } | { readonly name: "delete"; readonly project: Project };

/** The projects of the tenant, and what their new sessions begin with. */
export function ProjectsPage(): JSX.Element {
  const projects = useProjects();
  const repositories = useRepositories();
  const { task, show, close, done } = useDialog<Task>(() => {
    projects.reload();
    // Saving a project can register its repository.
    repositories.reload();
  });
  const remove = async (projectId: string) => {
    await requested(() => rest.projects.delete({ projectId }));
    projects.reload();
  };
  return (
    <SettingsFrame>
      <ListSection
        title="Projects"
        description="A project groups sessions, and gives new ones their agent and repository."
        list={projects}
        empty="No projects yet."
        searchLabel="Find a project"
        matches={({ name, description }, search) => containsWords(`${name} ${description}`, search)}
        action={
          may("project:write") && (
            <Button variant="primary" onClick={() => show({ name: "edit" })}>
              Create a project
            </Button>
          )
        }
      >
        {(project) => (
          <ProjectRow
            key={project.id}
            project={project}
            sourceName={repositories.value?.find(({ id }) => id === project.source?.repositoryId)?.name}
            onEdit={() => show({ name: "edit", project })}
            onDelete={() => show({ name: "delete", project })}
          />
        )}
      </ListSection>
      {task?.name === "edit" && <ProjectDialog project={task.project} onDone={done} onClose={close} />}
      {task?.name === "delete" && (
        <ConfirmDialog
          title={`Delete ${task.project.name}?`}
          action="Delete"
          isDangerous
          onConfirm={() => remove(task.project.id)}
          onClose={close}
        >
          <p>Its sessions stay. Its settings are deleted.</p>
        </ConfirmDialog>
      )}
    </SettingsFrame>
  );
}

/** Opens the field for a new task, with the defaults of a project. */
function beginIn(project: Project): void {
  const { agentType, source } = project;
  chosenProject.value = project;
  chooseRepository(source?.repositoryId ?? null, source?.ref);
  if (source !== undefined) choose({ includeUncommitted: source.includeUncommitted === true });
  if (agentType !== undefined) prefer({ agent: agentType });
  open({ page: "home" });
}

interface ProjectRowProps {
  readonly project: Project;
  /** Name of its registered repository. */
  readonly sourceName: string | undefined;
  readonly onEdit: () => void;
  readonly onDelete: () => void;
}

function ProjectRow({ project, sourceName, onEdit, onDelete }: ProjectRowProps): JSX.Element {
  const { name, description, agentType, source } = project;
  const place = sourceName && [sourceName, source?.ref ?? []].flat().join("@");
  const defaults = [agentType === undefined ? [] : agentTitle(agentType), place ?? []].flat();
  return (
    <div class="setting">
      <div class="project">
        <strong dir="auto">{name}</strong>
        {description !== "" && (
          <p class="soft" dir="auto">
            {description}
          </p>
        )}
        <p class="soft">{defaults.length === 0 ? "New sessions begin without a repository, with any agent." : defaults.join(" · ")}</p>
      </div>
      <p class="actions">
        {may("session:create") && (
          <Button size="small" aria-label={`New task in ${name}`} onClick={() => beginIn(project)}>
            New task
          </Button>
        )}
        {may("project:write") && (
          <Button size="small" aria-label={`Edit ${name}`} onClick={onEdit}>
            Edit
          </Button>
        )}
        {may("project:manage") && (
          <Button variant="danger" size="small" aria-label={`Delete ${name}`} onClick={onDelete}>
            Delete
          </Button>
        )}
      </p>
    </div>
  );
}
