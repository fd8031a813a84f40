import { shellWord } from "../strings/shell-words.ts";
import { CI_PATH, ciCommands, stepsByFolder } from "./ci-commands.ts";
import { type Commands, ECOSYSTEMS, MANIFESTS, MARKERS, makeCommands, type ProjectFolder, type Tools } from "./ecosystems.ts";

/** Commands for the shell, to be run at the top of a repository. */
export interface DetectedCommands {
  readonly setupCommand?: string;
  readonly runCommand?: string;
  readonly testCommand?: string;
  readonly fixCommand?: string;
}

/** The commands for a whole repository, and for each of its packages if it has several. */
export interface DetectedSetup {
  readonly commands: DetectedCommands;
  readonly packages: readonly { readonly path: string; readonly commands: DetectedCommands }[];
}

/** The use of one ecosystem in one folder. */
interface Project extends Commands {
  readonly path: string;
  /** The workspace that installs it; absent if it installs itself. */
  readonly root?: Project | undefined;
}

/** A command, and the folder in which it runs. */
interface Step {
  readonly path: string;
  readonly command: string;
}

/** Maximum number of folders in the path of a file that counts. */
const MAX_DEPTH = 5;
/** Maximum total length of the CI files that count, so that many of them cannot occupy the caller's thread. */
const MAX_CI_LENGTH = 256 * 1024;
/** Number of independent projects above which a repository is not installed as a whole. */
const MAX_INSTALLED = 6;
/** Folders with projects that are samples, dependencies or parts of another build, and names that a command cannot show. */
const SKIPPED = /(?:^|\/)(?:[.-][^/]*|node_modules|vendor|third_party|examples?|samples?|templates?|_*fixtures_*|testdata)\/|\p{C}/u;
/** Folders with projects that are only installed if they are chosen. */
const AUXILIARY = /^(?:docs?|e2e|tests?|scripts|tools|bench(?:marks?)?|fuzz|android|ios)(?:\/|$)/;
const KNOWN = [...MANIFESTS, ...MARKERS];
const KNOWN_PATH = new RegExp(`(?:^|/)(?:${KNOWN.join("|").replaceAll(".", "\\.")})$`);

/** Whether `detectSetup` needs to know of a file. Pure. */
export function isProjectFile(path: string): boolean {
  return CI_PATH.test(path) || (KNOWN_PATH.test(path) && !SKIPPED.test(path) && path.split("/").length <= MAX_DEPTH + 1);
}

/** Whether `detectSetup` needs the text of such a file. Pure. */
export function isManifest(path: string): boolean {
  return CI_PATH.test(path) || MANIFESTS.includes(path.slice(path.lastIndexOf("/") + 1));
}

/** Suggests the commands that install, run, test and fix a repository. Pure. @param files texts of its project files, by path */
export function detectSetup(files: ReadonlyMap<string, string>, tools: Tools = {}): DetectedSetup {
  const projects = projectsIn(files, tools);
  const independent = projects.filter(({ root, path }) => root === undefined && !AUXILIARY.test(path));
  const atTop = independent.filter(({ path }) => path === "");
  const installed = independent.length > MAX_INSTALLED ? atTop : independent;
  const members = projects.filter(({ root }) => root !== undefined && installed.includes(root));
  const isTested = (project: Project) => project.test !== undefined;
  // A workspace without a command for all of its tests gets those of its members.
  const untested = members.filter((member) => isTested(member) && member.root?.test === undefined).slice(0, MAX_INSTALLED);
  const paths = [...new Set(projects.flatMap(({ path, run, test }) => (path !== "" && (run ?? test) !== undefined ? [path] : [])))];
  const packages = paths.sort().map((path) => {
    const own = projects.filter((project) => project.path === path);
    return { path, commands: combined([...new Set([...atTop, ...own.map((project) => project.root ?? project)])], own, own) };
  });
  const checked = members.filter(({ check }) => check !== undefined).slice(0, MAX_INSTALLED);
  const commands = combined(installed, [...installed, ...members], [...installed, ...untested], checked);
  return { commands, packages: packages.filter((each) => JSON.stringify(each.commands) !== JSON.stringify(commands)) };
}

