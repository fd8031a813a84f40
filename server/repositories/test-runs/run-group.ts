import { mkdir } from "node:fs/promises";
import { basename, posix, resolve } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeSessionFiles } from "../../core/storage/data-folder/remove-tree.ts";
import { nullIfAbsent } from "../../core/util/files.ts";
import { hasMetFullDisk } from "../../core/util/full-disk.ts";
import { parsedJson } from "../../core/util/json.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { holdScratchFolders, scratchFolders, scratchSessionId } from "../../sessions/agent/scratch-sessions.ts";
import { shareObjects } from "../../sessions/api/forking/forked-repository.ts";
import type { Checkpoint } from "../../sessions/git/checkpoint.ts";
import { CheckpointStore, ONLY_CHECKPOINTS } from "../../sessions/git/checkpoint-store.ts";
import { GitError } from "../../sessions/git/git.ts";
import { existingMirror, sessionBase } from "../../sessions/git/session-base.ts";
import { SetupOutput } from "../setup/setup-output.ts";
import { readText } from "./checkpoint-diff.ts";
import { combine } from "./combine.ts";
import { runFix } from "./fix-run.ts";
import { DISK_FULL, unlessDiskFull } from "./run-trouble.ts";
import { type RunServices, RunWorkspace } from "./run-workspace.ts";
import { scriptsOf } from "./runner-settings.ts";
import { narrowedCommand } from "./single-file.ts";
import type { StoredCheckpoint, TestRunRequest, TestRunResult } from "./test-run.ts";

/** Maximum number of set-ups that wait for further runs. */
const MAX_IDLE = 3;
const DEFAULT_TIME_LIMIT_MS = 600_000;
/** Exit codes by which a shell reports that it cannot run or find a program. */
const NOT_STARTED = [126, 127];

/** The runs of one comparison, review or step of a landing on this gateway. They share a store for their checkpoints, and their set-ups. */
export class RunGroup {
  readonly #services: RunServices;
  readonly #name: string;
  readonly #queue = new SerialQueue();
  readonly #checkpoints = new Map<string, Checkpoint>();
  /** The least recently used one comes first. */
  readonly #idle = new Set<RunWorkspace>();
  readonly #stopHolding: () => void;
  #store: CheckpointStore | undefined;
  /** The removal that was begun last. */
  #removal: Promise<void> | undefined;

  /** @param name no other open group has it, on any gateway */
  constructor(services: RunServices, name: string) {
    this.#services = services;
    this.#name = name;
    this.#stopHolding = holdScratchFolders(services.layout, name);
  }

  /** @throws GitError, GatewayError, AgentError */
  async run(request: TestRunRequest, isIsolated: boolean): Promise<TestRunResult> {
    const { signal } = request;
    const { store, checkpoint, storeCommits, notes } = await this.#queue.run("store", () => this.#combine(request));
    const alone = await commandForAdded(store, checkpoint, request);
    const command = alone ?? request.command;
    const reused = request.isFix ? null : await this.#takeIdle(checkpoint, request);
    // Without a sandbox, a set-up can replace what an earlier one has installed outside of its workspace.
    await this.#trim(isIsolated ? MAX_IDLE : 0);
    const workspace = reused?.workspace ?? new RunWorkspace(this.#services, scratchSessionId(this.#name), request, store, checkpoint);
    const disk = store.path;
    let isKept = false;
    try {
      const limited = AbortSignal.any([signal, AbortSignal.timeout(LIMITS.cloneTimeout)]);
      if (reused === null) await storeCommits();
      await (reused === null ? workspace.checkOut(limited) : workspace.reset(checkpoint, reused.changes, limited));
      if (request.isFix)
        return await runFix(workspace, store, checkpoint.tree, request, async () =>
          unlessDiskFull(disk, await runTests(workspace, request)),
        );
      const ran = (reused === null ? await setUp(workspace, request, disk) : null) ?? (await runTests(workspace, { ...request, command }));
      const message = [ran.message ?? [], notes, workspace.notes].flat().join(" ");
      const result = await unlessDiskFull(disk, { ...ran, ...(alone !== null && { isAlone: true }), ...(message !== "" && { message }) });
      // A set-up on a full disk may be incomplete.
      isKept = workspace.isReusable && !signal.aborted && result.cause !== "disk_full";
      return result;
    } catch (error) {
      // Git does not always give the reason why it cannot write a file.
      if (await hasMetFullDisk(disk)) return { ...DISK_FULL, output: "" };
      throw error;
    } finally {
      if (isKept) this.#idle.add(workspace);
      else await this.#discard(workspace);
      // The caller needs space to store the result.
      if (!isKept && (await hasMetFullDisk(disk))) await this.#removal;
    }
  }

  /** Removes all folders. Call it when no run is active. */
  async close(): Promise<void> {
    this.#stopHolding();
    await this.#trim(0);
    await this.#removal;
    await this.#removeFolders();
  }

  async #combine(request: TestRunRequest) {
    request.signal.throwIfAborted();
    this.#store ??= await this.#openStore(request);
    const store = this.#store;
    return {
      store,
      ...(await combine(
        store,
        await this.#fetch(request.tenantId, store, request.code),
        await this.#fetch(request.tenantId, store, request.tests),
        request,
      )),
    };
  }

