import { tmpdir } from "node:os";
import { join } from "node:path";
import { runIsolated } from "../whole/isolated.ts";
import { createProject } from "../whole/project.ts";

await runIsolated("claude-code", async () => {
  const project = join(tmpdir(), "project");
  await createProject(project);
  return project;
});
