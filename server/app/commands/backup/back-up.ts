import { existsSync, realpathSync, statSync } from "node:fs";
import { mkdtemp, rename } from "node:fs/promises";
import { dirname, join, relative, resolve } from "node:path";
import type { BucketTransfer } from "../../../cluster/move/bucket-transfer.ts";
import type { BucketConfig } from "../../../core/config/objects.ts";
import { isOmitted } from "../../../core/storage/data-folder/folder-rules.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../../core/storage/data-folder/remove-tree.ts";
import type { BytePath } from "../../../core/util/byte-path.ts";
import { namesIn, syncPath } from "../../../core/util/files.ts";
import { CommandFailure } from "../command-failure.ts";
import { readArchive } from "./archive-reader.ts";
import { writeArchive } from "./archive-writer.ts";
import { BucketObjects } from "./bucket-objects.ts";
import { LiveCopy, type LiveCopyOptions } from "./live-copy.ts";
import type { Manifest } from "./manifest.ts";

/** The place of the data of a gateway or cluster. */
export interface DataPlace {
  /** For a cluster, its shared folder, or that of the local copies. */
  readonly dataDir: string;
  /** Set for a cluster. */
  readonly databaseUrl?: string | undefined;
  /** Set for a cluster whose files are in a bucket. */
  readonly transfer?: BucketTransfer | undefined;
}

export interface BackUpOptions extends DataPlace, Pick<LiveCopyOptions, "includesKeys" | "keyVariable" | "without" | "signal"> {
  readonly file: string;
  readonly bucket: BucketConfig | null;
  /** See `MoveOptions`. */
  readonly acceptsLoss?: boolean;
}

export interface WrittenBackup {
  readonly manifest: Manifest;
  readonly bytes: number;
  /** Files that were changed while they were read. */
  readonly changed: readonly BytePath[];
  /** Sessions whose latest changes were only on the disks of workers. */
  readonly unstored: readonly string[];
}

/** Writes a backup of a gateway or cluster, which may run. The file exists only once it is complete and verified. @throws CommandFailure */
export async function backUp(options: BackUpOptions): Promise<WrittenBackup> {
  const { dataDir, databaseUrl, file, signal } = options;
  // The snapshot of a cluster is older than the copy of its files.
  const createdAt = new Date().toISOString();
  const source = new Layout(resolve(dataDir));
  await checkPlaces(source, options);
  const scratch = await mkdtemp(`${resolve(file)}.partial-`);
  let bucket: BucketObjects | null = null;
  try {
    if (options.bucket !== null) bucket = await BucketObjects.open(options.bucket, signal);
    const { unstored, ...data } =
      databaseUrl === undefined ? { layout: source, unstored: [] } : await takeSnapshot(databaseUrl, options, scratch);
    const copy = new LiveCopy({ ...options, ...data, scratch, bucket });
    const written = join(scratch, "archive");
    await writeArchive(written, copy.items(), () => ({ ...copy.manifest(), createdAt }), signal);
    const manifest = await readArchive(written, signal);
    checkIsNew(file);
    await rename(written, file);
    await syncPath(dirname(file));
    return { manifest, bytes: statSync(file).size, changed: copy.changed, unstored };
  } finally {
    bucket?.close();
    await removeTree(scratch);
  }
}

/** Writes the databases of a cluster as a single gateway has them, so that both have the same kind of archive. */
async function takeSnapshot(
  databaseUrl: string,
  { transfer, acceptsLoss, signal, ...place }: BackUpOptions,
  scratch: string,
): Promise<Pick<LiveCopyOptions, "layout" | "problems"> & Pick<WrittenBackup, "unstored">> {
  const { exportSnapshot } = await import("../../../cluster/move/export-folder.ts");
  const dataDir = join(scratch, "snapshot");
  const filesDir = transfer === undefined ? place.dataDir : dataDir;
  const lacking = await exportSnapshot({ databaseUrl, filesDir, dataDir, transfer, acceptsLoss, report: () => undefined }, signal);
  return { layout: new Layout({ root: dataDir, shared: { root: filesDir, gatewayId: "" } }), ...lacking };
}

async function checkPlaces(layout: Layout, { file, databaseUrl }: BackUpOptions): Promise<void> {
  const names = await namesIn(layout.root);
  if (existsSync(layout.unfinishedRestore)) throw new CommandFailure(`A restore of ${layout.root} is not complete. Run it again first.`);
  if (databaseUrl === undefined && !existsSync(layout.journal)) {
    throw new CommandFailure(`There is no data of a gateway in ${layout.root}. Name the gateway's folder with --data-dir or DATA_DIR.`);
  }
  checkIsNew(file);
  if (!existsSync(dirname(file))) throw new CommandFailure(`The folder ${dirname(file)} does not exist. Create it first.`);
  const folder = realpathSync(dirname(file));
  // Entries of the data folder may be links to other disks.
  const read = [layout.root, ...names.filter((name) => !isOmitted(name)).map((name) => join(layout.root, name))].filter(existsSync);
  if (read.some((path) => !/^\.\.(\/|$)/.test(relative(realpathSync(path), folder)))) {
    throw new CommandFailure(`${file} is inside the data folder, and would be lost with it. Name a file in another folder.`);
  }
}

function checkIsNew(file: string): void {
  if (existsSync(file)) throw new CommandFailure(`${file} already exists. Name a new file.`);
}
