import type { AgentCatalogue } from "../../agents/catalogue.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { readPlacedSkills } from "../../files/workspace/placed-skills.ts";
import type { LaunchSettingsSource } from "../../sessions/agent/launch-settings.ts";
import { SKILL_FILE } from "./file-rules.ts";
import { placeSkills } from "./placement.ts";
import type { SkillsService } from "./skills-service.ts";

export interface SkillsProvisionOptions extends Pick<ModuleContext, "logger"> {
  readonly skills: Pick<SkillsService, "enabledIn" | "archiveOf">;
  readonly layout: Layout;
  readonly catalogue: Pick<AgentCatalogue, "skillsFolder">;
}

/**
 * Creates the source that places the enabled skills of a session in its workspace, and describes them to agents that do not look for them.
 * If it fails, the agent starts with the skills that it had before.
 */
export function skillsProvision({ skills, layout, catalogue, logger }: SkillsProvisionOptions): LaunchSettingsSource {
  return async ({ tenantId, session, isTerminal, tenantCatalogue }, { supportFolder }) => {
    if (isTerminal) return {};
    const { id: sessionId, agentType, projectId } = session;
    const { path, isRead } = (tenantCatalogue ?? catalogue).skillsFolder(agentType);
    const sessionLog = logger.child({ tenantId, sessionId });
    let known: readonly { name: string; description: string; folder: string }[];
    try {
      const enabled = await skills.enabledIn(tenantId, { sessionId, ...(projectId === null ? {} : { projectId }) });
      // Fetch all archives first, so that an outage removes no skill.
      for (const skill of enabled) await skills.archiveOf(tenantId, skill);
      await placeSkills(enabled, { layout, tenantId, sessionId, folder: path, logger: sessionLog });
      known = enabled.map(({ name, description }) => ({ name, description, folder: `${path}/${name}` }));
    } catch (error) {
      sessionLog.warn({ error }, "failed to update the skills of a session");
      known = await readPlacedSkills(layout, sessionId);
    }
    // In a user's project nothing is placed, so the agent cannot find the skills by itself.
    if (supportFolder !== undefined) {
      return { instructions: instructionsFor(known.map((skill) => ({ ...skill, folder: `${supportFolder}/${skill.folder}` }))) };
    }
    return isRead ? {} : { instructions: instructionsFor(known) };
  };
}

/** Returns the text that describes skills to an agent; empty if there are none. */
function instructionsFor(skills: readonly { name: string; description: string; folder: string }[]): string {
  if (skills.length === 0) return "";
  const lines = skills.map(({ name, description, folder }) => `- ${name} (${folder}/${SKILL_FILE}): ${description.replace(/\s+/g, " ")}`);
  const opening =
    "You have skills: instructions for certain tasks, in files of your working directory. When a task matches the description of a skill, " +
    "read its file first, and follow it. Paths in it are relative to its folder.";
  return [opening, "", ...lines].join("\n");
}
