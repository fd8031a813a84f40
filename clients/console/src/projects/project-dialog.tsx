import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Project, RepositoryReference } from "#sdk";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { SettingFields, settingsIn } from "../composer/setting-fields.tsx";
import { agents } from "../gateway/agents.ts";
import { rest } from "../gateway/rest.ts";
import { ifUnchanged } from "../gateway/unchanged.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Choice } from "../ui/fields.tsx";
import { Field, Form } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { SelectField } from "../ui/select-field.tsx";
import { useRepositories } from "../ui/use-lists.ts";

interface ProjectDialogProps {
  /** The project to change; undefined to create one. */
  readonly project: Project | undefined;
  readonly onDone: () => void;
  readonly onClose: () => void;
}

/** Creates a project, or changes it with what its new sessions begin with. */
export function ProjectDialog({ project, onDone, onClose }: ProjectDialogProps): JSX.Element {
  const [agentType, setAgentType] = useState(project?.agentType ?? "");
  const [repositoryId, setRepositoryId] = useState(project?.source?.repositoryId ?? "");
  const registered = (useRepositories().value ?? []).map(({ id, name }) => [id, name] as const);
  // The settings of one agent do not fit another.
  const kept = agentType === (project?.agentType ?? "") ? project?.settings : undefined;
  const submit = async ({ name = "", description = "", agent = "", repository = "", ...fields }: Readonly<Record<string, string>>) => {
    const settings = agent === "" ? (kept ?? null) : settingsIn(fields);
    const reference = referenceIn(repository);
    const source = repositoryId === "" ? null : repositoryId === project?.source?.repositoryId ? project.source : { repositoryId };
    const about = { name, description };
    await requested(async () => {
      if (project === undefined) {
        const defaults = { ...(agent === "" ? {} : { agentType: agent }), ...(reference === null ? {} : { repository: reference }) };
        await rest.projects.create({
          body: { ...about, ...defaults, ...(source === null ? {} : { source }), ...(settings === null ? {} : { settings }) },
        });
      } else {
        const [projectId, body] = [project.id, { ...about, agentType: agent || null, repository: reference, source, settings }];
        await rest.projects.update({ projectId, body, ...(await ifUnchanged(project, rest.projects.read({ projectId }), body)) });
      }
    });
    onDone();
  };
  const offered = (agents.value ?? []).map((agent) => [agent.agentType, agent.title] as const);
  return (
    <Dialog title={project?.name ?? "Create a project"} isForm onClose={onClose}>
      <Form action={project === undefined ? "Create a project" : "Save"} onSubmit={submit}>
        <Field label="Name" name="name" maxLength={SCALARS.ProjectName.maxLength} defaultValue={project?.name} autoComplete="off" />
        <Field
          label="Description (optional)"
          name="description"
          maxLength={2000}
          required={false}
          defaultValue={project?.description}
          autoComplete="off"
        />
        <SelectField
          label="Agent of new sessions"
          name="agent"
          value={agentType}
          choices={[["", "Any"], ...offered]}
          onChange={setAgentType}
        />
        {agentType !== "" && <SettingFields key={agentType} agentType={agentType} values={kept} hasNote />}
        {(registered.length > 0 || project?.source !== undefined) && (
          <Choice label="Registered repository" value={repositoryId} choices={[["", "None"], ...registered]} onChange={setRepositoryId} />
        )}
        {repositoryId === "" && (
          <Field
            label="Repository of new sessions (optional)"
            hint="Name a repository at GitHub, for example acme/website or acme/website@main."
            name="repository"
            pattern="[^\s\/]+\/[^\s\/@]+(@\S+)?"
            required={false}
            autoComplete="off"
            autoCapitalize="none"
          />
        )}
      </Form>
    </Dialog>
  );
}

/** Reads a repository as people write it; null if there is none. */
function referenceIn(written: string): RepositoryReference | null {
  const [, owner = "", name = "", ref] = /^([^/]+)\/([^@]+)(?:@(.+))?$/.exec(written.trim()) ?? [];
  if (owner === "") return null;
  return { owner, name, ...(ref === undefined ? {} : { ref }) };
}