/** Returns the projects, those of outer folders first. */
function projectsIn(files: ReadonlyMap<string, string>, tools: Tools): Project[] {
  const paths = new Set([...files.keys()].map((path) => path.slice(0, Math.max(0, path.lastIndexOf("/")))));
  const depthOf = (path: string) => (path === "" ? 0 : path.split("/").length);
  const ciSteps = Map.groupBy(workflowsIn(files).flatMap(stepsByFolder), ({ folder }) => folder);
  const folders = [...paths]
    .sort()
    .sort((one, other) => depthOf(one) - depthOf(other))
    .map((path): ProjectFolder => {
      const text = (name: string) => files.get(path === "" ? name : `${path}/${name}`);
      const own = (ciSteps.get(path) ?? []).map((step) => step.text);
      return { path, text, ci: ciCommands(own, text) };
    });
  const roots = ECOSYSTEMS.map(() => new Map<ProjectFolder, Project>());
  return folders.flatMap((folder) => {
    const own = ECOSYSTEMS.flatMap(({ isProject, includes, commands }, index): Project[] => {
      if (!isProject(folder)) return [];
      const [outer = folder, root] = [...(roots[index] ?? [])].findLast(([one]) => isBelow(folder, one) && includes?.(one, folder)) ?? [];
      const project = { path: folder.path, root, ...commands(folder, outer, tools) };
      if (root === undefined) roots[index]?.set(folder, project);
      return [project];
    });
    if (folder.path !== "") return own;
    // The Makefile only adds what is missing, because its targets mostly call the same programs.
    const missing = Object.entries(makeCommands(folder)).filter(([name]) => own.every((each) => !each[name as keyof Commands]));
    return missing.some(([, command]) => command !== undefined) ? [...own, { path: "", ...Object.fromEntries(missing) }] : own;
  });
}

/** Returns the texts of the first CI files, up to `MAX_CI_LENGTH`. */
function workflowsIn(files: ReadonlyMap<string, string>): string[] {
  const workflows: string[] = [];
  let length = 0;
  for (const [path, text] of files) {
    if (!CI_PATH.test(path)) continue;
    length += text.length;
    if (length > MAX_CI_LENGTH) break;
    workflows.push(text);
  }
  return workflows;
}

function isBelow(folder: ProjectFolder, outer: ProjectFolder): boolean {
  return outer.path === "" || folder.path.startsWith(`${outer.path}/`);
}

/** @param checked members of a workspace that CI checks in their own folders */
function combined(
  installed: readonly Project[],
  started: readonly Project[],
  tested: readonly Project[],
  checked: readonly Project[] = [],
): DetectedCommands {
  const application = started.filter(({ run }) => run !== undefined).slice(0, 1);
  const tests = steps(tested, "test");
  const commands = {
    setupCommand: chain(steps(installed, "install")),
    runCommand: chain(steps(application, "run")),
    // The checks come last, because they may need a build, and a review that runs a single test file drops the later steps.
    testCommand: chain(tests.length === 0 ? [] : [...tests, ...steps([...new Set([...tested, ...checked])], "check")]),
    fixCommand: chain(steps([...installed, ...checked], "fix")),
  };
  return Object.fromEntries(Object.entries(commands).filter(([, command]) => command !== ""));
}

function steps(projects: readonly Project[], name: keyof Commands): Step[] {
  return projects.flatMap(({ path, [name]: command }) => (command === undefined ? [] : { path, command }));
}

/** Joins commands, so that each runs in its folder and the first failure ends all. */
function chain(all: readonly Step[]): string {
  const lines = all.map(({ path, command }) => {
    const moved = `cd ${shellWord(path)} && ${command}`;
    return path === "" ? command : all.length === 1 ? moved : `(${moved})`;
  });
  return lines.join(all.every(({ path }) => path === "") ? " && " : " &&\n");
}
