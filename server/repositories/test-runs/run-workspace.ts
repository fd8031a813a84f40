import { existsSync } from "node:fs";
import { mkdir, realpath, rename } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeSessionFiles } from "../../core/storage/data-folder/remove-tree.ts";
import type { FileStore } from "../../core/storage/file-store/file-store.ts";
import { TaskPool } from "../../core/threads/task-pool.ts";
import { PrivatePaths } from "../../files/workspace/versions/private-paths.ts";
import { removeFile } from "../../files/workspace/versions/staged-restore.ts";
import { restorePermissions } from "../../files/workspace/versions/write-version.ts";
import { changedPaths, objectsAfter, type TreeChange } from "../../sessions/changes/tree-diff.ts";
import { setIndexEntries } from "../../sessions/changes/trees.ts";
import type { Checkpoint } from "../../sessions/git/checkpoint.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import { copyObjects } from "../../sessions/git/copy-objects.ts";
import { GitError, joinRecords, splitRecords } from "../../sessions/git/git.ts";
import type { GitPlace } from "../../sessions/git/git-sandboxes.ts";
import { pointersAmong } from "../../sessions/git/lfs-content.ts";
import { restoreCheckpoint } from "../../sessions/git/restore-checkpoint.ts";
import { takeCheckpoint } from "../../sessions/git/take-checkpoint.ts";
import { openWorkTree } from "../../sessions/git/work-tree.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import type { SessionRepositories } from "../../sessions/session-repositories.ts";
import type { WorkspaceFiller } from "../clones/workspace-filler.ts";
import { abbreviatedPaths } from "../git-commands.ts";
import { isNpmInput, isPlainInstallation } from "../setup/npm-installation.ts";
import { type CommandExit, type RepositoryCommand, runCommand } from "../setup/run-command.ts";
import { SavedSetup, type SetupPlace } from "../setup/saved-setup.ts";
import { copyTree, lacksHardLinks, removeIdleTree } from "../setup/tree-programs.ts";
import type { RestoreTasks } from "./restore.worker.ts";
import { affectsCheckout, affectsSetup, watchInputs } from "./setup-inputs.ts";
import type { TestRunRequest } from "./test-run.ts";

export interface RunServices extends Pick<SessionParts, "launchSettings" | "catalogues">, Pick<ModuleContext, "logger"> {
  readonly git: Pick<SessionParts["git"], "sandboxes">;
  readonly layout: Layout;
  readonly files: Pick<FileStore, "sessions" | "mirrors">;
  readonly filler: Pick<WorkspaceFiller, "fill">;
  readonly repositories: Pick<SessionRepositories, "end">;
}

const AWAITS_CONSENT = "The command was not run, because nobody has accepted the code of this pull request from a fork.";
/** Keeps runners from watching files, writing snapshots and printing colours. */
const TEST_ENVIRONMENT = { CI: "true", NO_COLOR: "1" };
const THREADS = new TaskPool<RestoreTasks>(new URL("./restore.worker.ts", import.meta.url), { timeMs: 60_000, heapMib: 512 });

/**
 * The workspace and the home of a scratch session, for one run at a time. Their state after the set-up is saved, and restored for each run
 * at the same path, because virtual environments and editable installs contain absolute paths.
 */
export class RunWorkspace {
  readonly #services: RunServices;
  readonly #tenantId: string;
  readonly #session: SessionRecord;
  readonly #originalId: string;
  readonly #rules: string;
  readonly #store: CheckpointStore;
  readonly #checkpoint: Checkpoint;
  readonly #workspace: string;
  readonly #folders: readonly string[];
  #saved: { readonly command: string | null; readonly dependsOn: (change: TreeChange) => boolean } | null = null;
  /** Sentences about what the clone lacks. */
  notes: readonly string[] = [];

