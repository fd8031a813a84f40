import type * as rest from "../../../../generated/gateway/operations.ts";
import type { Call } from "../../../core/request/call.ts";
import type { MemberDirectory } from "./member-directory.ts";
import { isErased } from "./member-store.ts";

/** The built-in accounts. */
export interface AccountNames {
  /** Returns the name of an account; null if it does not exist, or cannot be read now. */
  nameOf(userId: string): Promise<string | null>;
}

/** REST endpoints of `/api/v1/users`. */
export class UsersOperations implements rest.UsersOperations<Call> {
  readonly #members: Pick<MemberDirectory, "read">;
  readonly #accounts: AccountNames | null;

  /** @param accounts null if people sign in elsewhere */
  constructor(members: Pick<MemberDirectory, "read">, accounts: AccountNames | null) {
    this.#members = members;
    this.#accounts = accounts;
  }

  async readName({ userId }: rest.UsersReadNameInput, { membership }: Call) {
    // Accounts belong to no tenant, so the membership decides who may learn a name.
    const member = await this.#members.read(membership.tenantId, userId);
    if (member === undefined || isErased(member)) return { status: 200, body: { userId } } as const;
    const email = member.email ?? "";
    const maySeeEmail = userId === membership.userId || membership.may("member:read");
    const name = (await this.#accounts?.nameOf(userId))?.trim() || (maySeeEmail ? email : email.replace(/@[^@]*$/, ""));
    return { status: 200, body: { userId, ...(name !== "" && { name }) } } as const;
  }
}
