import { lstat, readdir } from "node:fs/promises";
import { posix } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { hasGap } from "../../agents/acp/updates/oversized-line.ts";
import type { AgentPermission } from "../../agents/runtime/agent-runtime.ts";
import { fieldsOf } from "../../core/util/objects.ts";
import { nullIfMissing, relativeToWorkspace, resolveInside } from "../../files/workspace/workspace-path.ts";
import { isHook } from "../../sessions/changes/changes-operations.ts";
import { FILTER, plainCommand, type SimpleCommand, simpleCommands } from "../permission-rules/command-line.ts";
import { isReadingGit } from "../permission-rules/reading-git.ts";
import { ALL_ENTRIES, isAmong } from "../trust/program-files.ts";

/** The facts of a session that decide which of its requests are routine. */
export interface RoutineScope {
  /** Absolute path of the workspace. */
  readonly workspace: string;
  /** The accepted commands of the repository. */
  readonly commands: readonly string[];
  /** See `isHook`. */
  readonly hooksPath: string | null;
}

const ROOT_FOLDER = /^\.\/?$/;
/** Entries with the data of git or the settings of an agent, in any folder. */
const RESERVED = [".git", ".agents", ...ALL_ENTRIES.map((entry) => entry.replace(/^\//, ""))];
/** Package managers whose `test` is short for `run test`. That of Bun is another program. */
const SHORT_TEST_MANAGERS = ["npm", "pnpm", "yarn"];
/** Maximum number of paths in a request. A longer list may have been truncated. */
const MAX_PATHS = 100;

/** Whether a request only edits ordinary files, reads the state of git, or runs accepted commands. In doubt, it does not. */
export async function isRoutine(request: AgentPermission, scope: RoutineScope): Promise<boolean> {
  if (hasGap([request.input, request.locations])) return false;
  // A path that leads out of the workspace throws.
  if (request.kind === "edit" || request.kind === "delete") return editsOrdinaryFiles(request, scope).catch(() => false);
  // In another folder, the same words run other scripts, and git can find another configuration.
  const line = plainCommand(request, scope.workspace, ROOT_FOLDER);
  return line !== null && isRoutineLine(line, scope.commands);
}

function isRoutineLine(line: string, accepted: readonly string[]): boolean {
  if (accepted.some((command) => command.trim() === line)) return true;
  const commands = essentialCommands(line).map(withShortTest);
  if (commands.length === 0 || commands.some(({ operator }) => operator === "|")) return false;
  const isAccepted = ([first, ...rest]: readonly SimpleCommand[]) =>
    accepted.some((command) => isDeepStrictEqual(simpleCommands(command).map(withShortTest), [{ ...first, operator: "" }, ...rest]));
  return isAccepted(commands) || commands.every((command) => isReadingGit(command.words) || isAccepted([command]));
}

/** Writes `npm run test` as `npm test`, so that both spellings count as the same command. */
function withShortTest(command: SimpleCommand): SimpleCommand {
  const [program = "", verb, script, ...rest] = command.words;
  const isLong = SHORT_TEST_MANAGERS.includes(program) && verb === "run" && script === "test";
  return isLong ? { ...command, words: [program, script, ...rest] } : command;
}

/** Returns the commands of a line without those that shorten output or change to the workspace. */
function essentialCommands(line: string): SimpleCommand[] {
  return simpleCommands(line).filter(({ operator, words }) => !(operator === "|" ? FILTER : /^cd (["']?)\.\/?\1$/).test(words.join(" ")));
}

async function editsOrdinaryFiles({ locations = [], content = [], input }: AgentPermission, scope: RoutineScope): Promise<boolean> {
  const { workspace, hooksPath } = scope;
  const named = Object.entries(fieldsOf(input)).flatMap(([name, value]) => (/path$/i.test(name) ? [String(value)] : []));
  const diffs = content.flatMap((block) => (block.type === "diff" ? [block.path] : []));
  const paths = new Set([...locations.map(({ path }) => path), ...diffs, ...named]);
  if (paths.size === 0 || Math.max(paths.size, locations.length) > MAX_PATHS) return false;
  const reserved = [...RESERVED, ...(await linkedEntries(scope))];
  for (const given of paths) {
    // Agents expand `~` and trim paths, and `..` after a symlink leads elsewhere than it seems.
    if (/^[~\s]|\s$|(^|\/)\.\.(\/|$)/.test(given)) return false;
    const path = relativeToWorkspace(workspace, given);
    if ([path, await realPath(workspace, path)].some((each) => isAmong(reserved, each) || isHook(each, hooksPath))) return false;
    const real = await resolveInside(workspace, path);
    const facts = real === null ? null : await lstat(real);
    // A hard link can share its content with a file outside, as in the store of pnpm.
    if (facts !== null && (!facts.isFile() || facts.nlink > 1)) return false;
  }
  return true;
}

/** Returns the places in the workspace to which hooks and settings are symlinks, as entries for `isAmong`. */
async function linkedEntries({ workspace, hooksPath }: RoutineScope): Promise<string[]> {
  const entries: string[] = [];
  for (const entry of [...RESERVED, ".git/hooks", ".husky", ...(hooksPath === null ? [] : [hooksPath])]) {
    const real = await resolveInside(workspace, entry).catch(() => null);
    if (real === null) continue;
    const children = (await readdir(real, { withFileTypes: true }).catch(nullIfMissing)) ?? [];
    const links = children.filter((child) => child.isSymbolicLink()).map(({ name }) => `${entry}/${name}`);
    for (const path of [entry, ...links]) entries.push(`/${await realPath(workspace, path).catch(() => path)}`);
  }
  return entries;
}

/** Resolves the symlinks of a relative path, whose end need not exist. @throws GatewayError PATH_OUTSIDE_WORKSPACE */
async function realPath(workspace: string, path: string): Promise<string> {
  if (path === ".") return path;
  const [root, real] = [await resolveInside(workspace, ""), await resolveInside(workspace, path)];
  if (real !== null) return relativeToWorkspace(root ?? workspace, real);
  return posix.join(await realPath(workspace, posix.dirname(path)), posix.basename(path));
}
