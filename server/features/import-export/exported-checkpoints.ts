import { createWriteStream, existsSync } from "node:fs";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { textOrNull } from "../../repositories/git-commands.ts";
import { versionBlobs } from "../../sessions/git/checkpoint-files.ts";
import { ALTERNATES, CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import { limited } from "../../sessions/git/checkpoints.ts";
import { expectSuccess, Git, GitError } from "../../sessions/git/git.ts";
import { ReducedWorkspaces } from "../../sessions/git/reduced-workspaces.ts";
import { mirroredRef, sessionBase } from "../../sessions/git/session-base.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionGit } from "../../sessions/session-git.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { workspaceOf } from "../../sessions/session-record.ts";
import { sessionEntries } from "./archive/archive-format.ts";
import type { ExtractedVersions, PackedCheckpoints } from "./archive/session-export.ts";
import { findStoredRefs, storeRefs, tipsOf, unreadRefs } from "./repository-refs.ts";
import type { ExportedState, TransferRun } from "./transfer-services.ts";

const CHECKPOINT_REFS = "refs/checkpoints/";

/** Takes the checkpoint of an export, on the gateway that owns the session. @throws GatewayError CONFLICT if git fails */
export async function takeExportedState(
  git: SessionGit,
  tenantId: string,
  session: SessionRuntime,
  signal?: AbortSignal,
): Promise<ExportedState> {
  try {
    if (session.workspace.lacksFolder) await session.workspace.restoreFolder();
    const checkpoint = await git.checkpoints.take(tenantId, session, signal);
    await session.log.whenCommitted(session.log.lastSeq);
    if (checkpoint === null) return { current: null, otherRefs: [] };
    const store = await git.checkpoints.storeOf(tenantId, session.record);
    const refs = await limited("Reading the branches", [signal], (stop) =>
      git.checkpoints.between(tenantId, session.record, (place) => storeRefs(place, store, checkpoint, stop)),
    ).catch(unreadRefs);
    return { current: checkpoint.id, ...refs };
  } catch (error) {
    throw error instanceof GitError ? new GatewayError("CONFLICT", error.message) : error;
  }
}

/** Has the owner take a checkpoint. Returns null if the session has no repository, or if that fails, which is reported. */
export async function checkpointForExport(record: SessionRecord, run: TransferRun): Promise<ExportedState | null> {
  const { storage, takeCheckpoint, storeFiles, tenantId, signal } = run;
  const key = { tenantId, sessionId: record.id };
  const hasRepository = async (layout: Layout) =>
    existsSync(layout.checkpoints(record.id)) || existsSync(join(workspaceOf(layout, record), ".git", "HEAD"));
  await storeFiles(key, signal);
  if (!(await storage.files.sessions.read(tenantId, record.id, hasRepository, ["checkpoints/HEAD", "workspace/.git/HEAD"]))) return null;
  return takeCheckpoint(key, signal).catch((error: unknown) => reportFailure(error, record, run));
}

/**
 * Writes all checkpoints and refs of a session to a pack that borrows nothing. Returns null if there is none, or if that fails, which is reported.
 *
 * @param layout see `SessionFiles.read`
 */
export async function packCheckpoints(
  record: SessionRecord,
  state: ExportedState,
  layout: Layout,
  run: TransferRun,
): Promise<PackedCheckpoints | null> {
  const { storage, git, tenantId, folder, signal } = run;
  const [sessionId, isCopy] = [record.id, layout.files !== storage.layout.files];
  try {
    const mayBeHeld = state.current === null && !storage.files.sessions.checkpointsWhileHeld;
    const complete = isCopy || mayBeHeld ? await completeCopy(record, state, layout, run) : state;
    const { current, stored = {} } = complete;
    const store = await (isCopy ? CheckpointStore.open(layout.checkpoints(sessionId), null) : git.checkpoints.storeOf(tenantId, record));
    const refs = await store.git.text(["for-each-ref", "--format=%(objectname)", CHECKPOINT_REFS]);
    if (refs === "") return null;
    const ids = refs.split("\n");
    const base = await baseCommit(store, record, current, run);
    const path = join(folder, `${sessionId}.pack`);
    const input = `${[...ids, ...tipsOf(stored), ...(base === null ? [] : [base])].join("\n")}\n`;
    const pack = ["pack-objects", "--revs", "--stdout", "--delta-base-offset", "--quiet"];
    expectSuccess(await store.git.read(pack, { input, signal }, (output) => pipeline(output, createWriteStream(path))));
    const described = { ids, ...(current === null ? {} : { current }), ...(base === null ? {} : { base }), ...stored };
    return { path, described, missingRefs: missingRefs(complete) };
  } catch (error) {
    return reportFailure(error, record, run);
  }
}

/** Returns the report of the refs that a state lacks; null if it has all. Pure. */
function missingRefs({ stored, otherRefs, failure = "Export again when a worker can run the session." }: ExportedState): string | null {
  if (stored === undefined) return `Other branches, tags and the stash are not exported. ${failure}`;
  return otherRefs.length === 0 ? null : `Some refs are not exported, such as ${otherRefs.join(", ")}. ${failure}`;
}

/** Restores the copy of a reduced workspace. Its checkpoint takes the place of one that no worker was there to take. */
async function completeCopy(
  record: SessionRecord,
  state: ExportedState,
  layout: Layout,
  { tenantId, tally, signal }: TransferRun,
): Promise<ExportedState> {
  const workspaces = new ReducedWorkspaces(layout);
  const current = (await workspaces.checkpointOf(record.id)) ?? state.current;
  await workspaces.restore(tenantId, record);
  if (current === null && existsSync(join(layout.workspace(record.id), ALTERNATES))) {
    tally.error(
      { entry: sessionEntries(record.id).checkpoints },
      "The files are exported, but their repository is incomplete. Export again when a worker can run the session.",
    );
  }
  if (current === null || state.stored !== undefined || state.failure !== undefined) return { ...state, current };
  const store = await CheckpointStore.open(layout.checkpoints(record.id), null);
  const checkpoint = await store.read(current);
  if (checkpoint === null) return { ...state, current };
  return { ...(await findStoredRefs(layout.workspace(record.id), store, checkpoint, signal).catch(unreadRefs)), current };
}

/** Throws errors again that another attempt of the job may not meet. */
function reportFailure(error: unknown, { id }: SessionRecord, { tally }: TransferRun): null {
  if (!(error instanceof GitError || (error instanceof GatewayError && error.code !== "OBJECTS_UNAVAILABLE"))) throw error;
  tally.error({ entry: sessionEntries(id).checkpoints }, `The checkpoints are not exported. ${error.message}`);
  return null;
}

/**
 * Writes the file versions whose content the checkpoints have, so that they are exported even if the checkpoints are not. Reports a
 * failure, and returns undefined then.
 *
 * @param folder gets a folder with the ID of the session
 * @param earlier versions that are left out
 */
export async function extractVersions(
  sessionId: string,
  folder: string,
  layout: Layout,
  { tally }: TransferRun,
  earlier?: ExtractedVersions,
): Promise<ExtractedVersions | undefined> {
  const blobs = versionBlobs(layout, sessionId);
  const hashes = [...(await blobs.references()).keys()].filter((hash) => !earlier?.has(hash));
  return blobs.extract(hashes, join(folder, sessionId)).catch((error: unknown) => {
    if (!(error instanceof GitError)) throw error;
    tally.error({ entry: sessionEntries(sessionId).versions }, `Some file versions are not exported. ${error.message}`);
    return undefined;
  });
}

/** Returns the commit with which the changes of a session are compared; null if there is none. */
async function baseCommit(store: CheckpointStore, record: SessionRecord, current: string | null, run: TransferRun) {
  const base = sessionBase(run.storage.layout, run.tenantId, record);
  const resolve = (git: Git, ref: string) => textOrNull(git, ["rev-parse", "--verify", "--quiet", `${ref}^{commit}`]);
  const { head, merging = [] } = (current === null ? null : await store.read(current)) ?? {};
  if (base !== null && head && existsSync(base.mirror)) {
    const mirror = Git.outside(base.mirror);
    const branch = mirroredRef(base.remote, `refs/heads/${base.ref}`);
    const tip = (await resolve(mirror, branch)) ?? (await resolve(mirror, `refs/tags/${base.ref}`));
    const common = tip === null ? null : await textOrNull(store.git, ["merge-base", tip, head, ...merging]);
    if (common !== null) return common;
  }
  return resolve(store.git, "refs/base");
}
