import type * as rest from "../../../generated/gateway/operations.ts";
import type { Call } from "../../core/request/call.ts";
import { listed, pageByKey } from "../../core/request/paging.ts";
import type { StoredSignIns } from "./stored-sign-ins.ts";

/** `/api/v1/me/signed-in-agents` and `/api/v1/signed-in-agents` */
export class SignedInAgentsOperations implements rest.SignedInAgentsOperations<Call>, rest.PersonalSignedInAgentsOperations<Call> {
  readonly #signIns: StoredSignIns;
  readonly #isPersonal: boolean;

  /** @param isPersonal whether it serves the sign-ins of the caller instead of the gateway */
  constructor(signIns: StoredSignIns, { isPersonal }: { isPersonal: boolean }) {
    this.#signIns = signIns;
    this.#isPersonal = isPersonal;
  }

  async list(request: rest.SignedInAgentsListInput, { membership }: Call) {
    const page = pageByKey(request, await this.#signIns.list(this.#isPersonal ? membership : null), ({ agentType }) => agentType);
    return listed(page, ({ agentType, signedInAt }) => ({ agentType, signedInAt: new Date(signedInAt).toISOString() }));
  }

  async delete({ agentType }: rest.SignedInAgentsDeleteInput, { membership, actor }: Call) {
    await this.#signIns.signOut({ owner: this.#isPersonal ? membership : null, agentType, actor });
    return { status: 204 } as const;
  }
}
