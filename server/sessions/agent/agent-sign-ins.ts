import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { AgentSignIn, AgentSignInRequest } from "../../../generated/gateway/types.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Layout } from "../../core/storage/layout.ts";
import { type Gateways, Unreachable } from "../../core/util/gateways.ts";
import { RunningSignIn } from "./running-sign-in.ts";

/** Name of the call by which gateways of a cluster reach each other's sign-ins. */
const CALL = "agents.signIn";
/** Time for which a sign-in can be read after it has expired, in ms. */
const KEEP_MS = 300_000;

/** A request about a sign-in. */
export type SignInCall = { readonly signInId: string } & (
  | { readonly action: "read" | "cancel" }
  | { readonly action: "code"; readonly code: string }
);

export interface AgentSignInsOptions {
  readonly catalogue: Pick<AgentCatalogue, "check" | "driven">;
  readonly layout: Layout;
  readonly gateways: Pick<Gateways, "others" | "serve" | "call">;
  readonly now: () => number;
  /** Defaults to `agentSignInTimeout`. */
  readonly timeoutMs?: number;
}

/** The sign-ins of agents. They are never stored: each lives in the memory of the gateway that runs its program. */
export class AgentSignIns {
  readonly #options: AgentSignInsOptions;
  readonly #signIns = new Map<string, RunningSignIn>();

  constructor(options: AgentSignInsOptions) {
    this.#options = options;
    options.gateways.serve<SignInCall>(CALL, (call) => this.#handleHere(call));
  }

  /**
   * Starts a sign-in, and cancels earlier ones of the same agent.
   *
   * @param record runs once the request is known to be valid; if it rejects, nothing starts
   * @throws GatewayError AGENT_NOT_FOUND
   */
  async start(request: AgentSignInRequest, record: () => Promise<unknown>): Promise<AgentSignIn> {
    const { catalogue, layout, now, timeoutMs = LIMITS.agentSignInTimeout } = this.#options;
    catalogue.check(request.agentType);
    await record();
    for (const earlier of this.#signIns.values()) if (earlier.state.agentType === request.agentType) void earlier.cancel();
    const signIn = new RunningSignIn(request, { runtime: catalogue.driven(request.agentType).runtime, layout, timeoutMs, now: now() });
    const { id } = signIn.state;
    this.#signIns.set(id, signIn);
    setTimeout(() => this.#signIns.delete(id), timeoutMs + KEEP_MS).unref();
    return signIn.state;
  }

  /**
   * Handles a request on the gateway that has the sign-in, and returns its state.
   *
   * @throws GatewayError NOT_FOUND, CONFLICT
   */
  async handle(call: SignInCall): Promise<AgentSignIn> {
    const { gateways } = this.#options;
    let state = await this.#handleHere(call);
    for (const peer of gateways.others) {
      state ??= await gateways.call<AgentSignIn | null>(peer, CALL, call).catch((error: unknown) => {
        if (error instanceof Unreachable) return null;
        throw error;
      });
    }
    if (state === null) throw new GatewayError("NOT_FOUND", "No sign-in has this ID. It may have expired, or its gateway has ended.");
    return state;
  }

  /** Cancels all sign-ins. */
  close(): Promise<unknown> {
    return Promise.all([...this.#signIns.values()].map((signIn) => signIn.cancel()));
  }

  async #handleHere(call: SignInCall): Promise<AgentSignIn | null> {
    const signIn = this.#signIns.get(call.signInId);
    if (call.action === "code") signIn?.sendCode(call.code);
    if (call.action === "cancel") await signIn?.cancel();
    return signIn?.state ?? null;
  }
}
