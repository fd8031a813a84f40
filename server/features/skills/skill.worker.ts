import { serveTasks } from "../../core/threads/serve-tasks.ts";
import { pack, unpack } from "./archive.ts";
import { skillFiles } from "./skill-files.ts";
import { type SkillTasks, withBuffer } from "./skill-tasks.ts";
import { uploadedSkill } from "./uploaded-skill.ts";

serveTasks<SkillTasks>({
  read: async (source) => (typeof source === "string" ? skillFiles(await unpack(source)) : uploadedSkill(source)),
  pack: ({ folder, files, target }) => pack(folder, files.map(withBuffer), target),
});
