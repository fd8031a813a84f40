import type { Skill, SkillScope } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { type Listed, PAGE, useListed } from "../ui/use-lists.ts";

/** Returns the skills of the tenant as a project or session sees them. */
export function useSkills(scope: SkillScope): Listed<Skill> {
  return useListed(() => Array.fromAsync(rest.skills.list({ ...scope, limit: PAGE })));
}
