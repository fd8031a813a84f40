import { existsSync } from "node:fs";
import { realpath, stat } from "node:fs/promises";
import { homedir, hostname } from "node:os";
import { isAbsolute } from "node:path";
import { readBootId } from "../../packages/event-log/boot-id.ts";
import type { Catalogues } from "../agents/catalogue.ts";
import { knownAgentOf } from "../agents/known-agents.ts";
import { AgentError } from "../agents/runtime/agent-runtime.ts";
import type { Layout } from "../core/storage/data-folder/layout.ts";
import { isWithin } from "../files/workspace/workspace-path.ts";
import type { LaunchSettingsSource } from "./agent/launch-settings.ts";

const ELSEWHERE =
  "The gateway does not have this folder: it runs on another machine or in a container. Run a gateway on this machine, or register " +
  "the repository and start a session on it in the console.";
const UNPROVEN = "The editor has not shown that it runs on the gateway's machine. Connect it through `diminuendo acp`.";
const NOT_PERMITTED = "The folder is not below REPOSITORY_ROOTS. Ask the gateway's operator to add it for your tenant.";
const TOO_WIDE = "The folder is, or contains, the home folder of the gateway's user. Open the folder of one project.";
const HAS_SECRETS =
  "The folder overlaps with the gateway's data or settings. Move DATA_DIR, AGENTS_FILE and the gateway's .env out of the project.";
const IN_CLUSTER = "The sessions of a cluster move between machines. Register the repository and start a session on it in the console.";
const OWN_WORKSPACE = "This session has its own workspace. Start a new session to work in the project.";

export interface EditorProjectsOptions {
  readonly layout: Layout;
  readonly catalogues: Catalogues;
  /** Whether a tenant may use a folder, given as a real path. */
  readonly isPermitted: (tenantId: string, folder: string) => Promise<boolean>;
  /** Returns the paths of the gateway's data and secrets. */
  readonly hiddenPaths: () => Promise<readonly string[]>;
}

/** The place in which a new session works. */
export interface ProjectDecision {
  /** Real path of the project; null for the session's own workspace. */
  readonly folder: string | null;
  /** Explanation for the editor's user, if the agent cannot see the project. */
  readonly notice: string | null;
}

/** Decides whether an agent program works in the project of an editor, in place. */
export class EditorProjects {
  readonly #options: EditorProjectsOptions;

  constructor(options: EditorProjectsOptions) {
    this.#options = options;
  }

  /** @param folderId see `AcpNewSessionMeta` */
  async decide(tenantId: string, agentType: string, cwd: string, folderId: string | undefined): Promise<ProjectDecision> {
    const entry = (await this.#options.catalogues.of(tenantId, agentType)).entries.get(agentType);
    // Other runtimes use the editor's files and terminals, or none.
    if (entry?.runtime !== "acp") return { folder: null, notice: null };
    if (folderId === undefined) return { folder: null, notice: knownAgentOf(entry) !== undefined ? unseenProjectNotice(UNPROVEN) : null };
    const folder = isAbsolute(cwd) ? await realpath(cwd).catch(() => null) : null;
    const isSame = folder !== null && (await folderIdOf(folder)) === folderId;
    const problem = isSame ? await this.#problemOf(tenantId, folder) : ELSEWHERE;
    return problem === null ? { folder, notice: null } : { folder: null, notice: unseenProjectNotice(problem) };
  }

  /** Returns the notice for an editor that loads a session which does not work in place. */
  async noticeOnLoad(tenantId: string, agentType: string): Promise<string | null> {
    const entry = (await this.#options.catalogues.of(tenantId, agentType)).entries.get(agentType);
    return entry !== undefined && knownAgentOf(entry) !== undefined ? unseenProjectNotice(OWN_WORKSPACE) : null;
  }

  /** Checks the project again whenever its agent starts. Add it after the source of `isolation`. */
  readonly provide: LaunchSettingsSource = async ({ tenantId, session: { id, inPlaceFolder }, deletesIn }, { isolation }) => {
    if (inPlaceFolder === null || deletesIn !== undefined) return {};
    const isPresent = (await realpath(inPlaceFolder).catch(() => null)) === inPlaceFolder;
    const problem = isPresent ? await this.#problemOf(tenantId, inPlaceFolder) : "The folder was moved or deleted. Start a new session.";
    if (problem !== null) throw new AgentError({ code: "AGENT_FAILED", message: `The agent cannot work in the project. ${problem}` });
    const supportFolder = this.#options.layout.workspace(id);
    return { supportFolder, isolation: isolation && { ...isolation, inPlace: { supportFolder } } };
  };

  async #problemOf(tenantId: string, folder: string): Promise<string | null> {
    const { layout, isPermitted, hiddenPaths } = this.#options;
    if (layout.hasCopies) return IN_CLUSTER;
    if (!(await isPermitted(tenantId, folder))) return NOT_PERMITTED;
    if (folder === "/" || isWithin(folder, await realpath(homedir()).catch(() => homedir()))) return TOO_WIDE;
    // A mask in the sandbox would not suffice: the gateway itself reads the workspace for clients.
    const overlaps = (await hiddenPaths()).some((path) => (isWithin(folder, path) || isWithin(path, folder)) && existsSync(path));
    return overlaps ? HAS_SECRETS : null;
  }
}

function unseenProjectNotice(problem: string): string {
  return `The agent cannot see your project, except for files that it requests from the editor. ${problem}`;
}

/** Returns null if the path is not a folder. */
export async function folderIdOf(path: string): Promise<string | null> {
  const stats = await stat(path, { bigint: true }).catch(() => null);
  const machine = process.platform === "linux" ? readBootId(hostname) : hostname();
  return stats?.isDirectory() ? `${machine}:${stats.dev}:${stats.ino}` : null;
}
