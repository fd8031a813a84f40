import { randomUUID } from "node:crypto";
import { mkdir, rename } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname } from "node:path";
import { namesIn, syncTree } from "../../../core/util/files.ts";
import type { TransferPlaces } from "../places.ts";
import { downloadPack, LostPackError, MIRRORS_FOLDER, type PackBucket, packsIn, uploadObjects, withScratch } from "./mirror-packs.ts";
import { readRefs, writeRefs } from "./mirror-refs.ts";
import { MirrorRows, type StoredMirror } from "./mirror-rows.ts";

/** Stores all mirrors that a tenant has in a folder, while no gateway runs. Does not change the folder. */
export async function storeMirrors({ query, bucket, layout }: TransferPlaces, tenantId: string): Promise<void> {
  const [rows, objects] = [new MirrorRows(query, null, tenantId), bucket.in(MIRRORS_FOLDER)];
  // An incomplete mirror has a suffix.
  for (const name of (await namesIn(layout.mirrors(tenantId))).filter((entry) => !entry.includes("."))) {
    const mirror = layout.mirror(tenantId, name);
    const [refs, names] = [await readRefs(mirror), await packsIn(mirror)];
    const packs = await withScratch(tmpdir(), (scratch) => uploadObjects({ objects, tenantId }, { mirror, scratch }, names, []));
    await rows.remove(name);
    await rows.write(name, null, { id: randomUUID(), version: randomUUID(), refs, packs });
  }
}

/** Restores all mirrors of a tenant into a folder that has none. Only reads the database. Returns the problems of those it skips. */
export async function restoreMirrors({ query, bucket, layout }: TransferPlaces, tenantId: string): Promise<string[]> {
  const [rows, objects] = [new MirrorRows(query, null, tenantId), bucket.in(MIRRORS_FOLDER)];
  const problems: string[] = [];
  for (const name of (await rows.sizes()).keys()) {
    const stored = await rows.read(name);
    if (stored === null) continue;
    await downloadMirror({ objects, tenantId }, stored, layout.mirror(tenantId, name), layout.mirrors(tenantId)).catch((error: unknown) => {
      if (!(error instanceof LostPackError)) throw error;
      problems.push(`tenants/${tenantId}/mirrors/${name} is missing. ${error.message}`);
    });
  }
  return problems;
}

/** Creates a mirror below `scratchParent`, and moves it to its place once it is complete. */
export function downloadMirror(bucket: PackBucket, { packs, refs }: StoredMirror, mirror: string, scratchParent: string): Promise<void> {
  return withScratch(scratchParent, async (scratch) => {
    for (const pack of packs) await downloadPack(bucket, pack, scratch);
    await writeRefs(scratch, {}, refs);
    await syncTree(Buffer.from(scratch));
    await mkdir(dirname(mirror), { recursive: true });
    await rename(scratch, mirror);
  });
}
