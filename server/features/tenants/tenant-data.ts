import { mkdir, readdir, readFile, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { deleteEmailDomains } from "../../core/platform/email-domains.ts";
import type { MembershipIndex } from "../../core/platform/membership-index.ts";
import { deleteMemberships, indexedUsers } from "../../core/platform/membership-index.ts";
import { deleteOperatorInvitations } from "../../core/platform/operator-invitations.ts";
import { isOperator } from "../../core/platform/operator-store.ts";
import { trashedSession } from "../../core/storage/data-folder/layout.ts";
import { removeSessionFiles, removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { deleteResponsesAbout } from "../../core/storage/stored-response.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import type { MemberDirectory } from "../../identity/people/members/member-directory.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import { allSessionIds } from "../../sessions/session-store.ts";

export interface TenantDataOptions extends Pick<ModuleContext, "storage" | "platform"> {
  readonly index: Pick<MembershipIndex, "tenantsOf">;
  readonly sessions: Pick<SessionDirectory, "isStored">;
  readonly members: Pick<MemberDirectory, "read">;
}

/** Closes and removes what the storage holds of a stopped tenant. Each method can be repeated. */
export class TenantData {
  readonly #options: TenantDataOptions;

  constructor(options: TenantDataOptions) {
    this.#options = options;
  }

  /** Applies the committed events of a tenant, and closes its databases. @param sessionIds sessions whose databases may be open */
  async close(tenantId: string, sessionIds: readonly string[]): Promise<void> {
    const sessions = sessionIds.map((sessionId) => ({ kind: "session", sessionId }) as const);
    await this.#options.storage.releaseAll([...sessions, { kind: "registry", tenantId }]);
  }

  /**
   * Removes the events of a tenant from the write-ahead log. Call it first: after a kill, they would create the files of sessions again.
   */
  async removeCommits(tenantId: string): Promise<void> {
    const { storage } = this.#options;
    await storage.emptyWal();
    // Copies of damaged commits, which are kept for inspection.
    for (const name of (await readdir(storage.layout.journal)).filter((file) => file.endsWith(".damaged"))) {
      const path = join(storage.layout.journal, name);
      if ((await readFile(path)).includes(tenantId)) await rm(path);
    }
  }

  /** Removes the folders of a tenant's sessions, including deleted ones. @param release frees what a session has elsewhere */
  async removeSessions(tenantId: string, release: (sessionId: string) => Promise<void>): Promise<void> {
    const { layout } = this.#options.storage;
    const registered = await this.#registeredSessions(tenantId);
    if (registered === null) await this.#trashByDatabases(tenantId);
    const ids = registered ?? [];
    const trash = ((await readdir(layout.trash).catch(nullIfMissing)) ?? []).flatMap((name) => trashedSession(name) ?? []);
    const deleted = trash.flatMap((entry) => (entry.tenantId === tenantId ? [entry.sessionId] : []));
    await this.close(tenantId, ids);
    for (const sessionId of [...ids, ...deleted]) {
      await release(sessionId);
      await removeSessionFiles(layout, sessionId);
    }
    for (const sessionId of deleted) await removeTree(layout.trashed(tenantId, sessionId));
  }

  /** Returns the present and former members of a tenant who belong to no other one, and are not operators. */
  async exclusiveMembers(tenantId: string, operators: readonly string[]): Promise<string[]> {
    const { platform, index, sessions, members } = this.#options;
    const isMember = async (other: string, userId: string) =>
      (await sessions.isStored(other)) && (await members.read(other, userId))?.removed === 0;
    const exclusive: string[] = [];
    for (const userId of await indexedUsers(platform, tenantId)) {
      if (operators.includes(userId) || (await isOperator(platform, userId))) continue;
      const memberships = await Promise.all((await index.tenantsOf(userId)).map((other) => isMember(other, userId)));
      if (!memberships.includes(true)) exclusive.push(userId);
    }
    return exclusive;
  }

  /** Removes the folders of a tenant with its registry, which nothing can create again afterwards. */
  async removeFolder(tenantId: string): Promise<void> {
    const { storage } = this.#options;
    storage.seal(tenantId);
    await this.close(tenantId, []);
    await removeTree(storage.layout.tenant(tenantId));
    await removeTree(storage.layout.tenantFiles(tenantId));
    await removeTree(storage.layout.tenantCaches(tenantId));
  }

  /** Removes the rows of `platform.db` about a tenant, and what its files hold of earlier rows. */
  async removePlatformRows(tenantId: string): Promise<void> {
    const { platform, storage } = this.#options;
    // Its own row and the operators' journal stay.
    await platform.transact(
      [deleteMemberships, deleteEmailDomains, deleteOperatorInvitations, deleteResponsesAbout].map((of) => of(tenantId)),
    );
    await storage.vacuum({ kind: "platform" });
  }

  /**
   * Returns the IDs of a tenant's sessions; null if its registry is missing or corrupt. Removes a corrupt one, on which later steps would fail.
   */
  async #registeredSessions(tenantId: string): Promise<string[] | null> {
    const { storage } = this.#options;
    if (!storage.hasRegistry(tenantId)) return null;
    try {
      return await allSessionIds(storage, tenantId);
    } catch (error) {
      if (!(error instanceof StorageError) || error.failure !== "corrupt") throw error;
      storage.seal(tenantId);
      await this.close(tenantId, []);
      await rm(storage.layout.registry(tenantId));
      return null;
    }
  }

  /** Moves the sessions whose own databases name a tenant to the trash, where they are still found after a kill. */
  async #trashByDatabases(tenantId: string): Promise<void> {
    const { storage } = this.#options;
    const { layout } = storage;
    await mkdir(layout.trash, { recursive: true });
    for (const sessionId of (await readdir(layout.sessions).catch(nullIfMissing)) ?? []) {
      const session = { kind: "session", sessionId } as const;
      // A database that cannot be read may be that of any tenant, so it stays.
      const own = await storage.query(session, "SELECT 1 FROM session WHERE tenant_id = ?", [tenantId]).catch(() => []);
      if (own.length === 0) continue;
      await storage.releaseAll([session]);
      await rename(layout.session(sessionId), layout.trashed(tenantId, sessionId));
    }
  }
}
