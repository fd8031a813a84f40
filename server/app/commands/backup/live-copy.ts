import { createHash } from "node:crypto";
import { existsSync, lstatSync, readFileSync, rmSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { CONFIGURATION_FILE, isOmitted, KEY_VARIABLE_FILE, lossWithout } from "../../../core/storage/data-folder/folder-rules.ts";
import { type Layout, segmentName } from "../../../core/storage/data-folder/layout.ts";
import { readFileIdentity } from "../../../core/storage/projections/session-database.ts";
import type { BytePath } from "../../../core/util/byte-path.ts";
import { namesIn } from "../../../core/util/files.ts";
import { ownVersion } from "../../../core/util/own-version.ts";
import { OWN_FOLDER } from "../../../features/settings/config-store.ts";
import { TreeEntry } from "../../../files/workspace/tree-entry.ts";
import { DATABASE_FILE } from "../../../identity/provider/store/sqlite-accounts.ts";
import { CommandFailure } from "../command-failure.ts";
import { fileItem, folderItem, type Item } from "./archive-writer.ts";
import type { BucketObjects, ListedObject } from "./bucket-objects.ts";
import { backUpConfiguration } from "./configuration.ts";
import { DatabaseCopies, type DatabaseCopy, withDatabase } from "./database-copies.ts";
import { displayPath } from "./entry.ts";
import { FolderItems, linkTarget } from "./folder-items.ts";
import type { DatabaseKind, Manifest, OutsidePart } from "./manifest.ts";
import { PendingLog, type RegisteredSession } from "./pending-log.ts";
import { hasObject, hasSession, purgedTenants, readRegistry } from "./registry-facts.ts";
import { WorkspaceCopies } from "./workspace-copies.ts";

export interface LiveCopyOptions {
  /** For a cluster, `root` has a snapshot of its databases. */
  readonly layout: Layout;
  /** Data that the layout is known to lack. */
  readonly problems?: readonly string[];
  /** Folder for copies of databases. */
  readonly scratch: string;
  readonly includesKeys: boolean;
  /** Value of `ENCRYPTION_KEYS`; empty if it is not set. */
  readonly keyVariable: string;
  readonly without: readonly OutsidePart[];
  readonly bucket: BucketObjects | null;
  readonly signal: AbortSignal;
}

/** Number of problems that the manifest names. */
const NAMED_PROBLEMS = 100;
/** Entries that have their own step. */
const LATER = /^(sessions|tenants|sessions\/[^/]+\/checkpoints)$/;

/**
 * Reads a data folder while its gateway runs. Whatever refers to something is read before it, so that nothing is missing: registries
 * before events, events before files, and clones before the mirrors from which they borrow.
 */
export class LiveCopy {
  /** Files that were changed while they were read. */
  readonly changed: BytePath[] = [];
  readonly #options: LiveCopyOptions;
  readonly #createdAt = new Date().toISOString();
  readonly #copies: DatabaseCopies;
  readonly #log: PendingLog;
  readonly #files: FolderItems;
  readonly #workspaces: WorkspaceCopies;
  readonly #sessions = new Map<string, RegisteredSession>();
  /** Objects of each tenant that has a registry. */
  readonly #objects = new Map<string, readonly ListedObject[]>();
  /** Paths of folders and objects that were yielded, outside of sessions. */
  readonly #yielded = new Set<BytePath>();
  readonly #omittedKeys: Record<string, string | null> = {};
  readonly #problems: string[];

  constructor(options: LiveCopyOptions) {
    this.#options = options;
    this.#problems = [...(options.problems ?? [])];
    this.#copies = new DatabaseCopies(options.scratch);
    this.#log = new PendingLog(join(options.scratch, "pending"));
    this.#workspaces = new WorkspaceCopies(options.layout);
    this.#files = new FolderItems({
      includes: (path) => !this.#workspaces.omits(path) && this.#includes(path),
      onProblem: (problem) => this.#problems.push(problem),
      onChanged: (path) => this.changed.push(path),
    });
  }

  /** Call it after the last item. */
  manifest(): Manifest {
    const further = this.#problems.length - NAMED_PROBLEMS;
    return {
      createdAt: this.#createdAt,
      gatewayVersion: ownVersion(),
      schemas: this.#copies.schemas,
      tenants: this.#objects.size,
      sessions: this.#sessions.size,
      includesKeys: this.#options.includesKeys,
      omittedKeys: this.#omittedKeys,
      without: this.#options.without,
      problems: [...this.#problems.slice(0, NAMED_PROBLEMS), ...(further > 0 ? [`There are ${further} further problems.`] : [])],
    };
  }

  /** Yields the content of the archive. @throws CommandFailure */
  async *items(): AsyncGenerator<Item> {
    for await (const item of this.#inOrder()) {
      if (!item.path.startsWith("sessions/")) {
        if (this.#yielded.has(item.path)) continue;
        this.#yielded.add(item.path);
      }
      if (item.type === "directory") await this.#workspaces.enter(item.path);
      yield item;
    }
  }

  async *#inOrder(): AsyncGenerator<Item> {
    const { layout, scratch, signal, without } = this.#options;
    for (const path of ["sessions", "tenants", OWN_FOLDER]) this.#isFolder(path);
    const original = readFileIdentity(layout.journal);
    const purged = purgedTenants(layout);
    const configuration = without.includes("configuration")
      ? null
      : await backUpConfiguration(join(layout.root, OWN_FOLDER), scratch, signal);
    // A session whose registry is damaged has only its folder.
    const sessionFolders = await namesIn(layout.sessions);
    const tenantIds = (await namesIn(layout.tenants)).filter((name) => this.#isFolder(`tenants/${name}`));
    const hasConfiguration = configuration !== null || without.includes("configuration");
    const registries = tenantIds.map((tenantId) => this.#takeRegistry(tenantId, hasConfiguration));
    for (const name of await this.#log.read(layout.journal)) this.#problems.push(`journal/${name} is damaged.`);
    const platform = this.#take("platform.db", "platform");
    const accounts = this.#take(`identity/${DATABASE_FILE}`, null);

    if (configuration !== null) yield* this.#files.entry(configuration, CONFIGURATION_FILE);
    yield* this.#copied("platform.db", platform);
    yield* this.#keyVariable();
    yield* this.#files.contentOf(layout.files, "");
    yield* this.#copied(`identity/${DATABASE_FILE}`, accounts);
    yield folderItem("sessions");
    for (const sessionId of new Set([...this.#sessions.keys(), ...sessionFolders])) yield* this.#session(sessionId);
    yield folderItem("tenants");
    for (const [index, tenantId] of tenantIds.entries()) yield* this.#tenant(tenantId, registries[index] ?? null);
    this.#log.finish();
    yield folderItem("journal");
    yield* this.#files.entry(this.#log.file, `journal/${segmentName(1)}`);

    if (readFileIdentity(layout.journal) !== original) throw new CommandFailure("The data was replaced during the backup. Run it again.");
    const lost = purgedTenants(layout).find((tenantId) => !purged.includes(tenantId) && tenantIds.includes(tenantId));
    if (lost !== undefined) throw new CommandFailure(`The tenant ${lost} was purged during the backup. Run it again.`);
  }

  #takeRegistry(tenantId: string, hasConfiguration: boolean): DatabaseCopy | null {
    const copy = this.#take(`tenants/${tenantId}/registry.db`, "registry");
    if (copy === null || copy.damage !== null) return copy;
    const { sessions, objects, usesConfiguration } = withDatabase(copy.file, readRegistry);
    for (const { id, lastSeq, isCopying } of sessions) this.#sessions.set(id, { tenantId, lastSeq, isCopying });
    this.#objects.set(tenantId, objects);
    if (usesConfiguration && !hasConfiguration) {
      throw new CommandFailure(
        "The configuration is not in the data folder. If the gateway has CONCORDANCE_URL, back up that store with `diminuendo concordance backup`, and pass --without configuration.",
      );
    }
    return copy;
  }

  async *#session(sessionId: string): AsyncGenerator<Item> {
    const { layout } = this.#options;
    const path = `sessions/${sessionId}`;
    const registered = this.#sessions.get(sessionId);
    if (registered?.isCopying) {
      this.#sessions.delete(sessionId);
      return;
    }
    if (this.#isFolder(path)) {
      yield folderItem(path);
      // Parked events move into the database.
      yield* this.#files.entry(join(layout.root, path, "parked.journal"), `${path}/parked.journal`);
      const copy = this.#take(`${path}/session.db`, "session");
      if (registered !== undefined && copy?.damage === null) this.#log.addSession(sessionId, registered, copy.file);
      yield* this.#copied(`${path}/session.db`, copy);
      yield* this.#files.contentOf(layout.session(sessionId), path);
      yield* this.#workspaces.records(sessionId);
      yield* this.#files.entry(layout.checkpoints(sessionId), `${path}/checkpoints`);
    }
    // A session leaves its registry before its files are removed.
    if (registered === undefined || existsSync(layout.sessionDatabase(sessionId))) return;
    if (!hasSession(layout, registered.tenantId, sessionId)) {
      this.#log.addDeletion(sessionId, registered.tenantId);
      this.#sessions.delete(sessionId);
    } else if (registered.lastSeq > 0 && !this.#log.beginsWithFirstEvent(sessionId)) this.#problems.push(`${path}/session.db is missing.`);
  }

  async *#tenant(tenantId: string, registry: DatabaseCopy | null): AsyncGenerator<Item> {
    const { layout } = this.#options;
    const path = `tenants/${tenantId}`;
    yield folderItem(path);
    yield* this.#copied(`${path}/registry.db`, registry);
    yield* this.#files.entry(layout.parkedRoomEvents(tenantId), `${path}/rooms.parked.journal`);
    yield* this.#copied(`${path}/rooms.db`, this.#take(`${path}/rooms.db`, "rooms"));
    yield* this.#files.contentOf(layout.tenantFiles(tenantId), path);
    if (!this.#options.without.includes("objects")) yield* this.#bucketObjects(tenantId);
  }

  /** Yields the objects that were not on the disk, at the paths from which a gateway moves them into its bucket. */
  async *#bucketObjects(tenantId: string): AsyncGenerator<Item> {
    const { layout, bucket } = this.#options;
    for (const object of this.#objects.get(tenantId) ?? []) {
      const folder = `tenants/${tenantId}/objects/${object.hash.slice(0, 2)}`;
      const path = `${folder}/${object.hash}`;
      if (this.#yielded.has(path)) continue;
      const content = (await bucket?.read(tenantId, object)) ?? null;
      if (content !== null)
        yield* [folderItem(posix.dirname(folder)), folderItem(folder), { ...fileItem(path, ""), size: object.size, content }];
      else if (hasObject(layout, tenantId, object.hash)) {
        const hint = bucket === null ? " If it is in a bucket, set OBJECTS_URL as for the gateway." : "";
        this.#problems.push(`The content of an uploaded file is missing: ${path}.${hint}`);
      }
    }
  }

  *#keyVariable(): Generator<Item> {
    const { keyVariable, includesKeys } = this.#options;
    if (keyVariable === "") return;
    if (includesKeys) yield fileItem(KEY_VARIABLE_FILE, `ENCRYPTION_KEYS=${keyVariable}\n`);
    else this.#omittedKeys[KEY_VARIABLE_FILE] = null;
  }

  /** @throws CommandFailure if the path is a symlink that leads nowhere */
  #isFolder(path: string): boolean {
    const { root, files } = this.#options.layout;
    const shared = join(files, path);
    if (lstatSync(shared, { throwIfNoEntry: false })?.isSymbolicLink()) linkTarget(TreeEntry.root(shared, path));
    return statSync(join(root, path), { throwIfNoEntry: false })?.isDirectory() ?? false;
  }

  #includes(path: BytePath): boolean {
    if (LATER.test(path) || isOmitted(path)) return false;
    if (this.#options.includesKeys || lossWithout(path) === null) return true;
    const location = join(this.#options.layout.files, path);
    this.#omittedKeys[path] = statSync(location).isFile() ? fingerprintOf(location) : null;
    return false;
  }

  #take(path: string, kind: DatabaseKind | null): DatabaseCopy | null {
    this.#options.signal.throwIfAborted();
    const copy = this.#copies.take(join(this.#options.layout.root, path), kind);
    if (copy?.damage) this.#problems.push(`${displayPath(path)} is damaged (${copy.damage}). The archive has it as it is.`);
    return copy;
  }

  *#copied(path: BytePath, copy: DatabaseCopy | null): Generator<Item> {
    if (copy === null) return;
    for (const item of this.#files.entry(copy.file, path)) yield { ...item, mode: 0o600 };
    rmSync(copy.file);
  }
}

/** Returns a hash by which the file of a key is recognized. */
export function fingerprintOf(file: string): string {
  return createHash("sha256").update(readFileSync(file)).digest("hex");
}
