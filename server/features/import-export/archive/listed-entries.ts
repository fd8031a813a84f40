import { createHash } from "node:crypto";
import { closeSync, mkdirSync, openSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, sep } from "node:path";
import * as validators from "../../../../generated/gateway/archive-validators.js";
import type { ArchiveEntry, ArchiveManifest } from "../../../../generated/gateway/types.ts";
import { tryDecode } from "../../../../packages/text-files/decode-text.ts";
import { ASSUMED_NAME, composedName, isSystemFile } from "../../../core/util/archive-names.ts";
import { TransferError } from "../transfer-error.ts";
import { ARCHIVE_VERSION, contentHashOf, MANIFEST } from "./archive-format.ts";
import { checkedJson } from "./checked-json.ts";
import type { ThreadContext } from "./thread-context.ts";
import type { ZipEntry, ZipReader } from "./zip-reader.ts";

/** Maximum size of a manifest. It is parsed as a whole. */
const MANIFEST_BYTES = 256 * 1024 * 1024;
/** Errors of the file system that the name of an entry causes. */
export const BAD_NAMES: ReadonlySet<string> = new Set(["EEXIST", "ENOTDIR", "EISDIR", "ENAMETOOLONG", "EINVAL", "EILSEQ"]);

/** The entries that the manifest of an archive lists. Each is verified against its hash while it is read. */
export class ListedEntries {
  readonly contentHash: string;
  readonly #zip: ZipReader;
  readonly #context: ThreadContext;
  readonly #listed: ReadonlyMap<string, ArchiveEntry>;
  readonly #packed: ReadonlyMap<string, ZipEntry>;
  readonly #used = new Set<string>();
  /** Number of folders that were created. One short path can create many. */
  #folders = 0;
  /** Folder of the last file that was extracted. Most files are beside the one before. */
  #lastFolder = "";