  constructor(services: RunServices, id: string, { tenantId, session }: TestRunRequest, store: CheckpointStore, checkpoint: Checkpoint) {
    this.#services = services;
    this.#tenantId = tenantId;
    this.#session = {
      ...session,
      id,
      inPlaceFolder: null,
      credentialScope: "shared",
      restrictions: { ...session.restrictions, git: "read" },
      source: session.source && { ...session.source, state: "ready" },
    };
    this.#originalId = session.id;
    this.#rules = rulesOf(session);
    this.#store = store;
    this.#checkpoint = checkpoint;
    this.#workspace = resolve(services.layout.workspace(id));
    this.#folders = [this.#workspace, resolve(services.layout.home(id))];
  }

  get isReusable(): boolean {
    return this.#saved !== null;
  }

  /** Writes the files as for a fork: with submodules, LFS content and `copyFiles`. */
  async checkOut(signal: AbortSignal): Promise<void> {
    const { git, filler, files } = this.#services;
    const [tenantId, session] = [this.#tenantId, this.#session];
    const restore = { store: this.#store, checkpoint: this.#checkpoint, isInPlace: false, signal };
    await git.sandboxes.reuse(tenantId, session, (place) => restoreCheckpoint({ ...restore, place }));
    const id = this.#originalId;
    const paths = await files.sessions.read(tenantId, id, (layout) => PrivatePaths.read(layout, id), ["baseline/private.json"]);
    await restorePermissions(this.#workspace, paths.all);
    if (session.source !== null) this.notes = (await filler.fill(tenantId, session, signal, () => undefined)).notes;
    await git.sandboxes.release(session.id);
  }

  /** Runs the set-up command or copies a session's result of it, and saves the state if other runs can use it. */
  async setUp(setup: RepositoryCommand): Promise<CommandExit> {
    if (await this.#copyInstallation(setup)) {
      await this.save(setup.command, ({ path }) => isNpmInput(path), setup.signal);
      return { exitCode: 0 };
    }
    const files = splitRecords(await this.#store.git.bytes(["ls-tree", "-r", "-z", "--name-only", this.#checkpoint.tree]));
    const readInputs = await watchInputs(this.#workspace, files);
    const exit = await this.run(setup);
    const inputs = exit.exitCode === 0 && !setup.signal.aborted ? await readInputs() : null;
    if (inputs !== null) await this.save(setup.command, (change) => affectsSetup(inputs, change), setup.signal);
    return exit;
  }

  /** Like `setUp`, for a workspace that no other run will use. It is copied only to keep the run from writing into a package cache. */
  async setUpOnce(setup: RepositoryCommand): Promise<CommandExit> {
    const { command, signal } = setup;
    const exit = (await this.#copyInstallation(setup)) ? { exitCode: 0 } : await this.run(setup);
    if (exit.exitCode === 0 && !(await lacksHardLinks(this.#folders.filter(existsSync), signal)))
      await this.save(command, () => true, signal);
    return exit;
  }

  async #copyInstallation(setup: RepositoryCommand): Promise<boolean> {
    return isPlainInstallation(setup.command) && (await this.#withPlace(setup, (place) => new SavedSetup(place, setup).restore())) === true;
  }

  /** Saves the present state for further runs. @param command the set-up that has led to it; null for none */
  async save(command: string | null, dependsOn: (change: TreeChange) => boolean, signal: AbortSignal): Promise<void> {
    await mkdir(this.#savedPath(""));
    for (const folder of this.#folders.filter(existsSync)) {
      // The first run also gets a copy: the original can have hard links into a package cache.
      await rename(folder, this.#savedPath(folder));
      await this.#copySaved(folder, signal);
    }
    this.#saved = { command, dependsOn };
  }

  /** Returns the changes that lead to a checkpoint; null if the saved set-up is not valid for it. */
  async changesFor({ tree }: Checkpoint, { setupCommand, session }: TestRunRequest): Promise<TreeChange[] | null> {
    const [saved, { git }] = [this.#saved, this.#store];
    if (saved === null || saved.command !== (setupCommand || null) || rulesOf(session) !== this.#rules) return null;
    const changes = await changedPaths(git, this.#checkpoint.tree, tree);
    if (changes.some((change) => affectsCheckout(change) || saved.dependsOn(change))) return null;
    return (await pointersAmong(git, objectsAfter(changes))).size === 0 ? changes : null;
  }

  /** Returns to the state after the set-up, and applies the result of `changesFor`. */
  async reset({ tree }: Checkpoint, changes: readonly TreeChange[], signal: AbortSignal): Promise<void> {
    for (const folder of this.#folders) {
      if (existsSync(this.#savedPath(folder)) && (await this.#restore(folder, false))) continue;
      await removeIdleTree(folder);
      if (existsSync(this.#savedPath(folder))) await this.#copySaved(folder, signal);
    }
    if (changes.length === 0) return;
    for (const { path, after } of changes) if (after === null) await removeFile(this.#workspace, path);
    await this.#services.git.sandboxes.use(this.#tenantId, this.#session, {}, async (place) => {
      const git = (await openWorkTree(place)).with({
        GIT_OBJECT_DIRECTORY: join(place.workspace, ".git/objects"),
        GIT_INDEX_FILE: join(place.workspace, ".git/index"),
      });
      const receive = (input: AsyncIterable<Uint8Array>) => git.bytes(["index-pack", "--stdin"], { input, signal });
      await copyObjects({ from: this.#store.git, to: git, revisions: [tree, `^${this.#checkpoint.tree}`], receive, signal });
      await setIndexEntries(git, changes);
      const input = joinRecords(changes.flatMap(({ bytes, after }) => (after === null ? [] : [bytes])));
      await git.bytes(["checkout-index", "--force", "--index", "-z", "--stdin"], { input, signal });
    });
  }

  /** Runs a command with what a terminal of the session receives, which includes no credentials. */
  async run(command: RepositoryCommand): Promise<CommandExit> {
    return (await this.#withPlace(command, (place) => runCommand(place, command))) ?? { exitCode: null, message: AWAITS_CONSENT };
  }

  /** Adds the present files to the store, without ignored ones, and returns their tree. */
  async readTree(signal: AbortSignal): Promise<string> {
    const request = { store: this.#store, previous: this.#checkpoint, earlier: undefined, onRead: () => undefined, signal };
    const read = (place: GitPlace) => takeCheckpoint({ ...request, place });
    const { tree, skipped } = (await this.#services.git.sandboxes.use(this.#tenantId, this.#session, {}, read)).checkpoint;
    const large = skipped.filter(({ reason }) => reason === "size").map(({ path }) => path);
    if (large.length > 0) throw new GitError(`Very large or unreadable files cannot be committed: ${abbreviatedPaths(large)}.`);
    return tree;
  }

  /** Returns null if the code awaits consent. */
  #withPlace<Result>(command: RepositoryCommand, use: (place: SetupPlace) => Promise<Result>): Promise<Result | null> {
    const id = this.#originalId;
    const withGrants = (layout: Layout) => this.#placeOf(command, { id, layout }).then((place) => place && use(place));
    return this.#services.files.sessions.read(this.#tenantId, id, withGrants, ["host-grants.json"]);
  }

  async #placeOf(command: RepositoryCommand, original: { id: string; layout: Layout }): Promise<SetupPlace | null> {
    const { launchSettings, catalogues, layout, logger } = this.#services;
    const [tenantId, session, workspace] = [this.#tenantId, this.#session, this.#workspace];
    const filesPlaced = async () => undefined;
    const starting = { tenantId, session, original, workspace, filesPlaced };
    const given = await launchSettings.collect({ ...starting, signal: command.signal, isTerminal: true });
    if (given.awaitsConsent) return null;
    const environment = { ...given.environment, npm_config_update_notifier: "false", ...(command.name === "test" && TEST_ENVIRONMENT) };
    // An agent may have written its key to a file.
    const secrets = [
      ...given.secrets,
      ...[...catalogues.operator.entries.keys()].flatMap((agentType) => catalogues.operator.secrets(agentType)),
    ];
    return { entry: undefined, layout, tenantId, session, workspace, launchSettings: { ...given, environment, secrets }, logger };
  }

  /** Writes the workspace as `.` and the home as `~`. Their paths reveal the data folder, and do not exist after the run. */
  async withRelativePaths(output: string): Promise<string> {
    let text = output;
    for (const folder of this.#folders) {
      const paths = [folder, await realpath(folder).catch(() => folder)];
      const forms = paths.flatMap((path) => [pathToFileURL(path).href, path]).sort((one, other) => other.length - one.length);
      for (const form of forms) text = text.replaceAll(form, folder === this.#workspace ? "." : "~");
    }
    return text;
  }

  /** Ends its git sandbox and its access to the remote. Never rejects. */
  async end(): Promise<void> {
    const { git, repositories } = this.#services;
    await Promise.all([git.sandboxes.release(this.#session.id), repositories.end(this.#session.id)]);
  }

  /** Call it after `end`. Never rejects. */
  async removeFiles(): Promise<void> {
    const { layout, logger } = this.#services;
    await removeSessionFiles(layout, this.#session.id, removeIdleTree).catch((error: unknown) =>
      logger.warn({ error }, "removing the folder of a test run failed"),
    );
  }

  #savedPath(folder: string): string {
    return resolve(this.#services.layout.session(this.#session.id), "saved", basename(folder));
  }

  async #copySaved(folder: string, signal: AbortSignal): Promise<void> {
    await copyTree(this.#savedPath(folder), folder, signal);
    await this.#restore(folder, true);
  }

  /** Returns false if it has failed, for example at a folder that a test has made unreadable. */
  #restore(folder: string, isFresh: boolean): Promise<boolean> {
    return THREADS.run(this.#tenantId, "restore", { folder, saved: this.#savedPath(folder), isFresh }).then(
      () => true,
      () => false,
    );
  }
}

/** Returns the properties that decide whether and in which sandbox a command runs. */
function rulesOf({ id, agentType, restrictions, source }: SessionRecord): string {
  return JSON.stringify([id, agentType, restrictions, source?.forkCommit]);
}
