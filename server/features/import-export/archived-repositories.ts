import { createReadStream, createWriteStream, existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import type { ArchivedCheckpoints } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoints.ts";
import { expectSuccess, Git, GitError } from "../../sessions/git/git.ts";
import { baseOf } from "../../sessions/git/session-base.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { workspaceOf } from "../../sessions/workspace-of.ts";
import { sessionEntries, waitingPack } from "./archive/archive-format.ts";
import type { PackedCheckpoints } from "./archive/session-export.ts";
import type { ReadSession } from "./archive/session-source.ts";
import type { TransferRun } from "./transfer-services.ts";

const CHECKPOINT_REFS = "refs/checkpoints/";

/**
 * Takes a checkpoint of a session, and writes all of its checkpoints to a pack that borrows nothing. Returns null if the session has no
 * repository, or if that fails, which is reported.
 */
export async function packCheckpoints(record: SessionRecord, run: TransferRun): Promise<PackedCheckpoints | null> {
  const { storage, takeCheckpoint, checkpoints, tenantId, folder, tally, signal } = run;
  const { layout } = storage;
  const sessionId = record.id;
  if (!existsSync(layout.checkpoints(sessionId)) && !existsSync(join(workspaceOf(layout, record), ".git", "HEAD"))) return null;
  try {
    const { current } = await takeCheckpoint({ tenantId, sessionId }, signal);
    const store = await checkpoints.storeOf(tenantId, record);
    const refs = await store.git.text(["for-each-ref", "--format=%(objectname)", CHECKPOINT_REFS]);
    if (refs === "") return null;
    const ids = refs.split("\n");
    const base = await baseCommit(store, record, current, run);
    const path = join(folder, `${sessionId}.pack`);
    const input = `${[...ids, ...(base === null ? [] : [base])].join("\n")}\n`;
    const pack = ["pack-objects", "--revs", "--stdout", "--delta-base-offset", "--quiet"];
    expectSuccess(await store.git.read(pack, { input, signal }, (output) => pipeline(output, createWriteStream(path))));
    return { path, described: { ids, ...(current === null ? {} : { current }), ...(base === null ? {} : { base }) } };
  } catch (error) {
    if (!(error instanceof GitError || error instanceof GatewayError)) throw error;
    tally.error({ entry: sessionEntries(sessionId).checkpoints }, `The checkpoints are not exported. ${error.message}`);
    return null;
  }
}

/** Returns the commit with which the changes of a session are compared; null if there is none. */
async function baseCommit(store: CheckpointStore, record: SessionRecord, current: string | null, run: TransferRun) {
  const base = baseOf(run.storage.layout, run.tenantId, record);
  const commitOf = async (git: Git, args: readonly string[]) => (await git.run(args)).output.toString().trim() || null;
  const resolve = (git: Git, ref: string) => commitOf(git, ["rev-parse", "--verify", "--quiet", `${ref}^{commit}`]);
  const head = current === null ? null : (await store.read(current))?.head;
  if (base !== null && head && existsSync(base.mirror)) {
    const mirror = Git.outside(base.mirror);
    const tip = (await resolve(mirror, `refs/heads/${base.ref}`)) ?? (await resolve(mirror, `refs/tags/${base.ref}`));
    const common = tip === null ? null : await commitOf(store.git, ["merge-base", tip, head]);
    if (common !== null) return common;
  }
  return resolve(store.git, "refs/base");
}

/** Drops the source of an imported session unless the tenant has that repository. */
export async function withOwnSource(session: ReadSession, { storage, tenantId, tally }: TransferRun): Promise<ReadSession> {
  const { record, originalId } = session;
  if (!record?.source) return session;
  // @reads repositories: an archive can name the repository of any tenant.
  const sql = "SELECT 1 FROM repositories WHERE id = ?";
  if ((await storage.query({ kind: "registry", tenantId }, sql, [record.source.repositoryId])).length > 0) return session;
  const message = "The repository of the session is not registered here. The session keeps its history, but cannot push or deliver it.";
  tally.warn({ entry: sessionEntries(originalId ?? record.id).session }, message);
  return { ...session, record: { ...record, source: null } };
}

/** Fills the store of an imported session whose folder is in place, and restores its repository. Reports a bad pack. */
export async function unpackCheckpoints(
  record: SessionRecord,
  { ids, current, base }: ArchivedCheckpoints,
  entry: string,
  run: TransferRun,
) {
  const { storage, checkpoints, tenantId, tally, signal } = run;
  const path = waitingPack(storage.layout, record.id);
  // The thread has reported why the entry is missing.
  if (!existsSync(path)) return;
  try {
    const store = await checkpoints.storeOf(tenantId, record);
    await store.receive(createReadStream(path), ids, signal);
    if (base !== undefined) await store.git.bytes(["update-ref", "refs/base", `${base}^{commit}`]);
    if (current !== undefined) await checkpoints.restore(tenantId, record, current, signal);
  } catch (error) {
    if (!(error instanceof GitError)) throw error;
    tally.error({ entry }, `The session has its files, but not its repository. ${error.message}`);
  } finally {
    await rm(path, { force: true });
  }
}
