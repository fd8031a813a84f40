import type * as rest from "../../../generated/gateway/operations.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Person } from "../../core/request/membership.ts";
import { listed, pageByKey } from "../../core/request/paging.ts";
import type { StoredSignIn } from "./sign-in-store.ts";
import type { StoredSignIns } from "./stored-sign-ins.ts";

/** The callers. A member has personal sign-ins, the developer those of the gateway, and the operator of a team's server may have both. */
type Audience = "member" | "developer" | "operator";

/** `/api/v1/me/signed-in-agents` and `/api/v1/signed-in-agents` */
export class SignedInAgentsOperations implements rest.SignedInAgentsOperations<Call>, rest.PersonalSignedInAgentsOperations<Call> {
  readonly #signIns: StoredSignIns;
  readonly #audience: Audience;

  constructor(signIns: StoredSignIns, audience: Audience) {
    this.#signIns = signIns;
    this.#audience = audience;
  }

  async list(request: rest.SignedInAgentsListInput, { membership }: Call) {
    const page = pageByKey(request, await this.#find(membership), ({ agentType }) => agentType);
    return listed(page, ({ agentType, signedInAt, owner }) => ({
      agentType,
      signedInAt: new Date(signedInAt).toISOString(),
      ...(owner === null && this.#audience === "operator" && { isUnused: true }),
    }));
  }

  async delete({ agentType }: rest.SignedInAgentsDeleteInput, { membership, actor }: Call) {
    const isOfGateway =
      this.#audience === "developer" || (await this.#find(membership)).some((one) => one.agentType === agentType && one.owner === null);
    await this.#signIns.signOut({ owner: isOfGateway ? null : membership, agentType, actor });
    return { status: 204 } as const;
  }

  async claim({ agentType }: rest.SignedInAgentsClaimInput, { membership: { tenantId, userId }, actor }: Call) {
    if (this.#audience !== "operator") throw new GatewayError("CONFLICT", "On your own gateway, a stored sign-in is already yours.");
    await this.#signIns.claim({ owner: { tenantId, userId }, agentType, actor });
    return { status: 204 } as const;
  }

  /** Returns one sign-in for each agent. One of the gateway hides a personal one. */
  async #find(caller: Person): Promise<(StoredSignIn & { readonly owner: Person | null })[]> {
    const owners = { member: [caller], developer: [null], operator: [caller, null] }[this.#audience];
    const found = await Promise.all(owners.map(async (owner) => (await this.#signIns.list(owner)).map((one) => ({ ...one, owner }))));
    return [...new Map(found.flat().map((signIn) => [signIn.agentType, signIn])).values()];
  }
}
