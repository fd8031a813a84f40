import { GatewayError } from "../../../core/request/gateway-error.ts";
import { maySee } from "../../../core/request/session-access.ts";
import type { Actor } from "../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { yieldIfBusy } from "../../../core/util/time-slice.ts";
import { changeEntry } from "../../audited-session.ts";
import { sessionsGrantedTo } from "../../session-store.ts";
import type { AccessChanges } from "./access-changes.ts";
import { storeAccess } from "./attempt-access.ts";

/** Ends the access of removed members to private sessions, so that a later membership does not bring it back. The sessions stay. */
export class FormerReaders {
  readonly #storage: Pick<Storage, "query">;
  readonly #accessChanges: Pick<AccessChanges, "statementsFor">;

  constructor(storage: Pick<Storage, "query">, accessChanges: Pick<AccessChanges, "statementsFor">) {
    this.#storage = storage;
    this.#accessChanges = accessChanges;
  }

  /** Lists the IDs of the private sessions that a member can see. */
  async privateSessionsOf(tenantId: string, userId: string): Promise<string[]> {
    const granted = await sessionsGrantedTo(this.#storage, tenantId, [userId]);
    return granted.filter((record) => record.visibility === "private" && maySee(userId, record)).map(({ id }) => id);
  }

  /** Returns the statements that withdraw the invitations of users, and hide their own private sessions from them. */
  async exclude(tenantId: string, userIds: readonly string[], actor: Actor): Promise<Statement[]> {
    const statements: Statement[] = [];
    for (const before of await sessionsGrantedTo(this.#storage, tenantId, userIds)) {
      const members = before.members.filter((userId) => !userIds.includes(userId));
      const excludesCreator = before.excludesCreator || (before.visibility === "private" && userIds.includes(before.createdBy));
      // Write only these fields, because the session may become private before the statements run.
      const access = { members, excludesCreator };
      const after = { ...before, ...access };
      // No feature can prevent a removal.
      const following = await this.#accessChanges
        .statementsFor(tenantId, after)
        .catch((error: unknown) => (error instanceof GatewayError ? [] : Promise.reject(error)));
      statements.push(storeAccess(before, access), changeEntry(actor, before, after), ...following);
      await yieldIfBusy();
    }
    return statements;
  }
}

/** Returns the statement that hides the journal entries and files of deleted private sessions from their creator. */
export function hideDeletedSessions(userId: string): Statement {
  return { sql: "UPDATE deleted_private_sessions SET created_by = '' WHERE created_by = ?", params: [userId] };
}
