import { randomUUID } from "node:crypto";
import { mkdir } from "node:fs/promises";
import type { AgentSignIn, AgentSignInRequest } from "../../../generated/gateway/types.ts";
import { NoSandbox } from "../../agents/process/no-sandbox.ts";
import type { AgentRuntime } from "../../agents/runtime/agent-runtime.ts";
import { type SignInProgress, signInRuntime } from "../../agents/runtime/sign-in-context.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Layout } from "../../core/storage/layout.ts";
import { removeTree } from "../../core/storage/remove-tree.ts";
import { failureOf } from "./agent-failure.ts";

export interface RunningSignInOptions {
  readonly runtime: AgentRuntime;
  readonly layout: Layout;
  readonly timeoutMs: number;
  /** Time of the start, in Unix milliseconds. */
  readonly now: number;
}

/** A sign-in of an agent, from its start until it has ended. */
export class RunningSignIn {
  /** Resolves when the agent's program has exited. */
  readonly ended: Promise<void>;
  readonly #abort = new AbortController();
  #state: AgentSignIn;
  #onCode: (code: string) => void = () => undefined;

  constructor({ agentType, methodId }: AgentSignInRequest, options: RunningSignInOptions) {
    const request = { agentType, ...(methodId === undefined ? {} : { methodId }) };
    const expiresAt = new Date(options.now + options.timeoutMs).toISOString();
    this.#state = { id: randomUUID(), ...request, status: "starting", methods: [], needsCode: false, expiresAt };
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
    this.#end("cancelled");
    return this.ended;
  }

  async #run(methodId: string | undefined, { runtime, layout, timeoutMs }: RunningSignInOptions): Promise<void> {
    const { id } = this.#state;
    const late = `The sign-in was not completed within ${timeoutMs / 1000} s. Start it again.`;
    const timer = setTimeout(() => this.#end("failed", late), timeoutMs).unref();
    try {
      const workspace = layout.workspace(id);
      await mkdir(workspace, { recursive: true });
      await signInRuntime(runtime, {
        methodId,
        sandbox: new NoSandbox(),
        workspace,
        signal: this.#abort.signal,
        report: (progress) => this.#report(progress),
        readCodes: (listener) => {
          this.#onCode = listener;
        },
      });
      this.#end("complete");
    } catch (error) {
      this.#end("failed", failureOf(error, "AGENT_UNAVAILABLE").message);
    }
    clearTimeout(timer);
    // An empty folder that remains does no harm.
    await removeTree(layout.session(id)).catch(() => undefined);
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
