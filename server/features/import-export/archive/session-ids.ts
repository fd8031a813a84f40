import Database from "better-sqlite3";
import { derivedId } from "../derived-id.ts";
import { USED, type UsedId } from "../used-session-ids.ts";
import type { ThreadContext } from "./thread-context.ts";

/** UUIDs of the versions that the logs of rooms have. Anybody can compute those of another tenant, and all logs share one space of IDs. */
const OF_ROOMS = /^.{14}[58]/;

interface ChosenId {
  readonly id: string;
  readonly exists: boolean;
}

export interface SessionIdsOptions extends Pick<ThreadContext, "layout" | "usedIds"> {
  readonly tenantId: string;
  /** ID of the import if sessions that the tenant has are copied; null if they are skipped. */
  readonly copyKey: string | null;
  /** Sessions that earlier attempts of the import have added. */
  readonly added: readonly string[];
  /** IDs of the logs that agents keep for the tenant's sessions that work in place. */
  readonly inPlaceLogs: readonly string[];
  /** Sessions that the caller cannot see. */
  readonly hidden: readonly string[];
}

/**
 * Chooses the IDs of imported sessions, which are unique across tenants. A session keeps its ID if that is free. Other IDs are derived, so
 * that a repeated import finds its sessions. Only one import may run at a time.
 */
export class SessionIds {
  readonly #options: SessionIdsOptions;
  readonly #added: Set<string>;
  readonly #unreported: Set<string>;
  readonly #hidden: ReadonlySet<string>;
  /** Reads the tenant's file, because a question to the main thread for each session slows an import by a quarter. Null in a cluster. */
  readonly #usedInFile: Database.Statement<[string], UsedId> | null;
  #foreign: ReadonlySet<string> = new Set();

  constructor(options: SessionIdsOptions) {
    this.#options = options;
    this.#added = new Set(options.added);
    this.#unreported = new Set(options.added);
    this.#hidden = new Set(options.hidden);
    const { layout, tenantId } = options;
    this.#usedInFile = layout.hasCopies
      ? null
      : new Database(layout.registry(tenantId), { readonly: true }).prepare<[string], UsedId>(USED);
  }

  /** Looks up in all other tenants the IDs that sessions could keep. A session has no folder before its first event. */
  async lookUp(ids: readonly string[]): Promise<void> {
    const { usedIds, tenantId } = this.#options;
    this.#foreign = new Set((await usedIds({ tenantId, of: "others", ids })).map(({ id }) => id));
  }

  /**
   * Returns the ID of a session, and whether the tenant has it already.
   *
   * @param key identifies the session in all files that contain it
   * @param original its ID in the archive, which was passed to `lookUp`; null if it has none
   */
  async choose(key: string, original: string | null): Promise<ChosenId> {
    const { tenantId, copyKey } = this.#options;
    const found = await this.#firstOf(original, [tenantId, key]);
    return found.exists && copyKey !== null && !this.#added.has(found.id) ? this.#firstOf(null, [copyKey, key]) : found;
  }

  /** Whether a log is skipped because its agent has worked for one of the tenant's sessions. */
  async skipsLog(id: string, folder: string): Promise<boolean> {
    if (this.#options.copyKey !== null) return false;
    if (this.#options.inPlaceLogs.includes(id)) return true;
    const ids = folder.match(/(?<=\/)[\da-f-]{36}(?=\/|$)/g);
    return ids !== null && (await this.#usedInTenant(ids)).some(({ present }) => present === 1);
  }

  /** Records that the import adds a session. The registry lists it only later. */
  take(id: string): void {
    this.#added.add(id);
  }

  /** Returns true, once, for a session that an earlier attempt has added. The findings of that attempt are lost. */
  takeUnreported(id: string): boolean {
    return this.#unreported.delete(id);
  }

  close(): void {
    this.#usedInFile?.database.close();
  }

  async #firstOf(original: string | null, names: readonly string[]): Promise<ChosenId> {
    for (let attempt = original === null ? 1 : 0; ; attempt++) {
      const id = attempt === 0 && original !== null ? original : derivedId(...names, attempt);
      // A conversation of another product is imported again for somebody who cannot see its session.
      if (original === null && this.#hidden.has(id) && !this.#added.has(id)) continue;
      const [used] = await this.#usedInTenant([id]);
      if (used?.present === 1 || this.#added.has(id)) return { id, exists: true };
      if (attempt === 0 && OF_ROOMS.test(id)) continue;
      if (used === undefined && !this.#foreign.has(id) && !(await this.#isTaken(id, attempt === 0))) return { id, exists: false };
    }
  }

  async #usedInTenant(ids: readonly string[]): Promise<readonly UsedId[]> {
    const { usedIds, tenantId } = this.#options;
    return this.#usedInFile?.all(JSON.stringify(ids)) ?? usedIds({ tenantId, of: "own", ids });
  }

  /** Whether something else has the folder of an ID. Asks the registries if the disk cannot show that. */
  async #isTaken(id: string, wasLookedUp: boolean): Promise<boolean> {
    const { usedIds, tenantId, layout } = this.#options;
    return layout.hasSessionFolder(id) ?? (!wasLookedUp && (await usedIds({ tenantId, of: "others", ids: [id] })).length > 0);
  }
}
