import { hash, randomUUID } from "node:crypto";
import { lstat, stat } from "node:fs/promises";
import { join, resolve } from "node:path";
import { LIMITS } from "../../generated/gateway/limits.ts";
import type { ModuleContext } from "../core/modules/module.ts";
import { namesIn } from "../core/util/files.ts";
import type { LaunchSettingsSource } from "../sessions/agent/launch-settings.ts";
import { stampOf } from "../sessions/git/work-tree.ts";
import { readSetup } from "../sessions/reduction/setup-record.ts";
import type { SessionRuntime } from "../sessions/runtime/session-runtime.ts";
import type { SessionRecord } from "../sessions/session-record.ts";
import type { PreparedRepositories } from "../sessions/session-repositories.ts";
import type { CloneQueue } from "./clones/clone-queue.ts";
import { ignoredFiles } from "./clones/copy-files.ts";
import type { SessionClones } from "./clones/session-clones.ts";
import { fullNames, listRefs } from "./clones/source-finder.ts";
import { hasMoved } from "./clones/upstream-branch.ts";
import { nullIfGitFails } from "./failures.ts";
import { findAgentFiles } from "./folders/agent-files.ts";
import { folderGit } from "./folders/folder-git.ts";
import { commonGitFolder, folderSettings } from "./folders/user-git.ts";
import { textOrNull } from "./git-commands.ts";
import type { GitAccess } from "./remotes/git-access.ts";
import type { Remote } from "./remotes/remote.ts";
import type { Remotes } from "./remotes/remotes.ts";
import { namesPrograms } from "./trust/program-files.ts";

export interface PreparedClonesOptions extends Pick<ModuleContext, "storage" | "config"> {
  readonly remotes: Pick<Remotes, "ofSession">;
  readonly gitAccess: Pick<GitAccess, "forGateway">;
  readonly clones: Pick<SessionClones, "keepUncommitted">;
  readonly queue: Pick<CloneQueue, "run" | "renameBranch">;
}

/** Informs an agent that starts before its task that the task may rename its branch. Claude Code keeps the name from its start. */
export const provisionalBranch: LaunchSettingsSource = async ({ session: { source }, isPrepared }) => {
  if (!isPrepared || source === null) return {};
  const remedy = "Do not use that name unless `git branch --show-current` prints it.";
  return { instructions: `The git branch had the provisional name ${source.branch} when you started. ${remedy}` };
};

/** Clones repositories for sessions that are not created yet, and finds out whether such a clone is still current. */
export class PreparedClones implements PreparedRepositories {
  readonly #options: PreparedClonesOptions;

  constructor(options: PreparedClonesOptions) {
    this.#options = options;
  }

  async stateOf(tenantId: string, session: Pick<SessionRecord, "source">): Promise<string | null> {
    const { source } = session;
    if ((source?.pullRequest ?? source?.remote) !== undefined) return null;
    const remote = await this.#options.remotes.ofSession(tenantId, session);
    if (remote === null) return "";
    // A ref that the server does not list, such as a detached `HEAD`, would seem never to change.
    if (remote.kind !== "folder") return (await listRefs(this.#options, remote, fullNames(source?.ref ?? ""))) || null;
    return this.#stateOfFolder(remote, source?.includeUncommitted === true).catch(nullIfGitFails);
  }

  async hasUpstreamMoved({ record, log }: SessionRuntime): Promise<boolean> {
    const upstream = record.source?.upstream;
    if (upstream?.ahead !== 0) return false;
    const remote = await this.#options.remotes.ofSession(log.tenantId, record);
    return remote === null || hasMoved(remote, upstream);
  }

  async keepUncommitted(session: SessionRuntime): Promise<void> {
    const { id, source } = session.record;
    if (source?.includeUncommitted) await session.besideTurns(() => this.#options.clones.keepUncommitted(session.log.tenantId, id, source));
  }

  async clone({ record: { id, source }, log: { tenantId }, deletion }: SessionRuntime, runsSetup: boolean): Promise<boolean> {
    const { storage, queue } = this.#options;
    if (source === null) return true;
    if (deletion !== null || (await queue.run(tenantId, id, true)) !== null) return false;
    return (runsSetup || (await readSetup(storage.layout, id)) === null) && !(await namesPrograms(storage.layout.workspace(id)));
  }

  renameBranch({ record, log }: SessionRuntime, name: string): Promise<void> {
    return this.#options.queue.renameBranch(log.tenantId, record, name);
  }

  /** Returns a hash of the refs and settings of a folder, and of the times of the files that a clone copies from it. */
  async #stateOfFolder({ location: folder, copyFiles }: Remote, includeUncommitted: boolean): Promise<string> {
    const git = folderGit(folder);
    const signal = AbortSignal.timeout(LIMITS.checkpointTimeout);
    const list = (args: string[]) => git.records(args, { signal });
    const ofGit = async () => {
      const common = await commonGitFolder(folder);
      const inside = async (name: string) => (await namesIn(join(common, name))).map((entry) => join(common, name, entry));
      return [...(await inside("hooks")), ...(await inside("info"))];
    };
    const [refs, settings, index, ...paths] = await Promise.all([
      textOrNull(git, ["show-ref", "--head"], signal),
      folderSettings(folder),
      includeUncommitted ? git.bytes(["ls-files", "--stage", "-z"], { signal }).then((entries) => hash("sha256", entries)) : null,
      ofGit(),
      ignoredFiles(folder, copyFiles, signal),
      this.#options.config.devMode ? findAgentFiles(folder, signal).then(({ files }) => files.map(({ path }) => path)) : [],
      includeUncommitted ? list(["ls-files", "--others", "--exclude-standard", "-z"]) : [],
      includeUncommitted ? list(["diff-files", "--ignore-submodules=dirty", "--name-only", "-z"]) : [],
    ]);
    const files: string[] = [];
    for (const path of paths.flat()) files.push(`${path} ${await stateOfFile(resolve(folder, path))}`);
    return hash("sha256", JSON.stringify([refs, settings, index, files]));
  }
}

/** Returns a text that changes with an entry and with the target of a symlink. That of a file without a stamp never recurs. */
async function stateOfFile(path: string): Promise<string> {
  const found = await Promise.all([lstat(path), stat(path)].map((stats) => stats.catch(() => null)));
  return found.map((stats) => stats && (stats.isDirectory() ? stats.ctimeMs : (stampOf(stats) ?? randomUUID()))).join();
}
