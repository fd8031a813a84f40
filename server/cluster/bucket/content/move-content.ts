import { mkdir, stat, truncate } from "node:fs/promises";
import { basename, join } from "node:path";
import { isHash } from "../../../core/storage/data-folder/content-hash.ts";
import { namesIn } from "../../../core/util/files.ts";
import { ARCHIVES } from "../../../features/skills/skill-archives.ts";
import { DiskStore } from "../../../files/uploads/objects/disk-store.ts";
import type { TransferPlaces } from "../places.ts";
import { joinPieces, PIECES, PIECES_OF_TENANT, putPiece } from "./upload-pieces.ts";

/** Copies the objects, skills and unfinished uploads of a tenant from a folder to the bucket. No gateway may run. */
export async function storeContent({ query, bucket, layout }: TransferPlaces, tenantId: string): Promise<void> {
  for await (const { hash } of new DiskStore(layout).list(tenantId)) await bucket.put(tenantId, hash, layout.object(tenantId, hash));
  for (const hash of (await namesIn(layout.skills(tenantId))).map((name) => basename(name, ".zip")).filter(isHash)) {
    await bucket.in(ARCHIVES).put(tenantId, hash, layout.skill(tenantId, hash));
  }
  await query("DELETE FROM upload_pieces WHERE tenant_id = $1", [tenantId]);
  for (const id of await namesIn(layout.uploads(tenantId))) {
    const path = join(layout.uploads(tenantId), id);
    const { size } = await stat(path);
    if (size === 0) continue;
    const name = await putPiece(bucket.in(PIECES), tenantId, path);
    await query("INSERT INTO upload_pieces VALUES ($1, $2, 0, $3, $4)", [tenantId, id, size, name]);
  }
}

/** Returns the number of objects that uploaded files of a tenant need, and that the bucket lacks. */
export async function countMissingObjects({ query, bucket }: TransferPlaces, tenantId: string): Promise<number> {
  const files = await query<{ hash: string }>("SELECT hash FROM registry_files WHERE tenant_id = $1", [tenantId]);
  const missing = new Set(files.map(({ hash }) => hash));
  for await (const { hash } of bucket.list(tenantId)) missing.delete(hash);
  return missing.size;
}

/** Copies the skills and unfinished uploads of a tenant to a folder that has none. An upload that ends meanwhile gets a lower offset. */
export async function restoreContent({ query, bucket, layout }: TransferPlaces, tenantId: string): Promise<void> {
  const skills = bucket.in(ARCHIVES);
  for await (const { hash } of skills.list(tenantId)) {
    await mkdir(layout.skills(tenantId), { recursive: true });
    await skills.copyTo(tenantId, hash, layout.skill(tenantId, hash));
  }
  for (const id of new Set((await query<{ id: string }>(PIECES_OF_TENANT, [tenantId])).map((piece) => piece.id))) {
    const path = join(layout.uploads(tenantId), id);
    await mkdir(layout.uploads(tenantId), { recursive: true });
    const gap = await joinPieces(query, bucket.in(PIECES), { tenantId, id }, path);
    if (gap !== null) await truncate(path, gap);
  }
}
