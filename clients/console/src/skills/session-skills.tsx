import type { JSX } from "preact";
import { Dialog } from "../ui/dialog.tsx";
import { Failure } from "../ui/failure.tsx";
import { Skeleton } from "../ui/status.tsx";
import { SkillToggle } from "./skill-toggle.tsx";
import { useSkills } from "./use-skills.ts";

/** The skills that the agent of a session gets. */
export function SessionSkills({ sessionId, onClose }: { sessionId: string; onClose: () => void }): JSX.Element {
  const { value, problem, reload } = useSkills({ sessionId });
  return (
    <Dialog title="Skills of this session" class="large" onClose={onClose}>
      <p class="soft">Changes apply when the agent starts the next time.</p>
      <Failure message={problem} onRetry={reload} />
      {value === null && problem === null && <Skeleton lines={3} />}
      {value?.length === 0 && <p class="soft">There are no skills yet. Add them in the settings.</p>}
      {value !== null && value.length > 0 && (
        <div class="card rows">
          {value.map((skill) => (
            <div key={skill.id} class="setting">
              <div>
                <span>{skill.name}</span>
                <p class="soft" dir="auto">
                  {skill.description}
                </p>
              </div>
              <SkillToggle skill={skill} scope={{ sessionId }} onChanged={reload} />
            </div>
          ))}
        </div>
      )}
    </Dialog>
  );
}
