import type * as rest from "../../../generated/gateway/operations.ts";
import type { PlatformDatabase } from "../../core/platform/platform-database.ts";
import { platformEvent } from "../../core/platform/platform-entry.ts";
import type { Call } from "../../core/request/call.ts";
import type { AgentSignIns } from "./agent-sign-ins.ts";

export interface AgentSignInsOperationsOptions {
  readonly signIns: AgentSignIns;
  readonly platform: PlatformDatabase;
  readonly now: () => number;
}

/** Handlers of `/api/v1/agent-sign-ins`. */
export class AgentSignInsOperations implements rest.AgentSignInsOperations<Call> {
  readonly #options: AgentSignInsOperationsOptions;

  constructor(options: AgentSignInsOperationsOptions) {
    this.#options = options;
  }

  async start({ body }: rest.AgentSignInsStartInput, { origin }: Call) {
    const { signIns, platform, now } = this.#options;
    const draft = { type: "agent.sign_in_started", subject: `agents/${body.agentType}`, data: {} } as const;
    return { status: 202, body: await signIns.start(body, () => platform.transact([platformEvent(origin, draft, now())])) } as const;
  }

  async read({ signInId }: rest.AgentSignInsReadInput) {
    return { status: 200, body: await this.#options.signIns.handle({ signInId, action: "read" }) } as const;
  }

  async sendCode({ signInId, body: { code } }: rest.AgentSignInsSendCodeInput) {
    return { status: 200, body: await this.#options.signIns.handle({ signInId, action: "code", code }) } as const;
  }

  async cancel({ signInId }: rest.AgentSignInsCancelInput) {
    return { status: 200, body: await this.#options.signIns.handle({ signInId, action: "cancel" }) } as const;
  }
}
