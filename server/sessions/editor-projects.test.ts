import { existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, statSync, symlinkSync } from "node:fs";
import { homedir, hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { AgentCatalogue } from "../agents/catalogue.ts";
import { NO_LAUNCH_SETTINGS } from "../agents/runtime/agent-runtime.ts";
import { testCatalogues } from "../agents/testing/test-catalogues.ts";
import { Layout } from "../core/storage/data-folder/layout.ts";
import { EditorProjects } from "./editor-projects.ts";
import { newRecord } from "./session-record.ts";

const BOOT_ID = "/proc/sys/kernel/random/boot_id";

function idOf(path: string): string {
  const { dev, ino } = statSync(path, { bigint: true });
  return `${existsSync(BOOT_ID) ? readFileSync(BOOT_ID, "utf8").trim() : hostname()}:${dev}:${ino}`;
}

function setUp() {
  const root = realpathSync(mkdtempSync(join(tmpdir(), "projects-")));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const [project, data] = [join(root, "project"), join(root, "data")];
  for (const folder of [project, join(data, "sessions")]) mkdirSync(folder, { recursive: true });
  const projects = new EditorProjects({
    layout: new Layout(data),
    catalogues: testCatalogues(new AgentCatalogue({ claude: { runtime: "acp", command: "claude-agent-acp" } })),
    isPermitted: async (tenantId) => tenantId === "acme",
    hiddenPaths: async () => [data],
  });
  return { root, project, data, projects };
}

test("an agent program works in the real folder behind the editor's path", async () => {
  const { root, project, projects } = setUp();
  symlinkSync(project, join(root, "link"));
  expect(await projects.decide("acme", "claude", join(root, "link"), idOf(project))).toEqual({ folder: project, notice: null });
  expect(await projects.decide("acme", "echo", project, idOf(project))).toEqual({ folder: null, notice: null });
});

test("the editor is told why the agent cannot work in a folder", async () => {
  const { root, project, data, projects } = setUp();
  const sessions = join(data, "sessions");
  for (const [tenantId, cwd, folderId, reason] of [
    ["acme", project, undefined, "diminuendo acp"],
    ["acme", project, `other-${idOf(project)}`, "another machine"],
    ["acme", project, idOf(root), "another machine"],
    ["other", project, idOf(project), "REPOSITORY_ROOTS"],
    ["acme", homedir(), idOf(homedir()), "home folder"],
    ["acme", root, idOf(root), "DATA_DIR"],
    ["acme", sessions, idOf(sessions), "DATA_DIR"],
  ] as const) {
    expect(await projects.decide(tenantId, "claude", cwd, folderId)).toEqual({ folder: null, notice: expect.stringContaining(reason) });
  }
});

test("an agent does not start in a project that is no longer permitted, or is gone", async () => {
  const { project, projects } = setUp();
  const about = { agentType: "claude", name: "", projectId: null, metadata: {}, createdBy: "ada" };
  const session = newRecord("id", { ...about, cwd: project, inPlaceFolder: project }, 0);
  const starting = { session, workspace: project, filesPlaced: async () => undefined, signal: new AbortController().signal };
  const start = (tenantId: string) => projects.provide({ ...starting, tenantId }, NO_LAUNCH_SETTINGS);
  await expect(start("acme")).resolves.toHaveProperty("supportFolder");
  await expect(start("other")).rejects.toThrow("REPOSITORY_ROOTS");
  rmSync(project, { recursive: true });
  await expect(start("acme")).rejects.toThrow("moved or deleted");
});
