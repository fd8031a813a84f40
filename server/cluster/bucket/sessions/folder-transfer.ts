import { randomUUID } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathText } from "../../../core/util/byte-path.ts";
import type { TransferPlaces } from "../places.ts";
import { FolderScan } from "./folder-scan.ts";
import { Manifest } from "./manifest.ts";
import { adaptToPlace, realWorkspace } from "./moved-folder.ts";
import { packFolder } from "./pack-folder.ts";
import { SegmentReader } from "./segment-reader.ts";
import { borrowedMirror, selectFiles } from "./selection.ts";
import { readRow, removeRow, type StoredState } from "./state-rows.ts";
import { unpackFolder } from "./unpack-folder.ts";

/* For commands. Transfer the mirrors of the tenant first. */

/** Folder of the segments in the bucket, below that of each tenant. */
export const SEGMENTS = "sessions";

/** Replaces the stored state of a session by its folder, which stays unchanged. No gateway may run. */
export async function storeSessionFolder(
  { query, bucket, layout }: TransferPlaces,
  tenantId: string,
  sessionId: string,
  report: (line: string) => void,
): Promise<void> {
  await removeRow(query, tenantId, sessionId);
  const scan = await FolderScan.of(layout, sessionId);
  if (scan === null) return;
  const scratch = await mkdtemp(join(tmpdir(), "diminuendo-segment-"));
  try {
    const [selection, file] = [await selectFiles(layout, sessionId, []), join(scratch, "segment")];
    const [listing, checkpoints] = [await scan.list(new Map(), selection.omits), layout.checkpoints(sessionId)];
    const { segment } = await packFolder({ scan, selection, checkpoints, manifest: new Manifest(), listing, file });
    for (const path of scan.unreadable) report(`Not stored: ${JSON.stringify(`sessions/${sessionId}/${pathText(path)}`)} cannot be read.`);
    if (segment === null) return;
    await bucket.in(SEGMENTS).put(tenantId, segment.hash, file);
    const mirror = await borrowedMirror(layout, tenantId, sessionId);
    const state: StoredState = { segments: [segment], mirror, workspace: realWorkspace(layout, sessionId) };
    const sql = "INSERT INTO session_files (tenant_id, session_id, revision, state, bytes, stored_at) VALUES ($1, $2, $3, $4, $5, $6)";
    await query(sql, [tenantId, sessionId, randomUUID(), JSON.stringify(state), segment.bytes, Date.now()]);
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

/** Writes the stored files of a session to a layout that has none of them. Changes no row. @throws GatewayError OBJECTS_UNAVAILABLE */
export async function restoreSessionFolder({ query, bucket, layout }: TransferPlaces, tenantId: string, sessionId: string): Promise<void> {
  const { state } = await readRow(query, tenantId, sessionId);
  if (state === null) return;
  const reader = new SegmentReader(bucket.in(SEGMENTS), tenantId);
  const mirror = state.mirror === null ? null : layout.mirror(tenantId, state.mirror);
  await unpackFolder({ reader, manifest: await reader.manifest(state.segments), folder: layout.session(sessionId), mirror });
  await adaptToPlace(layout, sessionId, mirror, null);
}
