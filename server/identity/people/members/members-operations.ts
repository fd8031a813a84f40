import type * as rest from "../../../../generated/gateway/operations.ts";
import type { Call } from "../../../core/request/call.ts";
import { invalidField } from "../../../core/request/gateway-error.ts";
import { listed, pageByKey } from "../../../core/request/paging.ts";
import type { RoleGrant } from "../../../core/request/role-grant.ts";
import type { Departures } from "./departures.ts";
import type { MemberDirectory } from "./member-directory.ts";
import { notAMember } from "./member-directory.ts";
import { type MembersService, toMember } from "./members-service.ts";

export interface MembersOperationsOptions {
  readonly service: MembersService;
  readonly members: Pick<MemberDirectory, "list" | "read" | "require">;
  readonly departures: Pick<Departures, "holdingsOf">;
  readonly roles: { grant(tenantId: string, name: string): Promise<RoleGrant | null> };
}

/** REST endpoints of `/api/v1/members`. The pipeline has replaced an address in the path with the user's ID. */
export class MembersOperations implements rest.MembersOperations<Call> {
  readonly #options: MembersOperationsOptions;

  constructor(options: MembersOperationsOptions) {
    this.#options = options;
  }

  async list(page: rest.MembersListInput, { membership }: Call) {
    const rows = await this.#options.members.list(membership.tenantId);
    return listed(
      pageByKey(page, rows, (row) => row.user_id),
      toMember,
    );
  }

  async create({ body: { userId, role } }: rest.MembersCreateInput, call: Call) {
    return { status: 201, body: await this.#assign("add", userId, role, call) } as const;
  }

  async read({ userId }: rest.MembersReadInput, { membership }: Call) {
    return { status: 200, body: toMember(await this.#options.members.require(membership.tenantId, userId)) } as const;
  }

  async update({ userId, body: { role } }: rest.MembersUpdateInput, call: Call) {
    return { status: 200, body: await this.#assign("set_role", userId, role, call) } as const;
  }

  async listHoldings({ userId, ...page }: rest.MembersListHoldingsInput, { membership: { tenantId } }: Call) {
    const { members, departures } = this.#options;
    // An invalid cursor is reported before an unknown member.
    const body = pageByKey(page, await departures.holdingsOf(tenantId, userId), ({ kind, id }) => `${kind} ${id}`);
    if ((await members.read(tenantId, userId)) === undefined) throw notAMember();
    return { status: 200, body } as const;
  }

  async delete({ userId, successor }: rest.MembersDeleteInput, call: Call) {
    await this.#options.service.remove(userId, successor, call);
    return { status: 204 } as const;
  }

  async erase({ userId }: rest.MembersEraseInput, call: Call) {
    await this.#options.service.erase(userId, call);
    return { status: 204 } as const;
  }

  async #assign(action: "add" | "set_role", userId: string, role: string, call: Call) {
    const findGrant = async () => {
      const grant = await this.#options.roles.grant(call.membership.tenantId, role);
      if (grant === null) throw invalidField("/role", "must be a role of the tenant");
      return grant;
    };
    return toMember(await this.#options.service.assign(action, userId, findGrant, call));
  }
}
