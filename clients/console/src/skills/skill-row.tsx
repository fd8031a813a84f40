import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Skill, SkillScope } from "#sdk";
import { Markdown } from "../content/markdown/markdown.tsx";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { counted } from "../page/format.ts";
import { saveFile } from "../page/save-file.ts";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { FolderButton } from "./folder-button.tsx";
import { SkillToggle } from "./skill-toggle.tsx";

interface SkillRowProps {
  readonly skill: Skill;
  readonly scope: SkillScope;
  readonly onChanged: () => void;
  readonly onReplace: (form: FormData) => void;
  readonly onDelete: () => void;
}

/** A skill; opened, it shows its instructions and files. */
export function SkillRow({ skill, scope, onChanged, onReplace, onDelete }: SkillRowProps): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  return (
    <div class="setting">
      <details class="access-details" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>
          <span>{skill.name}</span>
          <span class="soft facts" dir="auto">
            {skill.description}
          </span>
          {skill.warnings?.map((warning) => (
            <span key={warning} class="facts">
              <strong>Warning:</strong> {warning}
            </span>
          ))}
        </summary>
        {isOpen && <SkillDetails key={skill.hash} skill={skill} />}
        {isOpen && (
          <p class="actions">
            <DownloadButton skill={skill} />
            {may("skill:write") && <FolderButton label="Replace the files" size="small" onChosen={onReplace} />}
            {may("skill:manage") && (
              <Button variant="danger" size="small" onClick={onDelete}>
                Delete
              </Button>
            )}
          </p>
        )}
      </details>
      <SkillToggle skill={skill} scope={scope} onChanged={onChanged} />
    </div>
  );
}

/** The instructions of a skill without their header, whose texts stand above, and the names of its files. */
function SkillDetails({ skill }: { skill: Skill }): JSX.Element {
  const { value, problem, reload } = useLoaded(async () => (await rest.skills.read({ skillId: skill.id })).body, []);
  if (problem !== null) return <Failure message={problem} onRetry={reload} />;
  if (value === null) return <Skeleton lines={4} />;
  return (
    <>
      {value.compatibility !== "" && (
        <p class="soft" dir="auto">
          {value.compatibility}
        </p>
      )}
      <h3>Instructions</h3>
      <div class="skill-text">
        <Markdown text={value.text.replace(/^---\n[\s\S]*?\n---\s*/, "")} />
      </div>
      <h3>{counted(value.files.length, "file")}</h3>
      <ul class="names">
        {value.files.map(({ path }) => (
          <li key={path}>{path}</li>
        ))}
      </ul>
    </>
  );
}

function DownloadButton({ skill: { id: skillId, name } }: { skill: Skill }): JSX.Element {
  const { run, isBusy, problem } = useAction();
  const save = async () => saveFile(await (await rest.skills.content({ skillId })).body.blob(), `${name}.zip`);
  return (
    <>
      <Button size="small" disabled={isBusy} onClick={() => run(save)}>
        Download
      </Button>
      <Problem message={problem} />
    </>
  );
}
