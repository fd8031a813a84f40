import { randomUUID } from "node:crypto";
import type { AgentSignIn, AgentSignInRequest } from "../../../generated/gateway/types.ts";
import type { SignInFiles, SignInProgress } from "../../agents/runtime/sign-in-context.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Person } from "../../core/request/membership.ts";
import { agentFailure } from "./agent-failure.ts";
import type { SignInRun } from "./run-sign-in.ts";

export interface RunningSignInOptions extends Pick<SignInRun, "caller" | "isPersonal"> {
  /** See `runSignIn`. */
  readonly run: (signIn: SignInRun) => Promise<SignInFiles>;
  /** Stores the completed sign-in. */
  readonly keep: (files: SignInFiles) => Promise<void>;
  readonly timeoutMs: number;
  /** Time of the start, in Unix milliseconds. */
  readonly now: number;
}

/** A sign-in of an agent, from its start until it has ended. */
export class RunningSignIn {
  /** Resolves when the agent's program has exited. */
  readonly ended: Promise<void>;
  /** The member whose sessions use it; null if it is for all tenants. */
  readonly owner: Person | null;
  readonly #abort = new AbortController();
  #state: AgentSignIn;
  /** Whether it is too late to cancel. */
  #isStoring = false;
  #onCode: (code: string) => void = () => undefined;

  constructor({ agentType, methodId }: AgentSignInRequest, options: RunningSignInOptions) {
    const request = { agentType, ...(methodId === undefined ? {} : { methodId }) };
    const expiresAt = new Date(options.now + options.timeoutMs).toISOString();
    this.#state = { id: randomUUID(), ...request, status: "starting", methods: [], needsCode: false, expiresAt };
    this.owner = options.isPersonal ? options.caller : null;
    this.ended = this.#run(methodId, options);
  }

  get state(): AgentSignIn {
    return this.#state;
  }

  /** @throws GatewayError CONFLICT */
  sendCode(code: string): void {
    if (!this.#state.needsCode) throw new GatewayError("CONFLICT", "The sign-in does not wait for a code.");
    this.#onCode(code);
  }

  cancel(): Promise<void> {
    if (!this.#isStoring) this.#end("cancelled");
    return this.ended;
  }

  async #run(methodId: string | undefined, { caller, isPersonal, run, keep, timeoutMs }: RunningSignInOptions): Promise<void> {
    const late = `The sign-in was not completed within ${timeoutMs / 1000} s. Start it again.`;
    const timer = setTimeout(() => this.#end("failed", late), timeoutMs).unref();
    const { signal } = this.#abort;
    try {
      const files = await run({
        agentType: this.#state.agentType,
        methodId,
        caller,
        isPersonal,
        signal,
        report: (progress) => this.#report(progress),
        readCodes: (listener) => {
          this.#onCode = listener;
        },
      });
      clearTimeout(timer);
      this.#isStoring = !signal.aborted;
      if (this.#isStoring && files.size > 0) await keep(files);
      this.#end("complete");
    } catch (error) {
      clearTimeout(timer);
      this.#end("failed", agentFailure(error, "AGENT_UNAVAILABLE").message);
    }
  }

  #report(progress: SignInProgress): void {
    if (this.#abort.signal.aborted) return;
    this.#state = { ...this.#state, ...progress, ...(progress.url === undefined ? {} : { status: "waiting" }) };
  }

  /** Sets the final state, without the link and the code. The first call counts. */
  #end(status: "complete" | "failed" | "cancelled", cause?: string): void {
    if (this.#abort.signal.aborted) return;
    const { url: _url, message: _message, ...rest } = this.#state;
    this.#state = { ...rest, status, needsCode: false, ...(cause === undefined ? {} : { message: cause }) };
    this.#abort.abort();
  }
}
