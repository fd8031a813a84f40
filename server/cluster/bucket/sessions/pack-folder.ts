import { createHash } from "node:crypto";
import { Git } from "../../../sessions/git/git.ts";
import { objectHeaders, streamObjects } from "../../../sessions/git/read-objects.ts";
import { type FolderScan, type Found, type Listing, type Stamps, WORKING_FILE } from "./folder-scan.ts";
import type { Entry, Manifest, Segment } from "./manifest.ts";
import { SegmentWriter } from "./segment-writer.ts";
import { LARGE_OBJECT_BYTES, type Selection } from "./selection.ts";

export interface Packing {
  readonly scan: FolderScan;
  readonly selection: Selection;
  /** Path of the session's checkpoints. */
  readonly checkpoints: string;
  /** The stored state. It receives the changes, so discard it if they are not committed. */
  readonly manifest: Manifest;
  /** A listing against stamps that hold for the manifest. */
  readonly listing: Listing;
  /** Whether no turn, command or person has been at work since that listing began. */
  readonly isIdle?: () => boolean;
  /** Path for the new segment. */
  readonly file: string;
}

/** Number of passes after which other files than those of git may still be changing, and after which packing fails. */
const PASSES = { enough: 3, max: 10 };
const OF_GIT = /^(checkpoints\/|workspace\/\.git\/(objects|refs|packed-refs))/;
const CHECKPOINT_REFS = "checkpoints/refs/checkpoints";
const PERMISSIONS = 0o1777;
/** Number of objects for which git is asked at a time. */
const OBJECTS_AT_ONCE = 5000;

/**
 * Writes the changes of a folder as a segment; null if there are none. Repeats until a pass finds nothing new, so that files which
 * belong together are from one moment.
 */
export async function packFolder(packing: Packing): Promise<{ segment: Segment | null; stamps: Stamps }> {
  const { scan, selection, manifest } = packing;
  const writer = new SegmentWriter(manifest, packing.file);
  let { stamps, changed } = packing.listing;
  if (stamps.has(CHECKPOINT_REFS) && !manifest.entries.has(CHECKPOINT_REFS)) await addLargeTrees(packing, writer);
  for (let pass = 1; pass <= PASSES.max; pass++) {
    // The next pass finds the packs that have these objects.
    const objects = pass === 1 && stamps.has("checkpoints/HEAD") ? await findObjects(packing, changed) : new Map<string, string>();
    const paths: string[] = [];
    for (const found of changed) {
      const entry = await entryOf(packing, writer, found, objects.get(found.path));
      if (entry === null) stamps.delete(found.path);
      // A pack that has vanished was combined into one that the listing may lack.
      if (writer.setEntry(found.path, entry) || (entry === null && found.path.startsWith("checkpoints/"))) paths.push(found.path);
    }
    for (const path of manifest.entries.keys()) if (!stamps.has(path) && writer.setEntry(path, null)) paths.push(path);
    const isSettled = paths.length === 0 || (pass >= PASSES.enough && !paths.some((path) => OF_GIT.test(path)));
    if (isSettled) return { segment: await writer.finish(), stamps };
    const glanced = packing.isIdle?.() ? await scan.glance(stamps, selection.omits) : null;
    ({ stamps, changed } = glanced ?? (await scan.list(stamps, selection.omits)));
  }
  throw new Error("The repository kept changing while it was read.");
}

/** Adds the chunks of git's listings of large folders, so that the first turn in one uploads as little as the later ones. */
async function addLargeTrees({ checkpoints }: Packing, writer: SegmentWriter): Promise<void> {
  const git = Git.outside(checkpoints, { GIT_DIR: checkpoints });
  const trees = await git
    .text(["rev-list", "--all", "--max-count=1", "--objects", "--no-object-names", "--filter=blob:none"])
    .then((ids) => objectHeaders(git, ids.split("\n")))
    .catch(() => []);
  const large = trees.flatMap(({ id, size }) => (size > LARGE_OBJECT_BYTES ? [id] : []));
  await streamObjects(git, large, async (_index, pieces) => void (await writer.addContent(pieces)));
}

async function entryOf(packing: Packing, writer: SegmentWriter, found: Found, object: string | undefined): Promise<Entry | null> {
  const { scan, selection, manifest } = packing;
  const { path, stats, target } = found;
  const permissions = stats.mode & PERMISSIONS;
  if (stats.isDirectory()) return { permissions };
  const facts = { permissions, time: Math.floor(stats.mtimeMs) || 0 };
  if (target !== undefined) return { ...facts, target };
  if (object !== undefined) return { ...facts, object };
  const former = manifest.entries.get(path)?.object;
  if (former !== undefined && former === (await objectIdOf(scan, found))) return { ...facts, object: former };
  const convert = selection.converterOf(path, stats);
  const runs = await scan.read(found, async (pieces) =>
    writer.addContent(convert === undefined ? pieces : [await convert(Buffer.concat(await Array.fromAsync(pieces)))]),
  );
  return runs && { ...facts, runs };
}

/** Returns the IDs of the working files whose bytes the checkpoints or their mirror have, by path. */
async function findObjects({ scan, checkpoints }: Packing, changed: readonly Found[]): Promise<Map<string, string>> {
  const files = changed.filter(({ path, stats }) => stats.isFile() && stats.size > 0 && WORKING_FILE.test(path));
  const objects = new Map<string, string>();
  for (let at = 0; at < files.length; at += OBJECTS_AT_ONCE) {
    const ids = new Map<string, string>();
    for (const file of files.slice(at, at + OBJECTS_AT_ONCE)) ids.set(file.path, (await objectIdOf(scan, file)) ?? "");
    // Without git, the files are stored like any others.
    const headers = await objectHeaders(Git.outside(checkpoints, { GIT_DIR: checkpoints }), [...ids.values()]).catch(() => []);
    const present = new Set(headers.map(({ id }) => id));
    for (const [path, id] of ids) if (present.has(id)) objects.set(path, id);
  }
  return objects;
}

function objectIdOf(scan: FolderScan, file: Found): Promise<string | null> {
  return scan.read(file, async (pieces) => {
    const hash = createHash("sha1").update(`blob ${file.stats.size}\0`);
    for await (const piece of pieces) hash.update(piece);
    return hash.digest("hex");
  });
}
