import { readFileSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import type { Fields } from "../../core/util/objects.ts";
import { isWithin } from "../../files/workspace/workspace-path.ts";
import { readHomeFile } from "../home/home-files.ts";
import { operatorFile } from "../home/home-plan.ts";
import type { HomeFacts } from "../known-agents.ts";
import type { HomeFile } from "../process/isolation.ts";
import type { Environment } from "../process/process-environment.ts";
import { parseConfig } from "../sandbox/keys/config-fields.ts";
import { resolvePath } from "../sandbox/mounts/resolve-path.ts";

const MAX_PATH_BYTES = 4096;

/** A session of the gateway's user. Agents store decisions about a project by its path, which a clone does not share. */
export interface Project {
  /** Real path of the user's folder. It is the workspace if the session works in place, and undefined if the session has none. */
  readonly folder: string | undefined;
  /** Whether the workspace is a clone, which has only the settings that somebody has accepted. */
  readonly isClone?: boolean;
  /** Real path of the workspace. */
  readonly workspace: string;
  /** See `Layout.session`. */
  readonly sessionFolder: string;
  readonly userHome: string;
  /** Path of the private home; undefined if the agent uses the user's. */
  readonly home: string | undefined;
  readonly isSandboxed: boolean;
  /** See `namedFolders`. */
  readonly named: Readonly<Environment>;
  /** See `ownFolders`. */
  readonly own: Readonly<Environment>;
  /** The agent's variables. */
  readonly environment: Readonly<Environment>;
}

type UserFolders = Omit<Project, "folder" | "workspace" | "sessionFolder">;

/** Finds the files of one agent, by their usual path in the home. */
export class ProjectPlaces {
  /** Whether no sandbox can write to the user's files, so that their symlinks may be followed. */
  readonly isTrusted: boolean;
  readonly #project: UserFolders;
  readonly #facts: HomeFacts;

  constructor(project: UserFolders, facts: HomeFacts) {
    this.#project = project;
    this.#facts = facts;
    this.isTrusted = !project.isSandboxed || !(facts.variable in project.named || "HOME" in project.named);
  }

  /** Returns the path of the user's file. */
  pathOf(path: string): string {
    const source = this.#original(path);
    return join(source.folder, source.path);
  }

  /** Returns the user's file, without the symlinks that may be followed. */
  ofUser(path: string): HomeFile["source"] {
    const real = this.isTrusted ? resolvePath(this.pathOf(path))?.real : undefined;
    return real === undefined ? this.#original(path) : { folder: dirname(real), path: basename(real) };
  }

  /** Returns the file that the session's agent reads. */
  ofAgent(path: string): HomeFile["source"] {
    const { home, environment } = this.#project;
    if (home === undefined) return this.ofUser(path);
    const source = operatorFile(this.#facts, path, environment, home) ?? { folder: home, path };
    return isWithin(home, source.folder) ? { folder: home, path: relative(home, join(source.folder, source.path)) } : this.ofUser(path);
  }

  /** Reads settings of the user. Invalid ones have no fields. @throws what `parseSettings` throws */
  async read(path: string): Promise<Fields> {
    const source = this.ofUser(path);
    return (await parseConfig((await readHomeFile(source.folder, source.path)) ?? "", path)) ?? {};
  }

  #original(path: string): HomeFile["source"] {
    const { own, named, userHome } = this.#project;
    return operatorFile(this.#facts, path, { ...own, ...named }, userHome) ?? { folder: userHome, path };
  }
}

/** Returns the path by which agents know the project in a folder: for a linked worktree, that of the main one. */
export function mainFolderOf(folder: string): string {
  const lineIn = (path: string) => {
    const file = resolvePath(path);
    return file?.stats.isFile() && file.stats.size < MAX_PATH_BYTES ? readFileSync(file.real, "utf8").trim() : "";
  };
  const git = resolve(folder, lineIn(join(folder, ".git")).replace(/^gitdir: /, ""));
  const [, main] = /^(.+)\/\.git\/worktrees\/[^/]+$/.exec(git) ?? [];
  // Without the way back, a session could claim to be any project.
  return main !== undefined && resolve(git, lineIn(join(git, "gitdir"))) === join(folder, ".git") ? main : folder;
}
