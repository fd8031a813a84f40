import type { GithubItemData, JournalData } from "../../../../generated/gateway/types.ts";
import type { Call } from "../../../core/request/call.ts";
import { eventEntry } from "../../../core/storage/journal-entry.ts";
import type { Storage } from "../../../core/storage/storage.ts";

type CreationType = {
  [Type in keyof JournalData]: JournalData[Type] extends GithubItemData ? Type : never;
}[keyof JournalData];

/** Records who creates something at GitHub, where all members of a tenant have the same account. */
export class GithubJournal {
  readonly #storage: Pick<Storage, "transact">;

  constructor(storage: Pick<Storage, "transact">) {
    this.#storage = storage;
  }

  /** Records what a request has created. Never rejects: a client that sees an error would create it again. */
  async created(call: Call, type: CreationType, data: GithubItemData): Promise<void> {
    const entry = eventEntry(call.actor, { type, subject: "integrations/github", data, before: null, after: { ...data } });
    try {
      await this.#storage.transact({ kind: "registry", tenantId: call.membership.tenantId }, [entry]);
    } catch (error) {
      call.logger.error({ error, type, ...data }, "failed to record in the journal what was created at GitHub");
    }
  }
}
