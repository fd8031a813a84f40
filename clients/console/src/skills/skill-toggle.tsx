import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Skill, SkillScope } from "#sdk";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { Toggle } from "../ui/toggle.tsx";

const INHERITED_FROM = { tenant: "as in the whole tenant", project: "as in the project", session: "" };

interface SkillToggleProps {
  readonly skill: Skill;
  /** Session or project for which the skill is switched; the tenant if there is none. */
  readonly scope: SkillScope;
  readonly onChanged: () => void;
}

/** Switches a skill on and off for a scope. Its own setting can be undone, so that the wider one applies again. */
export function SkillToggle({ skill, scope, onChanged }: SkillToggleProps): JSX.Element {
  const { run, isBusy, problem } = useAction();
  const own = scope.sessionId !== undefined ? "session" : scope.projectId !== undefined ? "project" : "tenant";
  const isOwn = own !== "tenant" && skill.enabledBy === own;
  const mayChange = may("skill:write") && may(own === "tenant" ? "skill:manage" : `${own}:write`);
  // Shown until the list has the change.
  const [chosen, setChosen] = useState<boolean | null>(null);
  useEffect(() => setChosen(null), [skill]);
  const change = (action: "enable" | "disable" | "reset") =>
    run(async () => {
      if (action !== "reset") setChosen(action === "enable");
      await requested(() => rest.skills[action]({ skillId: skill.id, body: scope })).catch((error: unknown) => {
        setChosen(null);
        throw error;
      });
      onChanged();
    });
  return (
    <div class="skill-toggle">
      {own !== "tenant" && <span class="soft">{isOwn ? "set here" : INHERITED_FROM[skill.enabledBy]}</span>}
      {isOwn && mayChange && (
        <Button size="small" aria-label={`Undo the setting for ${skill.name}`} disabled={isBusy} onClick={() => change("reset")}>
          Undo
        </Button>
      )}
      <Toggle
        label={`Use ${skill.name}`}
        isOn={chosen ?? skill.enabled}
        isDisabled={!mayChange}
        onChange={(isOn) => change(isOn ? "enable" : "disable")}
      />
      <Problem message={problem} />
    </div>
  );
}
