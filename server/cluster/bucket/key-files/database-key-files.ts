import { posix, relative } from "node:path";
import { waitAtMost } from "../../../../packages/async/timeout.ts";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import { SealedSecretError } from "../../../core/security/sealed-secrets.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import type { KeyFileStore } from "../../../core/storage/file-store/file-store.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import { onAllGateways } from "../../../core/util/gateways.ts";
import type { SealedRecord } from "../../../core/util/sealed-record.ts";
import type { Cluster } from "../../cluster.ts";
import { PLATFORM_SCOPE } from "../../database/tables/scopes.ts";
import type { Committer } from "../../registries/committer.ts";
import { givesAccess, isCopied, tenantOf } from "./key-paths.ts";
import { columnsOf, KEY_CHECK, type KeyRow, type KeyRows, treeOf } from "./key-rows.ts";
import { LocalCopies, type LocalCopiesOptions } from "./local-copies.ts";

const CATCH_UP_MS = 60_000;
/** Time for which a change of access waits for other gateways, in ms. By default, one that cannot follow has stopped its agents by then. */
const CONFIRM_MS = 10_000;
/** Time for which a gateway that leaves stores refreshed tokens, in ms. */
const LEAVE_MS = 2000;

const INSERT = "INSERT INTO key_files VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT ON CONSTRAINT key_files_pkey";

const insert = (row: KeyRow): Statement => ({ sql: `${INSERT} DO NOTHING`, params: columnsOf(row) });
const upsert = (row: KeyRow): Statement => ({
  sql: `${INSERT} DO UPDATE SET version = excluded.version, content = excluded.content`,
  params: columnsOf(row),
});
const replace = ({ path, version, content }: KeyRow, former: string): Statement => ({
  sql: "UPDATE key_files SET version = ?, content = ? WHERE path = ? AND version = ?",
  params: [version, content, path, former],
});

/** Key files as encrypted rows. A change is committed behind the fence, together with the entry by which all gateways update their copies. */
export class DatabaseKeyFiles implements KeyFileStore {
  readonly #layout: Layout;
  readonly #rows: KeyRows;
  readonly #logger: Logger;
  readonly #copies: LocalCopies;
  readonly #joined = Promise.withResolvers<{ committer: Committer; syncAll: (request: null) => Promise<void> }>();

  constructor(options: Omit<LocalCopiesOptions, "replace">) {
    this.#layout = options.layout;
    this.#rows = options.rows;
    this.#logger = options.logger;
    this.#copies = new LocalCopies({ ...options, replace: (row, version) => this.#commit(row.path, [replace(row, version)]) });
  }

  /** Brings the copies up to date, and keeps them so. Writes wait for this call. @throws StorageError if another gateway has another key */
  async join(cluster: Cluster): Promise<void> {
    const copies = this.#copies;
    // A gateway syncs before it answers any call.
    this.#joined.resolve({ committer: cluster.storage.committer, syncAll: onAllGateways(cluster, "keys.sync", async () => undefined) });
    await this.#create(KEY_CHECK, KEY_CHECK).catch((error: unknown) => {
      if (!(error instanceof SealedSecretError)) throw error;
      throw new StorageError(
        "failed",
        "The gateway cannot decrypt the secrets of its cluster. Set ENCRYPTION_KEYS as for the other gateways.",
      );
    });
    await copies.load();
    cluster.changes.follow((entry) => {
      if (entry.kind === "keys") return copies.update(entry.path);
      return entry.kind === "dropped" ? copies.update() : undefined;
    });
    cluster.onFenced(() => copies.close());
    cluster.onLeaving(async () => {
      copies.close();
      await waitAtMost(copies.catchUp(), LEAVE_MS).catch(() => undefined);
    });
    await copies.update();
    await copies.catchUp();
    cluster.every(CATCH_UP_MS, "updating the copies of key files failed", () => copies.catchUp());
  }

  read(file: string): Promise<string | null> {
    return this.#rows.read(this.#pathOf(file));
  }

  async list(folder: string): Promise<string[]> {
    const root = this.#pathOf(folder);
    return [...new Set((await this.#rows.at(root)).flatMap(({ path }) => posix.relative(root, path).split("/", 1)))];
  }

  create(file: string, text: string): Promise<string> {
    return this.#create(this.#pathOf(file), text);
  }

  async write(file: string, text: string): Promise<void> {
    const path = this.#pathOf(file);
    await this.#change(path, [upsert(await this.#rows.seal(path, text))]);
  }

  async addFolder(folder: string, files: ReadonlyMap<string, string | Uint8Array>): Promise<void> {
    const path = this.#pathOf(folder);
    const rows = [...files].map(([name, content]) => this.#rows.seal(posix.join(path, name), Buffer.from(content).toString()));
    await this.#change(path, (await Promise.all(rows)).map(upsert));
  }

  remove(file: string): Promise<void> {
    const [path, ...bounds] = treeOf(this.#pathOf(file));
    return this.#change(path, [
      { sql: "DELETE FROM key_files WHERE path = ?", params: [path] },
      { sql: "DELETE FROM key_files WHERE path > ? AND path < ?", params: bounds },
    ]);
  }

  readonly sealedRecords = async (tenantId: string): Promise<SealedRecord[]> =>
    (await this.#rows.sealedOf(tenantId)).map((row) => ({
      owner: { tenantId, name: row.path },
      sealed: row.content,
      secrets: this.#rows.secrets,
      replace: (content) => this.#commit(row.path, [replace({ ...row, content }, row.version)], false),
    }));

  async #create(path: string, text: string): Promise<string> {
    for (;;) {
      const [stored] = await this.#rows.at(path);
      const present = stored === undefined ? null : await this.#rows.open(stored);
      if (present !== null) return present;
      const row = await this.#rows.seal(path, text);
      if (await this.#commit(path, [stored === undefined ? insert(row) : replace(row, stored.version)])) return text;
    }
  }

  /** Running agents read their copies without a `sync`, so a change of access waits until all gateways have applied it. */
  async #change(path: string, statements: readonly Statement[]): Promise<void> {
    await this.#commit(path, statements);
    if (!givesAccess(path)) return;
    const { syncAll } = await this.#joined.promise;
    const warn = (error: unknown) => this.#logger.warn({ error }, "a gateway has not confirmed the change of a key file");
    await waitAtMost(syncAll(null).catch(warn), CONFIRM_MS);
  }

  /** Returns whether the first statement has changed a row. Fails for a purged tenant. */
  async #commit(path: string, statements: readonly Statement[], changesCopies = isCopied(path)): Promise<boolean> {
    const { committer } = await this.#joined.promise;
    const entry = changesCopies && { entry: { kind: "keys", path } as const };
    const [changed] = await committer.commit({ scope: tenantOf(path) || PLATFORM_SCOPE, statements, ...entry });
    return changed === 1;
  }

  #pathOf(file: string): string {
    return relative(this.#layout.files, file);
  }
}
