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

export function skillsModule({ storage: { layout, files }, gateways, logger, now }: ModuleContext, needs: Needs) {
  const { records, catalogues, launchSettings } = needs.parts;
  const { settings } = needs;
  const skills = new SkillsService({
    store: settings.configStore,
    changes: gateways.queue("skills"),
    layout,
    files,
    gateways,
    logger,
    now,
  });
  launchSettings.add(skillsProvision({ skills, layout, catalogue: catalogues.operator, logger }));
  return {
    skills,
    operations: { skills: new SkillsOperations({ skills, sessions: records, settings }) },
    sweep: (tenantIds) => skills.sweepAll(tenantIds),
    sweepFolder: (tenantIds) => skills.sweepCopies(tenantIds),
  } satisfies Module & { skills: SkillsService };
}
