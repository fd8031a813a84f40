import { serveTasks } from "../../core/threads/serve-tasks.ts";
import { pack, unpack } from "./archive.ts";
import { type RawFile, skillFiles } from "./skill-files.ts";
import { type SkillTasks, withBuffer } from "./skill-tasks.ts";
import { uploadedSkill } from "./uploaded-skill.ts";

serveTasks<SkillTasks>({
  read: async (source) => {
    const { header, files } = typeof source === "string" ? skillFiles(await unpack(source)) : await uploadedSkill(source);
    return { header, files: files.map(inSharedMemory) };
  },
  pack: ({ folder, files, target }) => pack(folder, files.map(withBuffer), target),
});

/** Moves the content of a file to memory that the main thread can receive and pass on without copying it. */
function inSharedMemory(file: RawFile): RawFile {
  const content = Buffer.from(new SharedArrayBuffer(file.content.length));
  content.set(file.content);
  return { ...file, content };
}
