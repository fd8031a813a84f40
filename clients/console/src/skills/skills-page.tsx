import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Skill, SkillScope } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { announce } from "../page/announce.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { DropArea } from "../ui/drop-area.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { requested } from "../ui/requested.ts";
import { Select } from "../ui/select.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import { useProjects } from "../ui/use-lists.ts";
import { droppedForm, FolderButton } from "./folder-button.tsx";
import { SkillRow } from "./skill-row.tsx";
import { useSkills } from "./use-skills.ts";

/** The skills of the tenant, and where agents get them. */
export function SkillsPage(): JSX.Element {
  return <SettingsFrame>{identity.value !== null && may("skill:read") && <Skills />}</SettingsFrame>;
}

function Skills(): JSX.Element {
  const projects = useProjects();
  const [projectId, setProjectId] = useState("");
  return (
    <>
      {(projects.value ?? []).length > 0 && (
        <label class="skill-scope">
          Switch skills on for
          <Select value={projectId} choices={(projects.value ?? []).map(({ id, name }) => [id, name])} onChange={setProjectId}>
            <option value="">the whole tenant</option>
          </Select>
        </label>
      )}
      <SkillList key={projectId} scope={projectId === "" ? {} : { projectId }} />
    </>
  );
}

function SkillList({ scope }: { scope: SkillScope }): JSX.Element {
  const skills = useSkills(scope);
  const { task: deleted, show, close } = useDialog<Skill>();
  const { run, isBusy, problem } = useAction();
  const mayWrite = may("skill:write");
  const upload = (form: FormData | Promise<FormData>, replaced?: Skill) =>
    run(async () => {
      const body = await form;
      const { name, warnings = [] } = await requested(async () =>
        replaced === undefined
          ? (await rest.skills.create({ body })).body
          : (await rest.skills.replace({ skillId: replaced.id, body })).body,
      );
      announce(
        [
          replaced === undefined ? `${name} is added. Switch it on for your agents.` : `The files of ${name} are replaced.`,
          ...warnings,
        ].join(" "),
      );
      skills.reload();
    });
  return (
    <DropArea isEnabled={mayWrite} onDrop={(data) => upload(droppedForm(data))}>
      <ListSection
        title="Skills"
        description="Instructions that agents follow when a task needs them. Changes apply when an agent starts the next time."
        list={skills}
        empty="There are no skills yet. Drop the folder of a skill here, or a ZIP archive of it."
        searchLabel="Find a skill"
        matches={({ name, description }, search) => containsWords(`${name} ${description}`, search)}
        action={
          mayWrite && (
            <div class="list-actions" aria-busy={isBusy}>
              <FolderButton label="Upload a ZIP archive" isArchive onChosen={upload} />
              <FolderButton label="Upload a folder" variant="primary" onChosen={upload} />
            </div>
          )
        }
      >
        {(skill) => (
          <SkillRow
            key={skill.id}
            skill={skill}
            scope={scope}
            onChanged={skills.reload}
            onReplace={(form) => upload(form, skill)}
            onDelete={() => show(skill)}
          />
        )}
      </ListSection>
      <Problem class="padded" message={problem} />
      {deleted !== null && (
        <ConfirmDialog
          title={`Delete “${deleted.name}”?`}
          action="Delete"
          isDangerous
          onConfirm={async () => {
            await requested(() => rest.skills.delete({ skillId: deleted.id }));
            skills.reload();
          }}
          onClose={close}
        >
          <p>Agents no longer get it when they start the next time. This cannot be undone.</p>
        </ConfirmDialog>
      )}
    </DropArea>
  );
}
