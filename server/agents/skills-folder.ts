import type { AgentConfig } from "../../generated/gateway/types.ts";

/** Folder of a workspace in which an agent finds skills. */
export interface SkillsFolder {
  /** Path relative to the workspace. */
  readonly path: string;
  /** Whether the agent reads the folder by itself. Others have to be informed of each skill. */
  readonly isRead: boolean;
}

const DEFAULT_FOLDER = ".agents/skills";

/** Folders of well-known agents, by the names of their programs and packages. */
const KNOWN_FOLDERS: readonly (readonly [path: string, ...programs: string[]])[] = [
  [".claude/skills", "claude", "claude-code", "claude-code-acp", "claude-agent-acp"],
  [".agents/skills", "codex", "codex-acp"],
  [".opencode/skills", "opencode", "opencode-ai"],
  [".gemini/skills", "gemini", "gemini-cli"],
];

/** Returns the folder in which an agent finds skills: that of its entry in the catalogue, or of its program. Pure. */
export function skillsFolderOf(entry: AgentConfig): SkillsFolder {
  if (entry.runtime !== "acp") return { path: entry.skillsFolder ?? DEFAULT_FOLDER, isRead: false };
  const programs = [entry.command, ...(entry.args ?? [])].flatMap(programsIn);
  const known = KNOWN_FOLDERS.find(([, ...names]) => names.some((name) => programs.includes(name)))?.[0];
  const path = entry.skillsFolder ?? known;
  return { path: path ?? DEFAULT_FOLDER, isRead: path !== undefined };
}

/**
 * Returns the names of the program or package that a part of a command line can mean: the last part of a path, for a package without its
 * version, and the package that a file below `node_modules` belongs to.
 */
function programsIn(word: string): string[] {
  const parts = word.split(/[\\/]/);
  const last = (parts.at(-1) ?? "").replace(/(?<=.)@.*$|\.(exe|cmd|[cm]?js)$/i, "");
  const inModules = parts.lastIndexOf("node_modules");
  const owner = inModules < 0 ? [] : parts.slice(inModules + 1, inModules + 3);
  return [last, ...owner].map((name) => name.toLowerCase());
}