  async #openStore({ tenantId, session }: TestRunRequest): Promise<CheckpointStore> {
    const { layout, files } = this.#services;
    const base = sessionBase(layout, tenantId, session);
    if (base !== null) await files.mirrors.restore(tenantId, basename(base.mirror));
    // A killed process may have left some.
    await this.#removeFolders();
    const id = scratchSessionId(this.#name);
    await mkdir(layout.session(id), { recursive: true });
    return CheckpointStore.open(layout.checkpoints(id), await existingMirror(layout, tenantId, session));
  }

  async #fetch(tenantId: string, store: CheckpointStore, { sessionId, checkpoint: id, tree }: StoredCheckpoint): Promise<Checkpoint> {
    if (tree !== undefined) return { ...(await this.#fetch(tenantId, store, { sessionId, checkpoint: id })), tree, skipped: [] };
    const known = this.#checkpoints.get(id);
    if (known !== undefined) return known;
    const copy = async (layout: Layout) => {
      const source = await CheckpointStore.open(resolve(layout.checkpoints(sessionId)), null).catch(nullIfAbsent);
      const checkpoint = await source?.read(id);
      if (!source || !checkpoint) throw new GitError("The files of one of the compared sessions are no longer stored.");
      await shareObjects(source, store);
      this.#checkpoints.set(id, checkpoint);
      return checkpoint;
    };
    return this.#services.files.sessions.read(tenantId, sessionId, copy, ONLY_CHECKPOINTS);
  }

  async #takeIdle(checkpoint: Checkpoint, request: TestRunRequest) {
    for (const workspace of [...this.#idle].reverse()) {
      const changes = await workspace.changesFor(checkpoint, request);
      if (changes !== null && this.#idle.delete(workspace)) return { workspace, changes };
    }
    return null;
  }

  async #trim(size: number): Promise<void> {
    for (const workspace of this.#idle) if (this.#idle.size > size && this.#idle.delete(workspace)) await this.#discard(workspace);
  }

  /** Removes a workspace in the background. Waits for the removal before it, so that they do not pile up on the disk. */
  async #discard(workspace: RunWorkspace): Promise<void> {
    await workspace.end();
    const earlier = this.#removal;
    this.#removal = Promise.resolve(earlier).then(() => workspace.removeFiles());
    await earlier;
  }

  async #removeFolders(): Promise<void> {
    const { layout, logger } = this.#services;
    try {
      for (const folder of await scratchFolders(layout, this.#name)) await removeSessionFiles(layout, basename(folder));
    } catch (error) {
      logger.warn({ error }, "removing the folder of a test run failed");
    }
  }
}

/** Returns the command that runs only the added file; null if the whole command has to run. */
async function commandForAdded({ git }: CheckpointStore, { tree }: Checkpoint, request: TestRunRequest): Promise<string | null> {
  const { command, added, prefersAlone } = request;
  if (added === undefined || !prefersAlone) return null;
  return narrowedCommand(command, added, async (folder) => {
    const manifest = await readText(git, tree, posix.join(folder, "package.json"));
    return manifest === "" ? null : scriptsOf(parsedJson(manifest));
  });
}

/** Returns the result of the run if the set-up fails, else null. */
async function setUp(
  workspace: RunWorkspace,
  { setupCommand: command, signal }: TestRunRequest,
  disk: string,
): Promise<TestRunResult | null> {
  if (!command) return workspace.save(null, () => false, signal).then(() => null);
  const output = new SetupOutput();
  const { exitCode, message } = await workspace.setUp({ name: "set-up", command, timeLimitMs: LIMITS.setupTimeout, output, signal });
  const fields = await outputFields(workspace, output);
  if (exitCode !== 0)
    return {
      status: "error",
      cause: "setup_failed",
      message: message ?? `The set-up command failed with exit code ${exitCode}.`,
      ...fields,
    };
  // npm only warns about files that it could not write.
  const result = await unlessDiskFull(disk, { status: "passed", ...fields });
  return result.status === "passed" ? null : result;
}

async function runTests(workspace: RunWorkspace, { command, timeLimitMs, signal, isFix }: TestRunRequest): Promise<TestRunResult> {
  const name = isFix ? "fix" : "test";
  signal.throwIfAborted();
  const [output, startedAt] = [new SetupOutput(), performance.now()];
  const { exitCode, isLate, ...explained } = await workspace.run({
    name,
    command,
    timeLimitMs: timeLimitMs ?? DEFAULT_TIME_LIMIT_MS,
    output,
    signal,
  });
  const ran = { ...explained, durationMs: Math.round(performance.now() - startedAt), ...(await outputFields(workspace, output)) };
  if (exitCode === null) return isLate ? { ...ran, status: "timed_out" } : { ...ran, status: "error", cause: "not_run" };
  if (!NOT_STARTED.includes(exitCode)) return { ...ran, exitCode, status: exitCode === 0 ? "passed" : "failed" };
  return {
    ...ran,
    exitCode,
    status: "error",
    cause: "not_run",
    message: `A program of the ${name} command is missing or cannot run. A set-up command can install it.`,
  };
}

async function outputFields(workspace: RunWorkspace, output: SetupOutput): Promise<Pick<TestRunResult, "output" | "outputTruncated">> {
  return { output: await workspace.withRelativePaths(output.take(true).join("")), ...(output.isTruncated && { outputTruncated: true }) };
}
