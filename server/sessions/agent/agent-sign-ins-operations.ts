import type * as rest from "../../../generated/gateway/operations.ts";
import type { Call } from "../../core/request/call.ts";
import type { Person } from "../../core/request/membership.ts";
import type { AgentSignIns } from "./agent-sign-ins.ts";

/** Handlers of `/api/v1/agent-sign-ins` and `/api/v1/me/agent-sign-ins`. */
export class AgentSignInsOperations implements rest.AgentSignInsOperations<Call>, rest.PersonalSignInsOperations<Call> {
  readonly #signIns: AgentSignIns;
  readonly #isPersonal: boolean;

  /** @param isPersonal whether it serves the sign-ins of the caller instead of the gateway */
  constructor(signIns: AgentSignIns, { isPersonal }: { isPersonal: boolean }) {
    this.#signIns = signIns;
    this.#isPersonal = isPersonal;
  }

  async start({ body }: rest.AgentSignInsStartInput, call: Call) {
    const { tenantId, userId } = call.membership;
    return {
      status: 202,
      body: await this.#signIns.start(body, { caller: { tenantId, userId }, isPersonal: this.#isPersonal }, call.actor),
    } as const;
  }

  async read({ signInId }: rest.AgentSignInsReadInput, call: Call) {
    return { status: 200, body: await this.#signIns.handle({ signInId, owner: this.#ownerOf(call), action: "read" }) } as const;
  }

  async sendCode({ signInId, body: { code } }: rest.AgentSignInsSendCodeInput, call: Call) {
    return { status: 200, body: await this.#signIns.handle({ signInId, owner: this.#ownerOf(call), action: "code", code }) } as const;
  }

  async cancel({ signInId }: rest.AgentSignInsCancelInput, call: Call) {
    return { status: 200, body: await this.#signIns.handle({ signInId, owner: this.#ownerOf(call), action: "cancel" }) } as const;
  }

  #ownerOf({ membership: { tenantId, userId } }: Call): Person | null {
    return this.#isPersonal ? { tenantId, userId } : null;
  }
}
