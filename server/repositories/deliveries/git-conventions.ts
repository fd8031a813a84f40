import { access, constants } from "node:fs/promises";
import { join, resolve } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { NewPush } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { projectFolder } from "../../files/workspace/project-folder.ts";
import { statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { isWithin, readInside } from "../../files/workspace/workspace-path.ts";
import type { LaunchSettingsSource } from "../../sessions/agent/launch-settings.ts";
import type { Checkpoint } from "../../sessions/git/checkpoint.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import { hookEvents, runsConfiguredHooks } from "../../sessions/git/configured-hooks.ts";
import { Git, GitError, OUTSIDE } from "../../sessions/git/git.ts";
import type { GitPlace } from "../../sessions/git/git-sandboxes.ts";
import { existingMirror, NAMESPACES } from "../../sessions/git/session-base.ts";
import { wasIsolated } from "../../sessions/homes/prepare-home.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { isUntrusted } from "../../sessions/session-kinds.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import type { CloneDrivers } from "../clones/clone-drivers.ts";
import { hookSettings, lendHooks } from "../clones/folder-hooks.ts";
import { copyConventions, copyHooksPath } from "../clones/folder-rules.ts";
import type { Folder } from "../folders/consent.ts";
import { folderGit } from "../folders/folder-git.ts";
import { HOW_TO_ACCEPT, settingsOf, unacceptedHooks, unacceptedMessage } from "../folders/folder-programs.ts";
import {
  asUser,
  commonGitFolder,
  folderAuthor,
  folderSettings,
  isEnabled,
  runScript,
  type Setting,
  settingPath,
} from "../folders/user-git.ts";
import { abbreviatedPaths, copyAs, passiveGit } from "../git-commands.ts";
import { NO_COMMIT } from "../remotes/proxy/ref-updates.ts";
import type { Remotes } from "../remotes/remotes.ts";
import { HookOutput, lacksHooks, runHook } from "./hook-output.ts";
import { listCommits, SIGNING_KEY, Signer, signCommits, signedCopies, unsignedError } from "./signing.ts";
import { hookGit, mayRunHooks } from "./workspace-commit.ts";

export interface GitConventionsOptions
  extends Pick<ModuleContext, "storage" | "logger">,
    Pick<SessionParts, "git" | "catalogues" | "sandboxPolicy"> {
  readonly remotes: Pick<Remotes, "ofSession">;
  readonly cloneDrivers: Pick<CloneDrivers, "update">;
  /** Whether the gateway's user is the one who creates sessions. */
  readonly devMode: boolean;
}

/** One request of a session on the user's own folder. */
interface Situation {
  readonly tenantId: string;
  readonly session: SessionRuntime;
  readonly folder: string;
  /** Settings of the user's git in the folder, with or without consent. */
  readonly settings: readonly Setting[];
  readonly store: CheckpointStore;
  /** Null unless the user signs commits, and the request does not skip that. */
  readonly signer: Signer | null;
  readonly runsHooks: boolean;
  readonly isIsolated: boolean;
  /** Whether the agent has last worked in a sandbox that the session no longer has. */
  readonly hasLostSandbox: boolean;
  /** Keys of the folder's settings, and paths of its hooks, that wait for consent. */
  readonly withheld: readonly string[];
  /** See `hookEvents`. Includes the hooks that wait for consent, and none if git does not know configured hooks. */
  readonly configured: ReadonlyMap<string, readonly string[]>;
}

/** Instruction for an agent that cannot reach the user's key. */
const SIGNED_LATER =
  "The user signs commits with a key that is outside of your sandbox. Commit without a signature: your commits are signed " +
  "when the user pushes or merges them, which changes their hashes. You cannot push unsigned commits.";
/** Instruction for an agent whose git lacks the user's global settings. */
const NO_GLOBAL_HOOKS = "The user's global git hooks are outside of your sandbox, and do not run. Tell the user so when you commit.";

/** Applies the hooks, signing and settings of the user's own git to the sessions on their folders; on a team's server only `core.hooksPath`. */
export class GitConventions {
  readonly #options: GitConventionsOptions;

  constructor(options: GitConventionsOptions) {
    this.#options = options;
  }

  /** Brings a clone up to date before its programs start, because the settings or the sandbox may have changed. */
  readonly provide: LaunchSettingsSource = async ({ tenantId, session }, { isolation }) => {
    const source = await this.#folderOf(tenantId, session);
    if (source === null) return {};
    await this.#update(source, session, isolation !== undefined);
    if (isolation === undefined || !this.#options.devMode) return {};
    const folder = source.location;
    const { usable: settings } = await settingsOf(source).catch(() => ({ usable: [] }));
    if (session.inPlaceFolder === null) return isEnabled(settings, "commit.gpgsign") ? { instructions: SIGNED_LATER } : {};
    const configured = (await runsConfiguredHooks()) ? settings.filter(({ key }) => /^hook\..+\.event$/.test(key)) : [];
    const hooks = [...settings.filter(({ key }) => key === "core.hookspath").slice(-1), ...configured];
    return hooks.every(({ file }) => isWithin(folder, resolve(folder, file))) ? {} : { instructions: NO_GLOBAL_HOOKS };
  };

  /** Returns the conventions for a request; null if the session has no folder of the user. @throws GitError, GatewayError */
  async of(
    tenantId: string,
    session: SessionRuntime,
    { skipHooks, skipSigning }: Pick<NewPush, "skipHooks" | "skipSigning">,
  ): Promise<SessionConventions | null> {
    const { git, sandboxPolicy, storage, devMode } = this.#options;
    const { record } = session;
    if (devMode) await this.#options.cloneDrivers.update(tenantId, record);
    const source = devMode ? await this.#folderOf(tenantId, record) : null;
    if (source === null) return null;
    const folder = source.location;
    const isIsolated = sandboxPolicy.isolationOf(record.agentType) !== undefined;
    await this.#update(source, record, isIsolated);
    const settings = await settingsOf(source);
    const withheld = [...settings.withheld.map(({ key }) => key), ...((await unacceptedHooks(source, settings))?.withheld.keys() ?? [])];
    const signer = !skipSigning && isEnabled(settings.usable, "commit.gpgsign") ? new Signer(folder, settings.usable) : null;
    const ofSigning = withheld.filter((key) => SIGNING_KEY.test(key));
    if (signer !== null && ofSigning.length > 0) throw unsignedError(unacceptedMessage(ofSigning));
    const runsHooks = !skipHooks && (await mayRunHooks(this.#options, tenantId, record.agentType));
    const store = await git.checkpoints.storeOf(tenantId, record);
    const hasLostSandbox = !isIsolated && (await wasIsolated(storage.layout, record.id));
    // A reset that waits for consent must not hide the events of a global hook.
    const events = hookEvents([...settings.usable, ...settings.withheld.filter(({ value }) => value !== "")]);
    const configured = events.size > 0 && (await runsConfiguredHooks()) ? events : new Map();
    return new SessionConventions(this.#options, {
      tenantId,
      session,
      folder,
      settings: [...settings.usable, ...settings.withheld],
      store,
      signer,
      runsHooks,
      isIsolated,
      hasLostSandbox,
      withheld,
      configured,
    });
  }

  /** A session can work although its folder is gone. */
  async #folderOf(tenantId: string, record: SessionRecord): Promise<Folder | null> {
    const { remotes, devMode } = this.#options;
    if (record.source?.kind === "folder") return remotes.ofSession(tenantId, record).catch(() => null);
    // Opening a folder in an editor counts as consent.
    const location = devMode ? projectFolder(record) : null;
    return location === null ? null : { location, isTrusted: true };
  }

  /** Never rejects, because an agent has to be able to repair a clone that it has damaged. */
  async #update(folder: Folder, record: SessionRecord, isIsolated: boolean): Promise<void> {
    const { storage, logger, devMode } = this.#options;
    const { id: sessionId, inPlaceFolder } = record;
    const workspace = storage.layout.workspace(sessionId);
    try {
      if (inPlaceFolder !== null || !(await statWorkspaceEntry(workspace, ".git/config"))?.isFile()) return;
      const signal = AbortSignal.timeout(LIMITS.checkpointTimeout);
      if (devMode) await copyConventions(folder, { root: workspace, workspace, isIsolated, signal });
      else if (!isUntrusted(record)) await copyHooksPath(folder, workspace);
    } catch (error) {
      logger.warn({ sessionId, error }, "copying the git settings of a folder failed");
    }
  }
}

/** The user's conventions for one request. Hooks run in the session's sandbox, and signing outside of it. Throws GatewayError, GitError. */
export class SessionConventions {
  readonly #options: GitConventionsOptions;
  readonly #situation: Situation;

  constructor(options: GitConventionsOptions, situation: Situation) {
    this.#options = options;
    this.#situation = situation;
  }

  /**
   * Rejects a request whose hooks wait for consent, or would run outside of a sandbox although an agent in one could have written them.
   *
   * @param name a part of the names of its hooks
   */
  checkHooks(name = "commit"): void {
    const { runsHooks, hasLostSandbox, withheld, configured } = this.#situation;
    if (!runsHooks) return;
    const eventsOf = (one: string) => (one.startsWith(".git/") ? [one] : (configured.get(one.replace(/\.\w+$/, "")) ?? []));
    const hooks = withheld.filter((one) => one === "core.hookspath" || eventsOf(one).some((event) => event.includes(name)));
    if (hooks.length > 0) throw new HookOutput().rejection(unacceptedMessage(hooks));
    if (!hasLostSandbox) return;
    const cause = "The agent has last worked in a sandbox, and hooks that it could have written would now run without one.";
    throw new HookOutput().rejection(`${cause} Turn the sandbox on, or let the agent continue without it first.`);
  }

  /** Returns the settings of hooks, as `KEY=VALUE`, for a commit in a sandbox on the folder itself, which lacks the user's; else none. */
  async hookSettingsIn(place: GitPlace): Promise<string[]> {
    const { session, runsHooks } = this.#situation;
    const { scratch: root, workspace, isIsolated } = place;
    if (!runsHooks || !isIsolated || session.record.inPlaceFolder === null) return [];
    const signal = AbortSignal.timeout(LIMITS.checkpointTimeout);
    const target = { root, workspace, isIsolated, signal };
    const { hooksPath, omitted } = await lendHooks(target);
    const configured = await hookSettings(workspace, await folderSettings(workspace), target);
    const settings = [...configured.map(({ key, value }) => `${key}=${value}`), ...(hooksPath ? [`core.hooksPath=${hooksPath}`] : [])];
    if (omitted.length === 0) return settings;
    const [first = ""] = omitted;
    if (hooksPath === first && (await runScript(hookGit(place, true), 'test -d "$1"', [first], { signal })).exitCode === 0) return settings;
    throw new HookOutput().rejection(safeMessage(`These hooks cannot run in the sandbox: ${abbreviatedPaths(omitted)}.`));
  }

  /** Signs the commit that was just made in the workspace, and returns the new HEAD. Undoes the commit if that fails. */
  async signCommit(commit: string, { head, merging = [] }: Checkpoint, email: string): Promise<string> {
    const { signer, store } = this.#situation;
    if (signer === null) return commit;
    const commits = await listCommits(store.git, [commit], head === null ? merging : [head, ...merging]);
    const copies = await signCommits(signer, store, commits, email).catch(async (error: unknown) => {
      await this.#inWorkspace(async (git, { workspace }) => {
        await git.bytes(["update-ref", "-m", "undo", ...(head === null ? ["-d", "HEAD"] : ["HEAD", head]), commit]);
        if (merging.length > 0) await writeWorkspaceFile(workspace, ".git/MERGE_HEAD", `${merging.join("\n")}\n`);
      });
      throw error;
    });
    return this.#adopt(commit, copies.get(commit));
  }

  /**
   * Signs the commits that only the session has, before they leave it. Returns the commit that stands for the given one.
   *
   * @param published the commits of the branches at the server, if the work is pushed. No unsigned commit may then be added to them
   */
  async signWork(commit: string, published?: readonly string[]): Promise<string> {
    const { signer, store, folder } = this.#situation;
    if (signer === null) return this.#adopt(commit, (await signedCopies(store)).get(commit));
    const own = await this.#newCommits(commit, "anywhere", published);
    const signed = await this.#adopt(commit, (await signCommits(signer, store, own, (await folderAuthor(folder))?.email)).get(commit));
    if (published === undefined) return signed;
    const unsigned = (await this.#newCommits(signed, "at servers", published)).filter(({ isSigned }) => !isSigned);
    if (unsigned.length === 0) return signed;
    const named = unsigned.slice(0, 5).map(({ id }) => id.slice(0, 10));
    throw unsignedError(`The push would publish unsigned commits of your folder or of others (${unsigned.length}): ${named.join(", ")}.`);
  }

  /**
   * Rejects a sandboxed program's push of unsigned commits if the user signs. Signing them would let it use the key for anything.
   *
   * @param published the commits of the branches at the server
   */
  async checkSigned(commit: string, published: readonly string[]): Promise<void> {
    const { signer, isIsolated } = this.#situation;
    if (signer === null || !isIsolated) return;
    if ((await this.#newCommits(commit, "at servers", published)).every(({ isSigned }) => isSigned)) return;
    throw new GatewayError("INVALID_STATE", "The user signs commits, and these are unsigned. Ask the user to review and push them.");
  }

  /** Runs `pre-push`. @param previous commit of the branch at the server */
  async checkPush(
    update: { url: string; branch: string; commit: string; previous: string | undefined },
    signal: AbortSignal,
  ): Promise<void> {
    const { url, branch, commit, previous = NO_COMMIT } = update;
    const input = `refs/heads/${branch} ${commit} refs/heads/${branch} ${previous}\n`;
    const address = url.replace(/^(https?:\/\/)[^/]*@/i, "$1");
    // The gateway uploads the files of Git LFS itself.
    await this.#withHooks("pre-push", (git, output) =>
      runHook(git.with({ GIT_LFS_SKIP_PUSH: "1" }), ["pre-push", "origin", address], output, { input, signal }),
    );
  }

  /** Runs the hooks of a merge commit on the files of the session. Returns the message as they have left it. */
  async checkMerge(message: string): Promise<string> {
    const edited = await this.#withHooks("commit", async (git, output, { scratch }) => {
      if (await lacksHooks(git, ["pre-merge-commit", "prepare-commit-msg", "commit-msg"])) return message;
      const file = join(scratch, "MERGE_MSG");
      await writeWorkspaceFile(scratch, "MERGE_MSG", message);
      for (const hook of [["pre-merge-commit"], ["prepare-commit-msg", file, "merge"], ["commit-msg", file]])
        await runHook(git, hook, output);
      return (await readInside(scratch, "MERGE_MSG", LIMITS.fileBytes))?.toString();
    });
    return edited ?? message;
  }

  /** Runs a hook in the workspace. @param hook its name and arguments */
  async runHook(hook: readonly string[], input?: string): Promise<void> {
    await this.#withHooks(hook[0] ?? "", (git, output) => runHook(git, hook, output, { input }));
  }

  /** Returns a new commit of a bare repository, or its signed copy. */
  async signMerge(repository: string, commit: string): Promise<string> {
    return (await this.#situation.signer?.sign(repository, commit)) ?? commit;
  }

  /** Copies a commit of the store into the workspace, where `pre-push` may read it. @param known an ancestor that the workspace has */
  async showToHooks(commit: string, known: string): Promise<void> {
    const [{ store, runsHooks }, signal] = [this.#situation, AbortSignal.timeout(LIMITS.checkpointTimeout)];
    if (runsHooks)
      await this.#inWorkspace(async (to) => void (await copyAs("pack", { from: store.git, to, revisions: [commit, `^${known}`], signal })));
  }

  /** Runs `post-merge` in the folder, unless consent is missing or the work comes from a sandbox. Returns a warning if it has failed or was left out. */
  async finishMerge(): Promise<string | undefined> {
    const { folder, settings, runsHooks, isIsolated, hasLostSandbox, withheld, configured } = this.#situation;
    const hooks = (await settingPath(folder, settings, "core.hooksPath")) ?? join(await commonGitFolder(folder), "hooks");
    const exists = (await access(resolve(folder, `${hooks}/post-merge`), constants.X_OK).catch(() => false)) !== false;
    const isConfigured = [...configured.values()].flat().includes("post-merge");
    if (!(exists || isConfigured) || !runsHooks) return undefined;
    // In the folder itself, even a global hook could use any of them.
    if (withheld.length > 0)
      return `The hook post-merge did not run, because the folder has unaccepted settings or hooks. ${HOW_TO_ACCEPT}`;
    if (isIsolated || hasLostSandbox)
      return "The hook post-merge did not run, because the work comes from a sandbox. Run: git hook run post-merge -- 0";
    try {
      return void (await runHook(new Git(asUser(OUTSIDE), folder), ["post-merge", "0"], new HookOutput()));
    } catch (error) {
      if (!(error instanceof GatewayError || error instanceof GitError)) throw error;
      const lines = error instanceof GatewayError ? (error.data.details ?? []).filter((detail) => detail.path === "").slice(-5) : [];
      return safeMessage([error, ...lines].map(({ message }) => message).join(" "));
    }
  }

  /** Lists a commit and its ancestors, without the published ones and those that the folder or the mirror knows of. */
  async #newCommits(commit: string, known: "anywhere" | "at servers", published: readonly string[] = []) {
    const { tenantId, session, store, folder } = this.#situation;
    const git = folderGit(folder).with({ GIT_ALTERNATE_OBJECT_DIRECTORIES: JSON.stringify(join(store.path, "objects")) });
    const mirror = await existingMirror(this.#options.storage.layout, tenantId, session.record);
    const [ofFolder, ...ofMirror] = known === "anywhere" ? ["--all"] : ["--remotes", "refs/remotes/", NAMESPACES];
    const listing = ["--git-dir=.", "for-each-ref", "--format=%(objectname)", ...ofMirror];
    const mirrored = mirror === null ? [] : (await Git.outside(mirror).text(listing)).split("\n").filter((id) => id !== "");
    return listCommits(git, [commit, "--not", ofFolder], [...published, ...mirrored]);
  }

  /** Gives the workspace the signed copy of a commit, and checks it out if the original is. Returns the copy, or else the commit. */
  async #adopt(commit: string, copy: string | undefined): Promise<string> {
    if (copy === undefined) return commit;
    await this.#inWorkspace(async (git) => {
      const signal = AbortSignal.timeout(LIMITS.checkpointTimeout);
      await copyAs("loose", { from: this.#situation.store.git, to: git, revisions: [copy, `^${commit}`], signal });
      await git.run(["update-ref", "-m", "sign", "HEAD", copy, commit], { signal });
    });
    return copy;
  }

  /** Changes the repository of the workspace without running its programs, and takes a checkpoint. */
  async #inWorkspace(work: (git: Git, place: GitPlace) => Promise<void>): Promise<void> {
    const { sandboxes, checkpoints } = this.#options.git;
    const { tenantId, session } = this.#situation;
    await sandboxes.use(tenantId, session.record, {}, (place) => work(passiveGit(place), place));
    await checkpoints.take(tenantId, session);
  }

  async #withHooks<Result>(
    name: string,
    work: (git: Git, output: HookOutput, place: GitPlace) => Promise<Result>,
  ): Promise<Result | undefined> {
    const { tenantId, session, runsHooks } = this.#situation;
    if (!runsHooks) return undefined;
    this.checkHooks(name);
    await this.#options.git.rebuild(session);
    return this.#options.git.sandboxes.useForHooks(tenantId, session.record, (place) =>
      work(hookGit(place, true), new HookOutput(place.reports), place),
    );
  }
}