  private constructor(zip: ZipReader, folder: string, { entries }: ArchiveManifest, context: ThreadContext) {
    this.#zip = zip;
    this.#context = context;
    this.contentHash = contentHashOf(entries);
    this.#listed = new Map(entries.map((entry) => [entry.name, entry]));
    const packed = new Map<string, ZipEntry>();
    const unlisted: ZipEntry[] = [];
    // A workspace can contain files of operating systems.
    for (const entry of [...zip.entries, ...zip.systemEntries]) {
      const name = entry.name.slice(folder.length);
      if (entry.name.startsWith(folder) && this.#listed.has(name)) packed.set(name, entry);
      else unlisted.push(entry);
    }
    // Exact matches come first, because a workspace can contain a name both composed and decomposed.
    const missing = new Map(entries.filter(({ name }) => !packed.has(name)).map(({ name }) => [composedName(folder + name), name]));
    for (const entry of unlisted) {
      const name = missing.get(composedName(entry.name));
      if (name !== undefined && !packed.has(name)) packed.set(name, entry);
      else if (entry.name !== folder + MANIFEST && !isSystemFile(entry.name)) {
        const reason = `The manifest does not list the entry.${entry.isNameAssumed ? ` ${ASSUMED_NAME}` : ""}`;
        context.tally.error({ entry: entry.name }, entry.defect ?? reason);
      }
    }
    this.#packed = packed;
  }

  /**
   * Reads the manifest of an archive, and reports the entries that it does not list.
   *
   * @throws TransferError if the manifest is bad
   */
  static async open(zip: ZipReader, manifest: ZipEntry, context: ThreadContext): Promise<ListedEntries> {
    const { archiveEntries } = context.limits;
    try {
      const text = manifest.size > MANIFEST_BYTES ? null : await readText(zip.read(manifest));
      const parsed = checkedJson<ArchiveManifest>(text, validators.ArchiveManifest);
      if (parsed.version > ARCHIVE_VERSION) throw new TransferError(`The archive has version ${parsed.version}. Update this gateway.`);
      if (parsed.entries.length > archiveEntries) throw new TransferError(`It lists more than ${archiveEntries} entries.`);
      return new ListedEntries(zip, manifest.name.slice(0, -MANIFEST.length), parsed, context);
    } catch (error) {
      throw error instanceof TransferError ? new TransferError(`${MANIFEST} cannot be used. ${error.message}`) : error;
    }
  }

  /** All entries, in the order of the manifest. */
  get all(): ArchiveEntry[] {
    return [...this.#listed.values()];
  }

  find(name: string): ArchiveEntry | undefined {
    return this.#listed.get(name);
  }

  /** Marks entries as known, although they are not read. */
  skip(names: Iterable<string>): void {
    for (const name of names) this.#used.add(name);
  }

  /** Lists the entries that were neither read nor skipped. */
  unused(): string[] {
    return [...this.#listed.keys()].filter((name) => !this.#used.has(name));
  }

  /** Returns why an entry cannot be read, as far as that is known without reading it; null if nothing is known. */
  defectOf(name: string): string | null {
    const [listed, packed] = [this.#listed.get(name), this.#packed.get(name)];
    if (listed === undefined || packed === undefined) return "The entry is missing from the archive.";
    return (
      packed.defect ?? (packed.size === listed.size ? null : `The entry has ${packed.size} bytes, but the manifest lists ${listed.size}.`)
    );
  }

  /** Reads an entry. @throws TransferError if it is missing or bad, which may only be found after its last piece */
  async *read(name: string): AsyncGenerator<Buffer> {
    this.#used.add(name);
    const defect = this.defectOf(name);
    if (defect !== null) throw new TransferError(defect);
    const digest = createHash("sha256");
    for await (const piece of this.#zip.read(this.#packed.get(name) as ZipEntry)) {
      this.#context.checkAborted();
      digest.update(piece);
      yield piece;
    }
    if (digest.digest("hex") !== this.#listed.get(name)?.hash)
      throw new TransferError("The content does not match its hash in the manifest.");
  }

  /** Reads an entry of at most `archiveJsonBytes`; null if it is larger, or not UTF-8. @throws TransferError like `read` */
  async text(name: string): Promise<string | null> {
    return (this.#listed.get(name)?.size ?? 0) > this.#context.limits.archiveJsonBytes ? null : readText(this.read(name));
  }

  /**
   * Writes an entry to a new file. Leaves no file if that fails.
   *
   * @param hash the hash that the entry must have, because it is stored under it
   * @throws TransferError like `read`, and if the file system rejects the name
   */
  async extract(name: string, path: string, hash?: string): Promise<void> {
    this.#used.add(name);
    const listed = this.#listed.get(name);
    // Nothing is created before the name is known to be safe.
    const defect = this.defectOf(name);
    if (defect !== null) throw new TransferError(defect);
    if (hash !== undefined && listed?.hash !== hash) throw new TransferError("The content does not match the hash in its name.");
    const folder = dirname(path);
    if (folder !== this.#lastFolder) this.makeFolder(folder);
    this.#lastFolder = folder;
    const file = withValidName(() => openSync(path, "wx", listed?.executable ? 0o777 : 0o666));
    try {
      for await (const piece of this.read(name)) writeFileSync(file, piece);
    } catch (error) {
      rmSync(path);
      throw error;
    } finally {
      closeSync(file);
    }
  }

  /** Creates a symbolic link in an existing folder. @throws TransferError if the file system rejects it */
  makeLink(path: string, target: string): void {
    this.#context.checkAborted();
    if (target.includes("\0")) throw new TransferError("The target of the link contains NUL.");
    withValidName(() => symlinkSync(target, path));
  }

  /** Creates a folder with its parents. @throws TransferError if the file system rejects the name, or the archive has too many folders */
  makeFolder(path: string): void {
    const { checkAborted, limits } = this.#context;
    checkAborted();
    if (this.#folders >= limits.archiveEntries) throw new TransferError(`The archive has more than ${limits.archiveEntries} folders.`);
    const first = withValidName(() => mkdirSync(path, { recursive: true }));
    if (first !== undefined) this.#folders += path.slice(first.length).split(sep).length;
  }
}

/** Creates a file or folder. @throws TransferError if the file system rejects its name */
function withValidName<Result>(create: () => Result): Result {
  try {
    return create();
  } catch (error) {
    if (!BAD_NAMES.has((error as NodeJS.ErrnoException).code ?? "")) throw error;
    throw new TransferError("The name is too long or not valid, or another entry has taken it.");
  }
}

async function readText(pieces: AsyncIterable<Buffer>): Promise<string | null> {
  return tryDecode(Buffer.concat(await Array.fromAsync(pieces)), "utf-8");
}
