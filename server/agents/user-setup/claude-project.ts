import { existsSync, realpathSync } from "node:fs";
import { mkdir, rmdir, stat } from "node:fs/promises";
import { basename, dirname, isAbsolute, join, matchesGlob, relative, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { type Fields, fieldsAt, fieldsOf, omitUndefined } from "../../core/util/objects.ts";
import { excludeFiles } from "../../files/workspace/git-exclusions.ts";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { isWithin, nullIfMissing } from "../../files/workspace/workspace-path.ts";
import { readHomeFile, removeFromHome, writeHomeFile } from "../home/home-files.ts";
import { filesBelow } from "../home/home-sources.ts";
import { parseSettings } from "../home/settings-files.ts";
import type { AgentEvent, AgentLaunchSettings } from "../runtime/agent-runtime.ts";
import { nested, valueAt } from "../sandbox/keys/config-fields.ts";
import { ancestry } from "../sandbox/mounts/installations.ts";
import { resolvePath } from "../sandbox/mounts/resolve-path.ts";
import { CLAUDE_SETUP } from "../setup-facts.ts";
import { importsIn, readInstructions, withHome } from "./instruction-imports.ts";
import { mainFolderOf, type Project, type ProjectPlaces } from "./project.ts";

const STATE_FILE = ".claude.json";
/** File in a session's folder that exists once the user has trusted the workspace in the terminal of Claude Code. */
export const TRUST_MARK = ".claude/trust-accepted";
const PLUGINS_FILE = ".claude/plugins/installed_plugins.json";
/** Fields of a project in the state file that hold decisions of the user. */
const DECISIONS = [
  ...["mcpServers", "enabledMcpServers", "disabledMcpServers", "enabledMcpjsonServers", "disabledMcpjsonServers"],
  ...["enableAllProjectMcpServers", "hasTrustDialogAccepted", "hasClaudeMdExternalIncludesApproved"],
];
/** Folder for copies of instructions. Claude Code reads it in the home, in the workspace and in each parent of that. */
const COPIED_RULES = ".claude/rules/diminuendo";
const MAX_INSTRUCTION_FILES = 200;
/** Age in ms at which Claude Code takes a lock for that of a killed process. */
const STALE_LOCK_MS = 10_000;
const LOCK_PAUSE_MS = 25;

/** Gives Claude Code the user's MCP servers, and the decisions, plugins, instructions and memory that belong to the user's folder. */
export async function provideClaudeProject(project: Project, places: ProjectPlaces): Promise<Partial<AgentLaunchSettings>> {
  const { folder, workspace, home } = project;
  if (home === undefined && (folder ?? workspace) === workspace) return {};
  const state = await places.read(STATE_FILE);
  const decided = folder === undefined ? {} : fieldsAt(state, "projects", mainFolderOf(folder));
  const answered = existsSync(join(project.sessionFolder, TRUST_MARK)) && { hasTrustDialogAccepted: true };
  const ofProject = ["settings.json", "settings.local.json"].map((name) => readFields(workspace, `.claude/${name}`));
  const settings = await Promise.all([places.read(".claude/settings.json"), ...ofProject]);
  await changeFile(project, places, STATE_FILE, (before) => {
    const servers = places.ofAgent(STATE_FILE).folder === home ? state["mcpServers"] : before["mcpServers"];
    return withDecisions(project, omitUndefined({ ...before, mcpServers: servers }), { ...decided, ...answered });
  });
  const notices = await managedUrlNotices(project);
  if (folder === undefined) return { notices };
  if (folder !== workspace) await changeFile(project, places, PLUGINS_FILE, (list) => withPlugins(project, folder, list));
  const excluded = settings.flatMap(({ claudeMdExcludes }) => [claudeMdExcludes ?? []].flat().map(String));
  await copyInstructions(project, folder, decided["hasClaudeMdExternalIncludesApproved"] === true, excluded);
  return { ...(await provideMemory(project, places, folder, settings)), notices };
}

/** Whether a state file records trust in a workspace. */
export async function hasTrust({ folder, path, workspace }: Record<"folder" | "path" | "workspace", string>): Promise<boolean> {
  const state = await readFields(folder, path).catch(() => ({}));
  return fieldsAt(state, "projects", mainFolderOf(workspace))["hasTrustDialogAccepted"] === true;
}

/** Managed variables override those that lead to the key proxy, and the agent has only a placeholder of its key. */
async function managedUrlNotices({ isSandboxed, environment }: Project): Promise<AgentEvent[]> {
  if (!isSandboxed || !["ANTHROPIC_API_KEY", "ANTHROPIC_AUTH_TOKEN"].some((name) => environment[name])) return [];
  const managed = await readFields(CLAUDE_SETUP.managed, "managed-settings.json").catch(() => ({}));
  if (valueAt(managed, ["env", "ANTHROPIC_BASE_URL"]) === undefined) return [];
  const title = "Your key stays outside of the sandbox, so the server that the managed settings name does not receive it.";
  const description = "Move the key to `env` of ~/.claude/settings.json, or turn the sandbox off.";
  return [{ type: "agent.notice", severity: "warning", title, description }];
}

async function readFields(folder: string, path: string): Promise<Fields> {
  return (await parseSettings((await readHomeFile(folder, path)) ?? "")) ?? {};
}

/** Claude Code reads a project's trust and servers only from its state file, so the workspace gets an entry there. */
function withDecisions(project: Project, state: Fields, decided: Fields): Fields {
  const key = mainFolderOf(project.workspace);
  const projects = fieldsOf(state["projects"]);
  const entry = omitUndefined({ ...fieldsOf(projects[key]), ...Object.fromEntries(DECISIONS.map((name) => [name, decided[name]])) });
  if (isDeepStrictEqual(entry, projects[key] ?? {})) return state;
  const kept = Object.entries(projects).filter(([path]) => !isDeletedWorkspace(project, path));
  return { ...state, projects: { ...Object.fromEntries(kept), [key]: entry } };
}

/** Installs the plugins for the workspace that the user has installed for the folder. */
function withPlugins(project: Project, folder: string, list: Fields): Fields {
  const plugins = Object.entries(fieldsOf(list["plugins"])).map(([id, given]) => {
    if (!Array.isArray(given)) return [id, given];
    const pathOf = (installation: unknown) => String(fieldsOf(installation)["projectPath"]);
    const added = given.filter((one) => pathOf(one) === folder).map((one) => ({ ...one, projectPath: project.workspace }));
    const isOutdated = (path: string) => (added.length > 0 && path === project.workspace) || isDeletedWorkspace(project, path);
    return [id, [...given.filter((one) => !isOutdated(pathOf(one))), ...added]];
  });
  return plugins.length === 0 ? list : { ...list, plugins: Object.fromEntries(plugins.filter(([, left]) => !isDeepStrictEqual(left, []))) };
}

function isDeletedWorkspace({ sessionFolder, workspace }: Project, path: string): boolean {
  const isSeparate = basename(workspace) === basename(sessionFolder);
  return isWithin(dirname(isSeparate ? workspace : realpathSync(sessionFolder)), path) && !existsSync(path);
}

/** Returns a folder whose rules the agent reads. A clone outside of its session's folder has to take them itself. */
function folderForRules({ folder, workspace, home, sessionFolder, isSandboxed }: Project): string {
  if (isSandboxed && home !== undefined) return home;
  return folder === workspace || isWithin(realpathSync(sessionFolder), workspace) ? sessionFolder : workspace;
}

/** Changes a JSON file that the session's agent reads. One of the user stays as it is if it is missing or invalid. */
async function changeFile({ home }: Project, places: ProjectPlaces, name: string, change: (fields: Fields) => Fields): Promise<void> {
  const { folder, path } = places.ofAgent(name);
  const changed = async () => {
    const before = (await parseSettings((await readHomeFile(folder, path)) ?? "")) ?? (folder === home ? {} : null);
    const after = before && change(before);
    return isDeepStrictEqual(before, after) ? null : JSON.stringify(after, null, 2);
  };
  const write = async () => {
    const text = await changed();
    if (text !== null) await writeHomeFile(folder, path, text);
  };
  if (folder === home) await write();
  else if ((await changed()) !== null) await withLock(`${places.pathOf(name)}.lock`, write);
}

/** Holds the lock that Claude Code takes while it changes a file. */
async function withLock(lock: string, work: () => Promise<void>): Promise<void> {
  const take = () =>
    mkdir(lock).then(
      () => true,
      (error: NodeJS.ErrnoException) => (error.code === "EEXIST" ? false : Promise.reject(error)),
    );
  while (!(await take())) {
    const takenAt = (await stat(lock).catch(() => null))?.mtimeMs;
    if (takenAt !== undefined && Math.abs(Date.now() - takenAt) > STALE_LOCK_MS) await rmdir(lock).catch(nullIfMissing);
    else await delay(LOCK_PAUSE_MS);
  }
  await work().finally(() => rmdir(lock).catch(nullIfMissing));
}

/** Returns the files of instructions that Claude Code reads in a folder. */
async function instructionsIn(folder: string, userHome: string): Promise<string[]> {
  // In the home, that folder has the user's own instructions.
  const inner = folder === userHome ? [] : [".claude/CLAUDE.md", ...(await filesBelow(folder, ".claude/rules"))];
  return ["CLAUDE.md", ...inner, "CLAUDE.local.md"].filter((path) => path.endsWith(".md")).map((path) => join(folder, path));
}

/**
 * Copies the instructions that the agent does not find from its workspace: those above the user's folder, and imports.
 *
 * @param isApproved whether the user has approved imports from outside of the folder
 * @param excluded patterns of `claudeMdExcludes`
 */
async function copyInstructions(project: Project, folder: string, isApproved: boolean, excluded: readonly string[]): Promise<void> {
  const { workspace, home, userHome, isSandboxed } = project;
  const parents = ancestry(dirname(folder)).filter((parent) => isSandboxed || !ancestry(workspace).includes(parent));
  // A session that works in the folder itself must not choose what is copied.
  const folders = [...parents.toReversed(), ...(folder === workspace ? [] : [folder])];
  const found = (await Promise.all(folders.map((one) => instructionsIn(one, userHome)))).flat();
  const paths = new Set(found);
  const target = folderForRules(project);
  await removeFromHome(target, COPIED_RULES);
  let count = 0;
  for (const path of paths) {
    const text = excluded.some((pattern) => matchesGlob(path, pattern)) ? null : await readInstructions(path);
    if (text === null) continue;
    if (++count > MAX_INSTRUCTION_FILES) throw new Error(`The instructions exceed ${MAX_INSTRUCTION_FILES} files.`);
    const isPresent = isWithin(folder, path) && (found.includes(path) || existsSync(join(workspace, relative(folder, path))));
    if (!isPresent && target === workspace) await excludeFiles(workspace, [COPIED_RULES]);
    if (!isPresent) await writeHomeFile(target, `${COPIED_RULES}/${String(count).padStart(3, "0")}-${basename(path, ".md")}.md`, text);
    for (const word of importsIn(text)) {
      const imported = resolvePath(resolve(dirname(realpathSync(path)), withHome(word, userHome)))?.real;
      const isFound = home === undefined && /^~?\//.test(word);
      if (imported !== undefined && (isWithin(folder, imported) ? folder !== workspace : isApproved && !isFound)) paths.add(imported);
    }
  }
}

/** Leads the agent to its memory of the user's folder. A private home gets a copy, so that a sandbox cannot instruct later agents. */
async function provideMemory({ workspace, home, userHome }: Project, places: ProjectPlaces, folder: string, settings: readonly Fields[]) {
  const memoryOf = (path: string) => join(".claude/projects", mainFolderOf(path).replace(/[^a-zA-Z0-9]/g, "-"), "memory");
  const option = (path: string) => ({ sessionMeta: nested(["claudeCode", "options", "settings", "autoMemoryDirectory"], path) });
  if (places.ofAgent(STATE_FILE).folder !== home || home === undefined)
    return settings.some((fields) => "autoMemoryDirectory" in fields) ? {} : option(places.pathOf(memoryOf(folder)));
  const chosen = settings[0]?.["autoMemoryDirectory"];
  const own = typeof chosen === "string" && places.isTrusted ? withHome(chosen, userHome) : "";
  const source = isAbsolute(own) ? { folder: own, path: "." } : places.ofUser(memoryOf(folder));
  for (const path of await filesBelow(source.folder, source.path)) {
    const copy = join(memoryOf(workspace), relative(source.path, path));
    const text = (await statWorkspaceEntry(home, copy)) === null ? await readHomeFile(source.folder, path) : null;
    if (text !== null) await writeHomeFile(home, copy, text);
  }
  return option(join(home, memoryOf(workspace)));
}
