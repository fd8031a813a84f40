import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { ArchivedSkill, Skill } from "../../../../generated/gateway/types.ts";
import { canonicalId, requirePermission } from "../../../core/request/authorize.ts";
import { storeActor } from "../../settings/config-caller.ts";
import { readSkill } from "../../skills/skill-tasks.ts";
import { TransferError } from "../transfer-error.ts";
import type { TransferRun } from "../transfer-services.ts";
import { type ArchivePart, extractor } from "./archive-part.ts";

const PAGE = 200;

export const skills: ArchivePart<"skills"> = {
  name: "skills",
  keyOf: ({ id }) => canonicalId(id),

  async export(context) {
    const { tenantId, call, tally } = context;
    const items: ArchivedSkill[] = [];
    for (const skill of await allSkills(context)) {
      const { id, name, enabled, createdBy, warnings } = skill;
      const item = { id, name, enabled, createdBy, ...(warnings === undefined ? {} : { warnings }) };
      if (await call("addFile", entryName(id), await context.skills.archiveOf(tenantId, skill))) items.push(item);
      else tally.fail("skills", { entry: entryName(id) }, `The files of the skill "${name}" are missing.`);
    }
    return items;
  },

  async importer(context) {
    const { tenantId, membership, authorOf, knownEntries } = context;
    const present = await allSkills(context);
    const names = new Set(present.map(({ name }) => name));
    const extract = extractor(context);
    const change = { tenantId, actor: storeActor(membership) };
    return async (item, { warn, wasBegun }) => {
      const id = canonicalId(item.id);
      knownEntries.push(entryName(id));
      requirePermission(membership, "skill:write");
      const enable = async () => {
        if (item.enabled && membership.may("skill:manage")) await context.skills.enable(change, id, {}, true);
      };
      if (present.some((skill) => skill.id === id)) return wasBegun ? enable : null;
      // A skill that was uploaded as a folder has no limit on its packed size.
      const content = await readSkill(tenantId, await extract(entryName(id), { maxBytes: 2 * LIMITS.skillUnpackedBytes }));
      const { name } = content.header;
      if (names.has(name)) throw new TransferError(`The tenant has another skill with the name "${name}".`);
      names.add(name);
      if (item.enabled && !membership.may("skill:manage")) warn(`The skill "${name}" stays disabled: enabling it requires skill:manage.`);
      for (const warning of content.header.warnings ?? []) warn(warning);
      // The files of an export are corrected already.
      const header = { ...(item.warnings === undefined ? {} : { warnings: item.warnings }), ...content.header };
      return () => context.skills.create(change, authorOf(item.createdBy), id, { ...content, header }).then(enable);
    };
  },
};

async function allSkills({ skills, configStore, tenantId }: TransferRun): Promise<Skill[]> {
  if (!(await configStore.mayHaveEntries())) return [];
  const found: Skill[] = [];
  let cursor: string | undefined;
  do {
    const { items, nextCursor } = await skills.list(tenantId, {}, PAGE, cursor);
    found.push(...items);
    cursor = nextCursor ?? undefined;
  } while (cursor !== undefined);
  return found;
}

function entryName(id: string): string {
  return `skills/${id}.zip`;
}
