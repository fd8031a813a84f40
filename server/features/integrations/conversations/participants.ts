import type { Member } from "../../../core/request/membership.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import type { MemberDirectory } from "../../../identity/people/members/member-directory.ts";
import { membersWithEmail, verifiedEmailOf } from "../../../identity/people/members/member-store.ts";
import type { Person } from "./channel.ts";

/** Finds the members of a tenant who write in threads of other services. */
export class Participants {
  readonly #storage: Pick<Storage, "query">;
  readonly #members: Pick<MemberDirectory, "current" | "read">;
  readonly #tenantId: string;
  readonly #strangers: string | null;

  /** @param strangers member with whose permissions people act who are not members; null if they are rejected */
  constructor(
    { storage, members }: { storage: Pick<Storage, "query">; members: Pick<MemberDirectory, "current" | "read"> },
    tenantId: string,
    strangers: string | null,
  ) {
    this.#storage = storage;
    this.#members = members;
    this.#tenantId = tenantId;
    this.#strangers = strangers;
  }

  /** Returns the member who a person is, or acts for; null if they are rejected. An address that several members have proves nothing. */
  async memberFor({ email, isExternal }: Person): Promise<Member | null> {
    if (isExternal === true) return null;
    const found = email === null ? [] : await this.#withEmail(email);
    const userId = found.length === 1 ? found[0] : this.#strangers;
    return userId === null || userId === undefined ? null : this.#members.current(this.#tenantId, userId);
  }

  /** Whether strangers act for a member, who may then be unable to read the thread. */
  standsIn({ userId }: Member): boolean {
    return userId === this.#strangers;
  }

  /** Whether a thread may show its session now. @param recipient see `ConversationStore.recipientOf` */
  async mayShowTo(recipient: string | null): Promise<boolean> {
    return recipient === null || ((await this.#members.current(this.#tenantId, recipient))?.may("session:read") ?? false);
  }

  /** Returns the name by which people know a member; the ID if the member has no confirmed address. */
  async nameOf(userId: string): Promise<string> {
    return verifiedEmailOf(await this.#members.read(this.#tenantId, userId)) || userId;
  }

  async #withEmail(email: string): Promise<string[]> {
    const claiming = await membersWithEmail(this.#storage, this.#tenantId, email);
    return claiming.filter((row) => row.email_unverified === 0).map(({ user_id: userId }) => userId);
  }
}
