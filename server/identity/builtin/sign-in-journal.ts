import type { ModuleContext } from "../../core/modules/module.ts";
import { type Actor, BY_GATEWAY, type EntryDraft, eventEntry } from "../../core/storage/journal-entry.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import type { SignInEvent } from "../provider/protocol.ts";
import type { Memberships } from "./memberships.ts";

export interface SignInJournalOptions extends Pick<ModuleContext, "storage"> {
  readonly memberships: Pick<Memberships, "of">;
  readonly sessions: Pick<SessionDirectory, "openTenant" | "isUsable">;
}

/** Records sign-ins, and changes of accounts, in the journals of all tenants of a person. */
export class SignInJournal {
  readonly #options: SignInJournalOptions;

  constructor(options: SignInJournalOptions) {
    this.#options = options;
  }

  async record(event: SignInEvent): Promise<void> {
    const { storage, memberships, sessions } = this.#options;
    const tenants = new Set((await memberships.of(event.userId)).map(({ tenantId }) => tenantId));
    const [, company = "", name] = /^(.*)\.([^.]*)$/.exec(event.provider ?? "") ?? [];
    // People become members only after their first single sign-on.
    if (name !== undefined && (await sessions.isUsable(company))) {
      await sessions.openTenant(company);
      tenants.add(company);
    }
    for (const tenantId of tenants) {
      // Other tenants must not learn where else the person works.
      const entry = eventEntry(signInActor(event), signInDraft(event, tenantId === company ? name : undefined), event.time);
      await storage.transact({ kind: "registry", tenantId }, [entry]);
    }
  }
}

/** Nobody knows who has failed to sign in, so that is not the member. */
function signInActor({ kind, userId, address }: SignInEvent): Actor {
  const actor = kind === "failed" || kind === "expired" ? BY_GATEWAY.actor : `user:${userId}`;
  return { ...BY_GATEWAY, actor, address };
}

function signInDraft({ kind, userId, sessionId, secondFactor, method }: SignInEvent, provider: string | undefined): EntryDraft {
  const subject = `members/${userId}`;
  const signInId = sessionId ?? "";
  if (kind === "failed") return { type: "member.sign_in_failed", subject, data: { secondFactor }, before: null, after: null };
  if (kind === "signed_in") {
    const data = { signInId, secondFactor, ...(method === null ? {} : { method }), ...(provider === undefined ? {} : { provider }) };
    return { type: "member.signed_in", subject, data, before: null, after: { signInId } };
  }
  if (kind === "signed_out" || kind === "expired") {
    return { type: "member.signed_out", subject, data: { signInId }, before: { signInId }, after: null };
  }
  return { type: `member.${kind}`, subject, data: {}, before: {}, after: {} };
}
