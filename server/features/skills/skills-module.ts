import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { Settings } from "../settings/settings-module.ts";
import { SkillsOperations } from "./skills-operations.ts";
import { skillsProvision } from "./skills-provision.ts";
import { SkillsService } from "./skills-service.ts";

interface Needs {
  readonly parts: SessionParts;
  readonly settings: Settings;
}

export function skillsModule({ storage: { layout }, gateways, log, now }: ModuleContext, needs: Needs) {
  const { records, catalogues, provisions } = needs.parts;
  const { configStore, hasProject } = needs.settings;
  const skills = new SkillsService({ store: configStore, changes: gateways.queue("skills"), layout, log, now });
  provisions.add(skillsProvision({ skills, layout, folderOf: (agentType) => catalogues.operator.skillsFolder(agentType), log }));
  return {
    skills,
    operations: { skills: new SkillsOperations({ skills, sessions: records, hasProject }) },
    sweep: (tenantIds) => skills.sweepAll(tenantIds),
  } satisfies Module & { skills: SkillsService };
}
